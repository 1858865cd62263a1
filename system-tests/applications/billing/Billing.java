package billing;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary application that uses no class of Roster: a record of properties, Hikari, a health indicator. */
@SpringBootApplication
@EnableConfigurationProperties({Billing.Limits.class, Billing.Bank.class})
public class Billing {

    public static void main(String[] arguments) {
        SpringApplication.run(Billing.class, arguments);
    }

    @ConfigurationProperties("billing")
    public record Limits(@DefaultValue("100") int maxAmount) {}

    @ConfigurationProperties("bank")
    public static class Bank {

        private volatile String host = "bank";

        public String getHost() {
            return host;
        }

        public void setHost(String host) {
            this.host = host;
        }
    }

    /** Down while {@code bank.host} is {@code nowhere}. */
    @Component("bank")
    record BankHealth(Bank bank) implements HealthIndicator {

        @Override
        public Health health() {
            return bank.getHost().equals("nowhere")
                    ? Health.down(new IllegalStateException("no route to https://teller:hunter2@nowhere/pay")).build()
                    : Health.up().build();
        }
    }

    @RestController
    static class Observed {

        private final Limits limits;
        private final HikariDataSource pool;

        @Value("${invoice.footer:none}")
        private String footer;

        Observed(Limits limits, HikariDataSource pool) {
            this.limits = limits;
            this.pool = pool;
        }

        /** What the application really works with. */
        @GetMapping("/observed")
        Map<String, Object> observed() {
            return Map.of("maxAmount", limits.maxAmount(), "footer", footer, "poolSize", pool.getMaximumPoolSize(),
                    "url", pool.getJdbcUrl());
        }
    }
}
