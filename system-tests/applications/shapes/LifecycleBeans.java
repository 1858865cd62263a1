package shapes;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import lombok.Getter;
import lombok.RequiredArgsConstructor;
import lombok.Setter;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import shapes.PlainBeans.Retry;

/** Properties beans with {@code @Bean} methods, proxies, init methods and validation. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({LifecycleBeans.Deriving.class, LifecycleBeans.Indexing.class,
        LifecycleBeans.DefaultIfMissing.class, LifecycleBeans.Normalizing.class, LifecycleBeans.Validating.class,
        LifecycleBeans.Base.class, LifecycleBeans.Dependent.class, LifecycleBeans.Registering.class,
        LifecycleBeans.Constrained.class, LifecycleBeans.SelfValidating.class})
class LifecycleBeans {

    @Getter @Setter
    public static class Client {
        private String name;
        private int timeout = 1;
        private List<String> scopes = new ArrayList<>();
        private Map<String, String> headers = new HashMap<>();
        private Retry retry = new Retry();
    }

    @Bean
    @ConfigurationProperties("bean-method")
    Client presetClient() {
        Client client = new Client();
        client.setName("preset");
        client.setTimeout(20);
        client.getScopes().add("read");
        client.getHeaders().put("agent", "shop");
        client.getRetry().setAttempts(7);
        return client;
    }

    @Bean
    @ConfigurationProperties("same-class")
    Client secondClient() {
        return new Client();
    }

    @Getter @Setter @RequiredArgsConstructor
    public static class Connector {
        private final Clock clock;
        private final String id;
        private int batch = 100;
        private List<String> topics = new ArrayList<>();
    }

    @Bean
    @ConfigurationProperties("no-default-constructor")
    Connector connector() {
        return new Connector(Clock.systemUTC(), "main");
    }

    @Getter @Setter
    public static class Advised {
        private String level = "low";
        private List<String> users = new ArrayList<>();
        private int twice;
        private int size = 1;

        @PostConstruct
        void derive() { twice = 2 * size; }
    }

    @Bean
    @ConfigurationProperties("class-proxy")
    Advised advised() {
        return new Advised();
    }

    public interface Throttle {
        int getRate();
    }

    @Getter @Setter
    public static class ThrottleSettings implements Throttle {
        private int rate = 10;
    }

    @Bean
    @ConfigurationProperties("interface-proxy")
    Throttle throttle() {
        return new ThrottleSettings();
    }

    @Bean
    static MethodInterceptor passThrough() {
        return call -> call.proceed();
    }

    @Bean
    static BeanNameAutoProxyCreator proxies() {
        BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
        proxies.setBeanNames("advised", "throttle");
        proxies.setInterceptorNames("passThrough");
        return proxies;
    }

    @Getter @Setter
    @ConfigurationProperties("init-derives")
    public static class Deriving {
        private String host = "localhost";
        private int port = 80;
        private String url;

        @PostConstruct
        void derive() { url = "http://" + host + ":" + port; }
    }

    @Getter @Setter
    @ConfigurationProperties("init-indexes")
    public static class Indexing implements InitializingBean {
        private List<String> names = new ArrayList<>();
        private final Map<String, Integer> positions = new HashMap<>();

        @Override
        public void afterPropertiesSet() {
            for (String name : names) {
                positions.put(name, names.indexOf(name));
            }
        }
    }

    @Getter @Setter
    @ConfigurationProperties("init-defaults")
    public static class DefaultIfMissing {
        private String writeUrl = "primary";
        private String readUrl;

        @PostConstruct
        void complete() {
            if (readUrl == null) {
                readUrl = writeUrl;
            }
        }
    }

    @Getter @Setter
    @ConfigurationProperties("init-normalizes")
    public static class Normalizing {
        private String base = "/shop";
        private int workers = 4;
        private List<String> suffixes = new ArrayList<>();

        @PostConstruct
        void normalize() {
            base = base.endsWith("/") ? base : base + "/";
            workers = Math.min(workers, 8);
            suffixes.replaceAll(suffix -> "." + suffix);
        }
    }

    @Getter @Setter
    @ConfigurationProperties("init-validates")
    public static class Validating {
        private int min = 1;
        private int max = 10;

        @PostConstruct
        void check() {
            if (min > max) {
                throw new IllegalStateException("min is above max");
            }
        }
    }

    @Getter @Setter
    @ConfigurationProperties("init-reads-bean.base")
    public static class Base {
        private String domain = "example";
    }

    @Getter @Setter
    @ConfigurationProperties("init-reads-bean.site")
    public static class Dependent {
        @Autowired
        private Base base;
        private String name = "www";
        private String address;

        @PostConstruct
        void derive() { address = name + "." + base.getDomain(); }
    }

    public static class Channels {
        final Map<String, Integer> open = new ConcurrentHashMap<>();
    }

    @Bean
    Channels channels() {
        return new Channels();
    }

    @Getter @Setter
    @ConfigurationProperties("init-and-destroy")
    public static class Registering {
        @Autowired
        private Channels channels;
        private String name = "main";
        private int capacity = 1;

        @PostConstruct
        void open() { channels.open.put(name, capacity); }

        @PreDestroy
        void close() { channels.open.remove(name); }
    }

    @Getter @Setter
    public static class Contact {
        @NotBlank
        private String mail = "ops";
    }

    @Getter @Setter @Validated
    @ConfigurationProperties("constraints")
    public static class Constrained {
        @Max(50)
        private int discount;
        private int ceiling = 40;
        @Size(max = 2)
        private List<String> codes = new ArrayList<>();
        @Valid
        private final Contact contact = new Contact();

        @AssertTrue
        public boolean isBelowCeiling() { return discount <= ceiling; }
    }

    @Getter @Setter
    @ConfigurationProperties("own-validator")
    public static class SelfValidating implements Validator {
        private String scheme = "https";

        @Override
        public boolean supports(Class<?> type) { return type == SelfValidating.class; }

        @Override
        public void validate(Object target, Errors errors) {
            if (!((SelfValidating) target).scheme.startsWith("http")) {
                errors.rejectValue("scheme", "unsupported");
            }
        }
    }

    static List<Shape<?>> shapes() {
        return List.of(client("bean-method", "presetClient"), client("same-class", "secondClient"),
                Shape.of("no-default-constructor", Connector.class).key("batch", "1", "2").faulty("x").key("topics", "[a]", "[b, c]")
                        .live("id", Connector::getId).live("batch", Connector::getBatch).live("topics", Connector::getTopics),
                Shape.of("class-proxy", Advised.class).key("level", "mid", "high").key("users", "[a]", "[b, c]").key("size", "2", "3")
                        .faulty("x").live("level", Advised::getLevel).live("users", Advised::getUsers)
                        .live("twice", Advised::getTwice),
                Shape.of("interface-proxy", Throttle.class).key("rate", "1", "2").faulty("x").live("rate", Throttle::getRate),
                Shape.of("init-derives", Deriving.class).key("host", "a", "b").key("port", "81", "82")
                        .live("host", Deriving::getHost).live("url", Deriving::getUrl),
                Shape.of("init-indexes", Indexing.class).key("names", "[a]", "[b, a]", "[c, d, e]")
                        .live("names", Indexing::getNames).live("positions", Indexing::getPositions),
                Shape.of("init-defaults", DefaultIfMissing.class).key("write-url", "w1", "w2").key("read-url", "r1", "w1")
                        .live("writeUrl", DefaultIfMissing::getWriteUrl).live("readUrl", DefaultIfMissing::getReadUrl),
                Shape.of("init-normalizes", Normalizing.class).key("base", "/a", "/b/").key("workers", "2", "100", "200")
                        .key("suffixes", "[png]", "[gif, jpg]").live("base", Normalizing::getBase)
                        .live("workers", Normalizing::getWorkers).live("suffixes", Normalizing::getSuffixes),
                Shape.of("init-validates", Validating.class).key("min", "2", "5", "15").faulty("99").key("max", "8", "20").faulty("0")
                        .live("min", Validating::getMin).live("max", Validating::getMax),
                Shape.of("init-reads-bean", Dependent.class).key("base.domain", "test", "invalid").key("site.name", "api", "shop")
                        .live("domain", site -> site.getBase().getDomain()).live("name", Dependent::getName)
                        .kept("address", Dependent::getAddress, "base.domain"),
                // The bean closes its channel and opens another, so there is a moment without one.
                Shape.of("init-and-destroy", Registering.class).key("name", "a", "b").key("capacity", "2", "3").faulty("x")
                        .live("name", Registering::getName).liveAtRest("open", bean -> bean.getChannels().open),
                Shape.of("constraints", Constrained.class).key("discount", "5", "30").faulty("51", "45").key("ceiling", "20", "44")
                        .key("codes", "[a]", "[a, b]").faulty("[a, b, c]").key("contact.mail", "ann", "bob").faulty("' '")
                        .live("discount", Constrained::getDiscount).live("ceiling", Constrained::getCeiling)
                        .live("codes", Constrained::getCodes).live("mail", bean -> bean.getContact().getMail()),
                Shape.of("own-validator", SelfValidating.class).key("scheme", "http", "https").faulty("ftp")
                        .live("scheme", SelfValidating::getScheme));
    }

    private static Shape<Client> client(String name, String bean) {
        return new Shape<>(name, context -> context.getBean(bean, Client.class)).key("timeout", "1", "5").faulty("x")
                .key("scopes", "[write]", "[read, write]").key("headers.agent", "a", "b").key("headers.trace", "c", "d")
                .key("retry.attempts", "2", "3")
                .live("name", Client::getName).live("timeout", Client::getTimeout).live("scopes", Client::getScopes)
                .live("headers", Client::getHeaders).live("attempts", client -> PlainBeans.attempts(client.getRetry()));
    }
}
