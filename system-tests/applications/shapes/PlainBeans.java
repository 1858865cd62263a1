package shapes;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.NoArgsConstructor;
import lombok.Setter;
import lombok.experimental.Accessors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.converter.Converter;
import org.springframework.util.unit.DataSize;

/** Properties classes with setters: scalars, nested objects, constructors, and accessors that do some work. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({PlainBeans.Scalars.class, PlainBeans.Nested.class, PlainBeans.TwoConstructors.class,
        PlainBeans.Built.class, PlainBeans.Chained.class, PlainBeans.Child.class, PlainBeans.Transforming.class,
        PlainBeans.CheckingSetter.class, PlainBeans.ResetCache.class, PlainBeans.Converted.class,
        PlainBeans.Placeholders.class, PlainBeans.WithValue.class, PlainBeans.Renamed.class})
class PlainBeans {

    enum Mode { FAST, SAFE, DRY_RUN }

    @ConfigurationProperties("scalars")
    public static class Scalars {
        private String text = "Hello";
        private int count = 3;
        private Long limit;
        private boolean enabled = true;
        private Mode mode = Mode.SAFE;

        public String getText() { return text; }
        public void setText(String text) { this.text = text; }
        public int getCount() { return count; }
        public void setCount(int count) { this.count = count; }
        public Long getLimit() { return limit; }
        public void setLimit(Long limit) { this.limit = limit; }
        public boolean isEnabled() { return enabled; }
        public void setEnabled(boolean enabled) { this.enabled = enabled; }
        public Mode getMode() { return mode; }
        public void setMode(Mode mode) { this.mode = mode; }
    }

    @Getter @Setter
    public static class Retry {
        private int attempts = 2;
        private Duration pause;
    }

    @Getter @Setter
    public static class Http {
        private String host = "localhost";
        private Retry retry = new Retry();
    }

    @Getter @Setter
    @ConfigurationProperties("nested")
    public static class Nested {
        private Http replaceable = new Http();
        private final Http fixed = new Http();
        private Retry optional;
    }

    @Data @NoArgsConstructor @AllArgsConstructor
    @ConfigurationProperties("two-constructors")
    public static class TwoConstructors {
        private String owner = "nobody";
        private Map<String, String> partners;
    }

    @Data @Builder @NoArgsConstructor @AllArgsConstructor
    @ConfigurationProperties("lombok-builder")
    public static class Built {
        @Builder.Default
        private int size = 10;
        @Builder.Default
        private List<String> tags = new ArrayList<>(List.of("new"));
    }

    @Data @Accessors(chain = true)
    @ConfigurationProperties("lombok-chained")
    public static class Chained {
        private String region = "eu";
        private Integer weight;
    }

    @Getter @Setter
    public abstract static class Parent<O> {
        private int timeout = 30;
        private String user;
        private O options;
    }

    @Getter @Setter
    @ConfigurationProperties("inheritance")
    public static class Child extends Parent<Retry> {
        private String queue = "default";

        public Child() {
            setTimeout(5);
            setOptions(new Retry());
        }
    }

    @Getter
    @ConfigurationProperties("transforming-setters")
    public static class Transforming {
        private String code = "EUR";
        private String path = "/";
        private long millis = 1000;
        private List<String> domains = List.of();
        private final AtomicInteger permits = new AtomicInteger(1);

        public void setCode(String code) { this.code = code.trim().toUpperCase(Locale.ROOT); }
        public void setPath(String path) { this.path = "/api" + path; }
        public void setSeconds(int seconds) { this.millis = seconds * 1000L; }
        public void setDomains(List<String> domains) { this.domains = domains.stream().map(String::toLowerCase).toList(); }
        public void setMaxPermits(int max) { permits.set(max); }
    }

    @Getter
    @ConfigurationProperties("checking-setter")
    public static class CheckingSetter {
        @Setter
        private String label;
        private int percent = 50;

        public void setPercent(int percent) {
            if (percent > 100) {
                throw new IllegalArgumentException("at most 100");
            }
            this.percent = percent;
        }
    }

    @ConfigurationProperties("cache-reset-by-setter")
    public static class ResetCache {
        private String regex = ".*";
        private Pattern compiled;

        public synchronized String getRegex() { return regex; }

        public synchronized void setRegex(String regex) {
            this.regex = regex;
            this.compiled = null;
        }

        public synchronized Pattern pattern() {
            if (compiled == null) {
                compiled = Pattern.compile(regex);
            }
            return compiled;
        }
    }

    /** Has no equals, as many such classes. */
    public static final class Money {
        private final BigDecimal amount;
        private final String currency;

        private Money(BigDecimal amount, String currency) {
            this.amount = amount;
            this.currency = currency;
        }

        @Override
        public String toString() { return amount + " " + currency; }
    }

    static class MoneyConverter implements Converter<String, Money> {
        @Override
        public Money convert(String text) {
            return new Money(new BigDecimal(text.split(" ")[0]), text.split(" ")[1]);
        }
    }

    @Bean
    @ConfigurationPropertiesBinding
    static MoneyConverter moneyConverter() {
        return new MoneyConverter();
    }

    @Getter @Setter
    @ConfigurationProperties("converters")
    public static class Converted {
        private Money fee;
        @DurationUnit(ChronoUnit.SECONDS)
        private Duration ttl = Duration.ofSeconds(9);
        private DataSize upload = DataSize.ofMegabytes(1);
        private Pattern pattern;
    }

    @Getter @Setter
    @ConfigurationProperties("placeholders.bean")
    public static class Placeholders {
        private String url = "none";
        private int port = 80;
    }

    @Getter @Setter
    @ConfigurationProperties("value-inside.bean")
    public static class WithValue {
        @Value("${value-inside.zone:none}")
        private String zone;
        @Value("${value-inside.fallback:7}")
        private int size;
    }

    /** Has an old and a new name for a property, and one that has no getter. */
    @ConfigurationProperties("aliases")
    public static class Renamed {
        private int poolSize = 4;
        private String secret = "unset";

        public int getPoolSize() { return poolSize; }
        public void setPoolSize(int poolSize) { this.poolSize = poolSize; }
        public void setThreads(int threads) { this.poolSize = threads; }
        public void setSecret(String secret) { this.secret = secret; }
        public String sign(String text) { return text + secret; }
    }

    static List<Shape<?>> shapes() {
        return List.of(
                Shape.of("scalars", Scalars.class).key("text", "Hi", "Hello", "''").key("count", "0", "3", "7")
                        .faulty("many", "99999999999").key("limit", "1", "5000000000", "''").key("enabled", "true", "false")
                        .faulty("perhaps").key("mode", "fast", "dry-run").faulty("slow")
                        .live("text", Scalars::getText).live("count", Scalars::getCount).live("limit", Scalars::getLimit)
                        .live("enabled", Scalars::isEnabled).live("mode", Scalars::getMode),
                Shape.of("nested", Nested.class).key("replaceable.host", "a", "b").key("replaceable.retry.attempts", "1", "5")
                        .faulty("x").key("fixed.host", "c", "d").key("fixed.retry.pause", "1s", "2m").faulty("soon")
                        .key("optional.attempts", "8", "9")
                        .live("replaceable.host", n -> n.getReplaceable().getHost())
                        .live("replaceable.attempts", n -> n.getReplaceable().getRetry().getAttempts())
                        .live("fixed.host", n -> n.getFixed().getHost())
                        .live("fixed.pause", n -> n.getFixed().getRetry().getPause())
                        .live("optional", n -> attempts(n.getOptional())),
                Shape.of("two-constructors", TwoConstructors.class).key("owner", "ann", "bob").key("partners.acme", "1", "2")
                        .key("partners.zenith", "3", "4")
                        .live("owner", TwoConstructors::getOwner).live("partners", TwoConstructors::getPartners),
                Shape.of("lombok-builder", Built.class).key("size", "1", "2").faulty("big").key("tags", "[a]", "[b, c]")
                        .live("size", Built::getSize).live("tags", Built::getTags),
                Shape.of("lombok-chained", Chained.class).key("region", "us", "ap").key("weight", "1", "2")
                        .live("region", Chained::getRegion).live("weight", Chained::getWeight),
                Shape.of("inheritance", Child.class).key("timeout", "30", "60").key("user", "ann", "bob").key("queue", "q1", "q2")
                        .key("options.attempts", "4", "6")
                        .live("timeout", Child::getTimeout).live("user", Child::getUser).live("queue", Child::getQueue)
                        .live("options", child -> attempts(child.getOptions())),
                Shape.of("transforming-setters", Transforming.class).key("code", "usd", "' chf '").key("path", "/a", "/b")
                        .key("seconds", "2", "3").key("domains", "[A.example]", "[B.example, c.example]").key("max-permits", "5", "6")
                        .live("code", Transforming::getCode).live("path", Transforming::getPath)
                        .live("millis", Transforming::getMillis).live("domains", Transforming::getDomains)
                        .live("permits", Transforming::getPermits),
                Shape.of("checking-setter", CheckingSetter.class).key("label", "a", "b").key("percent", "10", "100").faulty("101")
                        .live("label", CheckingSetter::getLabel).live("percent", CheckingSetter::getPercent),
                Shape.of("cache-reset-by-setter", ResetCache.class).key("regex", "a+", "b+", "c+")
                        .live("regex", ResetCache::getRegex).live("pattern", ResetCache::pattern),
                Shape.of("converters", Converted.class).key("fee", "5 EUR", "7.50 CHF").faulty("five").key("ttl", "30", "2m")
                        .key("upload", "10KB", "2GB").faulty("10 parsecs").key("pattern", "x+", "y+").faulty("'('")
                        .live("fee", Converted::getFee).live("ttl", Converted::getTtl).live("upload", Converted::getUpload)
                        .live("pattern", Converted::getPattern),
                Shape.of("placeholders", Placeholders.class).key("host", "a", "b", "${placeholders.base:9}-host")
                        .key("base", "81", "82").faulty("eighty")
                        .key("bean.url", "http://${placeholders.host:localhost}/", "${placeholders.host}")
                        .key("bean.port", "${placeholders.base:8080}", "443")
                        .live("url", Placeholders::getUrl).live("port", Placeholders::getPort),
                Shape.of("value-inside", WithValue.class).key("zone", "z1", "z2").key("fallback", "1", "2").faulty("x")
                        .key("bean.size", "11", "12").live("zone", WithValue::getZone).live("size", WithValue::getSize),
                Shape.of("aliases", Renamed.class).key("poolSize", "8", "16").key("threads", "2", "3").key("secret", "s1", "s2")
                        .live("poolSize", Renamed::getPoolSize).live("signature", bean -> bean.sign("text")));
    }

    static Integer attempts(Retry retry) {
        return retry == null ? null : retry.getAttempts();
    }
}
