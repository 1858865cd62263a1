package shop;

import dev.roster.spring.config.RefreshableProperties;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;

/** An application with a pool, Feign, Resilience4j, schedules, and the usual ways to read its own properties. */
@SpringBootApplication
@ConfigurationPropertiesScan
@EnableFeignClients
@EnableScheduling
public class Shop {

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @ConfigurationProperties("limits")
    public record Limits(int maxAmount, int maxItems) {}

    @ConfigurationProperties("prices")
    public record Prices(int discount) {}

    @ConfigurationProperties("shop")
    public static class Settings {
        private volatile String greeting;
        private volatile int pageSize;
        private volatile List<String> countries = List.of();
        private final Map<String, Integer> fees = new TreeMap<>();

        public String getGreeting() {
            return greeting;
        }

        public void setGreeting(String greeting) {
            this.greeting = greeting;
        }

        public int getPageSize() {
            return pageSize;
        }

        public void setPageSize(int pageSize) {
            this.pageSize = pageSize;
        }

        public List<String> getCountries() {
            return countries;
        }

        public void setCountries(List<String> countries) {
            this.countries = countries;
        }

        public Map<String, Integer> getFees() {
            return fees;
        }
    }

    @FeignClient("stock")
    public interface Stock {

        @GetMapping("/echo")
        String echo();
    }

    @FeignClient("bank")
    public interface Bank {

        @GetMapping("/slow")
        String pay();
    }

    @Component("banner")
    @RefreshScope
    public static class Banner {
        @Value("${banner.text}")
        private String text;

        public String text() {
            return text;
        }
    }

    @Component("newCheckout")
    @ConditionalOnProperty("features.new-checkout")
    static class NewCheckout {}

    @Component("orders")
    static class Orders {
        private final Settings settings;
        private final Limits limits;
        private final RefreshableProperties<Prices> prices;
        private final Environment environment;
        private final int pageSize;
        private final String region;

        @Value("${invoice.footer}")
        private String footer;

        Orders(Settings settings, Limits limits, RefreshableProperties<Prices> prices, Environment environment) {
            this.settings = settings;
            this.limits = limits;
            this.prices = prices;
            this.environment = environment;
            this.pageSize = settings.getPageSize();
            this.region = environment.getProperty("region");
        }

        @Scheduled(fixedDelayString = "${jobs.poll}")
        void poll() {}

        @Scheduled(cron = "${jobs.cleanup}")
        void cleanUp() {}

        Object observe(String what) {
            return switch (what) {
                case "max-amount" -> limits.maxAmount();
                case "max-items" -> limits.maxItems();
                case "discount" -> prices.get().discount();
                case "greeting" -> settings.getGreeting();
                case "countries" -> settings.getCountries();
                case "fees" -> settings.getFees();
                case "page-size" -> pageSize;
                case "footer" -> footer;
                case "area" -> region;
                case "notice" -> environment.getProperty("maintenance.notice");
                default -> throw new IllegalArgumentException(what);
            };
        }
    }
}
