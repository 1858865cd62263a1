package dev.roster.spring.effects;

import dev.roster.spring.config.ReadsOfTheStarter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/** An application that uses each of its properties in another way. */
@Configuration(value = "shop", proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableConfigurationProperties({Shop.Settings.class, Shop.Limits.class, Shop.Injected.class})
@LoadBalancerClient(name = "stock", configuration = OfChildContext.class)
class Shop {

    @Bean
    PortFactory port(Settings settings) {
        return new PortFactory(settings);
    }

    record PortFactory(Settings settings) implements FactoryBean<OptionalInt> {
        @Override
        public OptionalInt getObject() {
            return OptionalInt.of(settings.inFactory);
        }

        @Override
        public Class<?> getObjectType() {
            return OptionalInt.class;
        }
    }

    @ConfigurationProperties("limits")
    record Limits(@DefaultValue("1") int maxAmount) {}

    /** Has no default constructor, so Spring Cloud cannot reset it. */
    @ConfigurationProperties("injected")
    static class Injected {
        private int size;

        @Autowired
        Injected(Environment unused) {}

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    @ConfigurationProperties("shop")
    static class Settings implements InitializingBean {
        private int live;
        private int copied;
        private int indirect;
        private int cached;
        private int inLambda;
        private int atReady;
        private int inExpression;
        private int inChild;
        private int inFactory;
        private int base;
        private int derived;
        private boolean flag;
        private List<String> hosts = new ArrayList<>();
        private final Map<String, Integer> rates = new HashMap<>();
        private final Retry retry = new Retry();

        @Override
        public void afterPropertiesSet() {
            derived = 2 * base;
        }

        public int getLive() {
            return live;
        }

        public void setLive(int live) {
            this.live = live;
        }

        public void setCopied(int copied) {
            this.copied = copied;
        }

        public void setIndirect(int indirect) {
            this.indirect = indirect;
        }

        public void setCached(int cached) {
            this.cached = cached;
        }

        public void setInLambda(int inLambda) {
            this.inLambda = inLambda;
        }

        public void setInFactory(int inFactory) {
            this.inFactory = inFactory;
        }

        public void setAtReady(int atReady) {
            this.atReady = atReady;
        }

        public int getInExpression() {
            return inExpression;
        }

        public void setInExpression(int inExpression) {
            this.inExpression = inExpression;
        }

        public int getInChild() {
            return inChild;
        }

        public void setInChild(int inChild) {
            this.inChild = inChild;
        }

        public void setBase(int base) {
            this.base = base;
        }

        public void setFlag(boolean flag) {
            this.flag = flag;
        }

        public void setHosts(List<String> hosts) {
            this.hosts = hosts;
        }

        public Map<String, Integer> getRates() {
            return rates;
        }

        public Retry getRetry() {
            return retry;
        }
    }

    static class Retry {
        private int attempts;
        private int pause;

        public int getAttempts() {
            return attempts;
        }

        public void setAttempts(int attempts) {
            this.attempts = attempts;
        }

        public void setPause(int pause) {
            this.pause = pause;
        }
    }

    interface Prices {
        int indirect();
    }

    static class Checkout implements Prices {
        private final Settings settings;
        private final Environment environment;
        private final int copied;
        private @Nullable Integer cached;

        @Value("${footer:none}")
        String footer = "";

        @Value("#{@'shop-dev.roster.spring.effects.Shop$Settings'.inExpression}")
        int inExpression;

        Checkout(Settings settings, Environment environment) {
            this.settings = settings;
            this.environment = environment;
            this.copied = settings.copied + settings.derived + settings.getRetry().getAttempts();
        }

        /** A request handler, whatever its name. */
        String main(String view) {
            return view + settings.getLive();
        }

        String describe() {
            return settings.getLive() + " " + copied + settings.hosts + settings.getRates() + settings.flag
                    + settings.getRetry().pause + environment.getProperty("each-time")
                    + environment.getProperty("spring.application.group");
        }

        @Nullable
        String lookUp(String name) {
            return environment.getProperty(name);
        }

        @Override
        public int indirect() {
            return settings.indirect;
        }

        int cached() {
            if (cached == null) {
                cached = settings.cached;
            }
            return cached;
        }

        @EventListener(ApplicationReadyEvent.class)
        void ready() {
            footer += settings.atReady;
        }

        @Scheduled(cron = "${cleanup:-}")
        void cleanUp() {}
    }

    static class Banner {
        @Value("${banner.text:}")
        String text = "";

        @Value("${banner.color:}")
        String color = "";

        @Value("${spring.aop.auto:true}")
        boolean aspects;

        String color() {
            return color;
        }
    }

    @Bean
    Checkout checkout(Settings settings, Limits limits, Environment environment) {
        return new Checkout(settings, environment);
    }

    @Bean
    @RefreshScope
    Banner banner() {
        return new Banner();
    }

    @Bean
    String catalog(Prices prices, Banner banner, Environment environment) {
        String prefix = "read-";
        return prices.indirect() + banner.color() + environment.getProperty(prefix.concat("at-start"))
                + Binder.get(environment).bind("by-hand", Bindable.mapOf(String.class, String.class)).isBound();
    }

    @Bean
    Supplier<Integer> supplier(Settings settings) {
        return () -> settings.inLambda;
    }

    @Bean
    @Lazy
    StringBuilder report(@Value("${report.title:}") String title) {
        return new StringBuilder(title);
    }

    @Bean
    ApplicationRunner batch(Environment environment, @Value("${reads:0}") int reads) {
        return arguments -> {
            for (int i = 0; i < reads; i++) {
                ReadsOfTheStarter.read(Binder.get(environment), "in-".concat("runner"));
            }
        };
    }

    @Bean
    @ConditionalOnProperty("shop.flag")
    ApplicationRunner feature() {
        return arguments -> {};
    }
}
