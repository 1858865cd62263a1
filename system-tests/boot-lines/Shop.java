package shop;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** The application of BootLinesIT: one source for every Spring Boot, servlet or reactive. */
@SpringBootApplication
@EnableConfigurationProperties(Shop.Greeting.class)
public class Shop {

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @Bean
    ApplicationListener<EnvironmentChangeEvent> failing(Environment environment) {
        return event -> {
            if ("error".equals(environment.getProperty("greeting.text"))) {
                throw new NoSuchMethodError("thrown by the application");
            }
        };
    }

    @ConfigurationProperties("greeting")
    public static class Greeting {

        private volatile String text = "default";
        private volatile String name = "default";

        public String getText() {
            return text;
        }

        public void setText(String text) {
            this.text = text;
        }

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name;
        }
    }

    @RestController
    record Pages(Greeting greeting, LockRegistry locks, Supplier<Mono<String>> ownService) {

        @GetMapping("/greeting")
        String greet() {
            return greeting.getText() + " " + greeting.getName();
        }

        @GetMapping("/call")
        Mono<String> call() {
            return ownService.get();
        }

        /** Takes a lock on a thread of its own, and never gives it back. */
        @GetMapping("/lock")
        CompletableFuture<Boolean> lock() {
            return CompletableFuture.supplyAsync(() -> locks.obtain("till").tryLock(), task -> new Thread(task).start());
        }
    }

    @Configuration
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlet {

        @Bean
        @LoadBalanced
        RestClient.Builder clients() {
            return RestClient.builder();
        }

        @Bean
        Supplier<Mono<String>> ownService(RestClient.Builder clients) {
            return () -> Mono.just(clients.build().get().uri("http://shop/greeting").retrieve().body(String.class));
        }
    }

    @Configuration
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class Reactive {

        @Bean
        @LoadBalanced
        WebClient.Builder clients() {
            return WebClient.builder();
        }

        @Bean
        Supplier<Mono<String>> ownService(WebClient.Builder clients) {
            return () -> clients.build().get().uri("http://shop/greeting").retrieve().bodyToMono(String.class);
        }
    }
}
