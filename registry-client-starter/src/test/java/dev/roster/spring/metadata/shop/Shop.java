package dev.roster.spring.metadata.shop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/** An application without metadata files that reads properties in many ways. None of its classes is a bean. */
@Configuration(proxyBeanMethods = false)
@AutoConfigurationPackage
public class Shop {

    @ConfigurationProperties("shop")
    record Limits(int maxAmount, Map<String, String> labels, Retry retry, @Name("default") String fallback) {}

    record Retry(Duration pause, Retry next) {}

    @ConfigurationProperties(prefix = "bank")
    static class Bank {

        void setPort(int port) {}

        List<String> getHosts() {
            return List.of();
        }
    }

    @Profile("production")
    @ConditionalOnProperty(prefix = "by", name = "condition")
    static class Reader {

        @Value("${by.field:${by.default:s3cret.value}}")
        String field = "";

        Reader(@Value("${by.parameter}") String parameter, @Value("#{environment['by.expression']}") String other) {}

        @Scheduled(cron = "${by.cron}")
        @Scheduled(fixedDelayString = "${by.region.${by.which}.delay}")
        void run() {}

        @Bean
        @ConfigurationProperties("by.method")
        Object pool() {
            return this;
        }

        String read(Environment environment, String tenant) {
            return environment.getProperty("by.code") + environment.getProperty("by.tenant." + tenant);
        }

        String bind(Binder binder) {
            return binder.bind("by.binder", String.class).get();
        }

        String other() {
            return "by.accident";
        }
    }
}
