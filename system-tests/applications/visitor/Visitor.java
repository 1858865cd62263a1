package visitor;

import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** Calls the kiosk through the load balancer, with a timeout of Reactor. */
@SpringBootApplication
public class Visitor {

    public static void main(String[] arguments) {
        SpringApplication.run(Visitor.class, arguments);
    }

    @Bean
    @LoadBalanced
    WebClient.Builder balanced() {
        return WebClient.builder();
    }

    @RestController
    static class Visits {
        private final WebClient client;

        Visits(@LoadBalanced WebClient.Builder builder) {
            client = builder.build();
        }

        @GetMapping("/buy")
        Mono<String> buy() {
            return client.get().uri("http://kiosk/buy").retrieve().bodyToMono(String.class).timeout(Duration.ofSeconds(2));
        }
    }
}
