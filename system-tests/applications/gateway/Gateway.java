package gateway;

import io.netty.channel.ChannelOption;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/** Spring Cloud Gateway, with an endpoint that calls its routes. */
@SpringBootApplication
public class Gateway {

    public static void main(String[] arguments) {
        SpringApplication.run(Gateway.class, arguments);
    }

    @RestController
    record Observed(HttpClient client) {

        @GetMapping("/observed/{what}")
        Mono<String> observe(@PathVariable String what, ServerWebExchange exchange) {
            WebClient self = WebClient.create("http://127.0.0.1:" + exchange.getRequest().getURI().getPort());
            return switch (what) {
                case "route" -> get(self, "/api").map(echo -> echo.split(" ")[0]);
                case "header" -> get(self, "/api").map(echo -> echo.split(" ")[1]);
                case "slow" -> get(self, "/slow");
                default -> Mono.just(String.valueOf(client.configuration().options()
                        .get(ChannelOption.CONNECT_TIMEOUT_MILLIS)));
            };
        }

        private static Mono<String> get(WebClient self, String path) {
            return self.get().uri(path).exchangeToMono(response -> response.statusCode().is2xxSuccessful()
                    ? response.bodyToMono(String.class)
                    : Mono.just("status " + response.statusCode().value()));
        }
    }
}
