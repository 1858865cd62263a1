package edge;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.context.annotation.Bean;

/** Spring Cloud Gateway in front of orders, payments and accounts. */
@SpringBootApplication
public class Edge {

    public static void main(String[] arguments) {
        SpringApplication.run(Edge.class, arguments);
    }

    @Bean
    RouteLocator routes(RouteLocatorBuilder builder) {
        return builder.routes()
                .route(route -> route.path("/orders/**").uri("lb://orders"))
                .route(route -> route.path("/payments/**").uri("lb://payments"))
                .route(route -> route.path("/accounts/**").uri("lb://accounts"))
                .build();
    }
}
