package dev.roster.samples.rollouts;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

/** Runs as {@code storefront} or as {@code prices}, depending on the active profile. */
@SpringBootApplication
public class RolloutsApplication {

    public static void main(String[] arguments) {
        SpringApplication.run(RolloutsApplication.class, arguments);
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClients() {
        return RestClient.builder();
    }
}
