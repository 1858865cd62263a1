package shapes;

import jakarta.annotation.PostConstruct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import lombok.Getter;
import lombok.Setter;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import shapes.PlainBeans.Retry;

/** Records, refresh-scoped beans, and beans that keep or change what a properties bean has. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({ConsumerBeans.Injected.class, ConsumerBeans.Quota.class, ConsumerBeans.Source.class,
        ConsumerBeans.Copied.class, ConsumerBeans.Cached.class, ConsumerBeans.Adjusted.class, ConsumerBeans.Polled.class})
class ConsumerBeans {

    @ConfigurationProperties("injected-record")
    public record Injected(@DefaultValue("5") int size, List<String> names) {}

    @Component
    record InjectedUser(Injected settings) {}

    @ConfigurationProperties("held-record")
    public record Quota(@DefaultValue("100") int max, @DefaultValue List<String> exempt, Map<String, Integer> plans) {
        public Quota {
            if (max < 0) {
                throw new IllegalArgumentException("max is negative");
            }
        }
    }

    interface Current<T> {
        T get();
    }

    /** Returns the holder that {@link Holders} declares, or without the starter the bean itself. */
    static Current<?> current(ApplicationContext context, String holder, Class<?> type) {
        if (context.containsBean(holder)) {
            return context.getBean(holder, Current.class);
        }
        Object bean = context.getBean(type);
        return () -> bean;
    }

    @Component
    @RefreshScope
    public static class Greeter {
        private final String greeting;

        public Greeter(@Value("${scoped-value.word:Hello}") String word, @Value("${scoped-value.times:1}") int times) {
            greeting = word.repeat(times);
        }

        public String greet() { return greeting; }
    }

    @Getter @Setter
    @Component
    @RefreshScope
    @ConfigurationProperties("scoped-properties")
    public static class Scoped {
        private int size = 1;
        private List<String> names = new ArrayList<>();
    }

    @Getter @Setter
    @ConfigurationProperties("scoped-from-properties")
    public static class Source {
        private String host = "localhost";
        private int port = 80;
    }

    public static class Connection {
        private final String address;

        Connection(String address) { this.address = address; }

        public String address() { return address; }
    }

    @Bean
    @RefreshScope
    Connection connection(Source source) {
        return new Connection(source.getHost() + ":" + source.getPort());
    }

    @Component
    static class PlainValue {
        @Value("${plain-value.size:1}")
        int size;
    }

    @Getter @Setter
    @ConfigurationProperties("kept-by-consumer")
    public static class Copied {
        private int size = 1;
        private Retry retry = new Retry();
        private List<String> names = new ArrayList<>();
    }

    @Component
    static class Keeper {
        final int size;
        final Retry retry;
        final List<String> names;

        Keeper(Copied settings) {
            size = settings.getSize();
            retry = settings.getRetry();
            names = settings.getNames();
        }
    }

    @ConfigurationProperties("cache-never-reset")
    public static class Cached {
        @Getter @Setter
        private String regex = ".*";
        private volatile Pattern compiled;

        public Pattern pattern() {
            if (compiled == null) {
                compiled = Pattern.compile(getRegex());
            }
            return compiled;
        }
    }

    @Getter @Setter
    @ConfigurationProperties("set-by-code")
    public static class Adjusted {
        private String note;
        private String node;
        private int threads = 1;
        private Map<String, String> labels = new HashMap<>();
    }

    @Component
    record Adjuster(Adjusted settings) {
        @PostConstruct
        void adjust() {
            settings.setNode("node-1");
            settings.setThreads(64);
            settings.getLabels().put("origin", "code");
        }
    }

    /** Only there to reject what {@link Environment} must then never return. */
    @Getter @Setter
    @ConfigurationProperties("get-property")
    public static class Polled {
        private int limit;
    }

    static List<Shape<?>> shapes() {
        return List.of(
                Shape.of("injected-record", InjectedUser.class).key("size", "1", "2").faulty("x").key("names", "[a]", "[b, c]")
                        .kept("size", user -> user.settings().size(), "size")
                        .kept("names", user -> user.settings().names(), "names"),
                new Shape<>("held-record", context -> current(context, "quotaHolder", Quota.class)).key("max", "1", "2")
                        .faulty("-1", "x").key("exempt", "[a]", "[b, c]").key("plans.gold", "3", "4").live("record", Current::get),
                Shape.of("scoped-value", Greeter.class).key("word", "Hi", "Ho").key("times", "2", "3").faulty("x", "-1")
                        .live("greeting", Greeter::greet),
                Shape.of("scoped-properties", Scoped.class).key("size", "2", "3").faulty("x").key("names", "[a]", "[b, c]")
                        .live("size", Scoped::getSize).live("names", Scoped::getNames),
                Shape.of("scoped-from-properties", Connection.class).key("host", "a", "b").key("port", "81", "82").faulty("x")
                        .live("address", Connection::address),
                Shape.of("plain-value", PlainValue.class).key("size", "2", "3").faulty("x").kept("size", bean -> bean.size, "size"),
                Shape.of("kept-by-consumer", Keeper.class).key("size", "2", "3").key("retry.attempts", "4", "5")
                        .key("names", "[a]", "[b, c]").kept("size", keeper -> keeper.size, "size")
                        .kept("attempts", keeper -> keeper.retry.getAttempts(), "retry.attempts")
                        .kept("names", keeper -> keeper.names, "names"),
                Shape.of("cache-never-reset", Cached.class).key("regex", "a+", "b+").live("regex", Cached::getRegex)
                        .kept("pattern", Cached::pattern, "regex"),
                Shape.of("set-by-code", Adjusted.class).key("note", "a", "b").key("threads", "2", "3").key("labels.team", "c", "d")
                        .live("note", Adjusted::getNote).live("node", Adjusted::getNode).live("threads", Adjusted::getThreads)
                        .live("labels", Adjusted::getLabels),
                // The starter reports a property that is looked up this often as unknown, which would excuse any difference.
                // So only these are read by name, and the others in their property sources.
                new Shape<>("get-property", ApplicationContext::getEnvironment).key("limit", "1", "2").faulty("x")
                        .key("text", "a", "limit ${get-property.limit:none}")
                        .live("limit", environment -> environment.getProperty("get-property.limit"))
                        .liveAtRest("text", environment -> environment.getProperty("get-property.text")));
    }
}
