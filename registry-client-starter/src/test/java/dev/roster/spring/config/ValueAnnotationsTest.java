package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.spring.testing.Applications;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

class ValueAnnotationsTest {
    private static final String ON = "--roster.config.refresh.value-annotations=true";

    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void leavesFieldsAloneByDefault() {
        LiveApplication application = new LiveApplication(applications, Application.class, "size=1");

        assertThat(application.accept("size=2")).isEmpty();

        assertThat(application.bean(Invoices.class).state()).startsWith("1 2 ");
    }

    @Test
    void injectsFieldsAndSettersAgainBehindAProxy() {
        LiveApplication application = new LiveApplication(applications, Application.class, "size=1\nfooter=own", ON);
        Invoices invoices = application.bean(Invoices.class);
        assertThat(invoices.state()).isEqualTo("1 2 own [1] PT1S");

        assertThat(application.accept("size=2\ncompany=Acme\nids=3,4\nreadTimeout=5s")).containsExactlyInAnyOrder(
                "size invoices IN_EFFECT", "footer invoices IN_EFFECT", "company invoices IN_EFFECT",
                "ids invoices IN_EFFECT", "readTimeout invoices IN_EFFECT");

        assertThat(invoices.state()).isEqualTo("2 4 Acme [3, 4] PT5S");
    }

    @Test
    void keepsEveryFieldWhenAVersionIsRejected() {
        LiveApplication application = new LiveApplication(applications, Application.class, "size=1", ON);

        assertThat(application.reject("size=many\nfooter=new")).singleElement().asString()
                .startsWith("size: expected int");
        assertThat(application.reject("footer=new")).isNotEmpty().allMatch(problem -> problem.startsWith("size: "));
        assertThat(application.reject("size=2\nfooter=new\nread-timeout=0s")).containsExactly(
                "read-timeout: IllegalArgumentException from @Value in bean 'invoices', see the log");
        application.reject("size=2\nfooter=new\nveto=true");

        assertThat(application.bean(Invoices.class).state()).isEqualTo("1 2 none [1] PT1S");
    }

    @Test
    void doesNotCallInEffectWhatABeanMayStillHold() {
        LiveApplication application = new LiveApplication(applications, Application.class, "size=1", ON);

        assertThat(application.accept("size=1\nhost=b\nport=2\nfixed=b\nmax-age=2"))
                .containsExactly("port connector UNKNOWN");

        Connector connector = application.bean(Connector.class);
        assertThat(List.of(connector.host, connector.port, connector.fixed, connector.maxAge))
                .containsExactly("b", 2, "a", 1);
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LiveApplication.Refresh.class)
    static class Application {
        @Bean
        Invoices invoices() {
            return new Invoices();
        }

        @Bean
        Connector connector(@Value("${host:a}") String host) {
            return new Connector();
        }

        @Bean
        static BeanPostProcessor proxies() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return bean instanceof Invoices ? new ProxyFactory(bean).getProxy() : bean;
                }
            };
        }
    }

    static class Documents {
        @Value("${footer:${company:none}}")
        private String footer;
    }

    static class Invoices extends Documents {
        @Value("${size}")
        private int size;

        @Value("#{${size} * 2}")
        private long twice;

        @Value("${ids:1}")
        private List<Integer> ids;

        private Duration timeout;

        @Value("${read-timeout:1s}")
        void setTimeout(Duration timeout) {
            if (timeout.isZero()) {
                throw new IllegalArgumentException("zero");
            }
            this.timeout = timeout;
        }

        String state() {
            return size + " " + twice + " " + ((Documents) this).footer + " " + ids + " " + timeout;
        }
    }

    static class Connector implements InitializingBean {
        @Value("${host:a}")
        String host;

        @Value("${port:1}")
        int port;

        @Value("${fixed:a}")
        final String fixed = String.valueOf('x');

        // Not in canonical form, so max-age does not set it.
        @Value("${maxAge:1}")
        int maxAge;

        @Override
        public void afterPropertiesSet() {}
    }
}
