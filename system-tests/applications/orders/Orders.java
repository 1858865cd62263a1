package orders;

import io.micrometer.observation.ObservationRegistry;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Calls payments with RestClient, from an {@code @Async} method, or with WebClient. */
@SpringBootApplication
@EnableAsync
public class Orders {

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments);
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClients(ObservationRegistry observations) {
        return RestClient.builder().observationRegistry(observations);
    }

    @Bean
    @LoadBalanced
    WebClient.Builder webClients(ObservationRegistry observations) {
        return WebClient.builder().observationRegistry(observations);
    }

    @Component
    public static class Payments {
        private final RestClient blocking;
        private final WebClient reactive;

        Payments(RestClient.Builder blocking, WebClient.Builder reactive) {
            this.blocking = blocking.build();
            this.reactive = reactive.build();
        }

        public String pay() {
            return blocking.get().uri("http://payments/payments").retrieve().body(String.class);
        }

        @Async
        public CompletableFuture<String> payAsync() {
            return CompletableFuture.completedFuture(pay());
        }

        public Mono<String> payReactively() {
            return reactive.get().uri("http://payments/payments").retrieve().bodyToMono(String.class);
        }
    }

    @RestController
    static class Endpoints {
        private final Payments payments;
        private final RestClient direct;
        private final String self;

        Endpoints(Payments payments, ObservationRegistry observations, @Value("orders:${version} ") String self) {
            this.payments = payments;
            this.direct = RestClient.builder().observationRegistry(observations).build();
            this.self = self;
        }

        @GetMapping("/orders")
        String order() {
            return self + payments.pay();
        }

        @GetMapping("/orders/async")
        String orderAsync() {
            return self + payments.payAsync().join();
        }

        @GetMapping("/orders/direct")
        String callWithoutLoadBalancer(@RequestParam int port) {
            return direct.get().uri("http://127.0.0.1:{port}/accounts/baggage", port).retrieve().body(String.class);
        }

        @GetMapping("/orders/scheduled")
        String orderOnScheduler() {
            return self + Mono.fromCallable(payments::pay).subscribeOn(Schedulers.boundedElastic()).block();
        }

        @GetMapping("/orders/reactive")
        Mono<String> orderReactively() {
            return payments.payReactively().map(self::concat);
        }
    }
}
