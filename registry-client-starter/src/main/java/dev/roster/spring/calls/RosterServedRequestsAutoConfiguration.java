package dev.roster.spring.calls;

import dev.roster.client.RosterClient;
import dev.roster.spring.client.HttpHandlerPostProcessor;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import io.grpc.ServerBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.util.StringUtils;

/** Counts and reports the requests that a web or gRPC application serves. Rollouts and publications are judged by them. */
@AutoConfiguration(after = RosterClientAutoConfiguration.class, afterName = "org.springframework.boot.grpc.server.autoconfigure.GrpcServerAutoConfiguration")
@Conditional(RosterServedRequestsAutoConfiguration.Serving.class)
@ConditionalOnBean(RosterClient.class)
@ConditionalOnBooleanProperty(name = "roster.calls.report", matchIfMissing = true)
public final class RosterServedRequestsAutoConfiguration {

    @Bean
    ServedCounter rosterServedCounter(Environment environment) {
        String root = path(environment, "spring.mvc.servlet.path", "")
                + path(environment, "spring.webflux.base-path", "");
        String base = path(environment, "management.endpoints.web.base-path", "/actuator");
        List<String> paths = Stream.concat(Stream.of("/livez", "/readyz"),
                base.isEmpty() ? Stream.of("/health", "/prometheus") : Stream.of(base)).map(root::concat).toList();
        return new ServedCounter(path -> isBelowAny(path, paths), System::nanoTime);
    }

    private static String path(Environment environment, String property, String otherwise) {
        return StringUtils.trimTrailingCharacter(environment.getProperty(property, otherwise), '/');
    }

    private static boolean isBelowAny(String path, List<String> parents) {
        for (String parent : parents) {
            if (path.startsWith(parent) && (path.length() == parent.length() || path.charAt(parent.length()) == '/')) {
                return true;
            }
        }
        return false;
    }

    @Bean
    ServedReports rosterServedReports(ServedCounter counter, ApplicationContext context) {
        return new ServedReports(counter, context);
    }

    static final class Serving extends AnyNestedCondition {
        Serving() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnWebApplication
        static final class Web {}

        @ConditionalOnBean(type = "org.springframework.grpc.server.NettyGrpcServerFactory")
        static final class GrpcServer {}

        @ConditionalOnBean(type = "org.springframework.grpc.server.ShadedNettyGrpcServerFactory")
        static final class ShadedGrpcServer {}
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({ServerBuilder.class, ServerBuilderCustomizer.class})
    static class Grpc {
        @Bean
        <T extends ServerBuilder<T>> ServedGrpcCalls<T> rosterServedGrpcCalls(ServedCounter counter) {
            return new ServedGrpcCalls<>(counter);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlet {
        @Bean
        ServedServletFilter rosterServedServletFilter(ServedCounter counter) {
            return new ServedServletFilter(counter);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class Reactive {
        @Bean
        static HttpHandlerPostProcessor rosterServedHandlerDecorator(ConfigurableListableBeanFactory beans,
                ObjectProvider<ServedCounter> counter) {
            return new HttpHandlerPostProcessor(beans, handler -> new ServedHttpHandler(counter.getObject(), handler));
        }
    }
}
