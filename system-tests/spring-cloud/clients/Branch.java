package branch;

import java.io.IOException;
import java.io.InputStream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The application of AllClientsIT. It knows only Spring Cloud Commons: its jars decide which client it has. */
@SpringBootApplication
public class Branch {

    public static void main(String[] arguments) {
        SpringApplication.run(Branch.class, arguments);
    }

    @RestController
    @RefreshScope
    public static class Greeting {

        @Value("${greeting.text} ${greeting.town}")
        private String text;

        @GetMapping("/greeting")
        public String greet() {
            return text;
        }
    }

    @RestController
    record Others(DiscoveryClient discovery, LoadBalancerClient balancer) {

        @GetMapping("/instances/{service}")
        int count(@PathVariable String service) {
            return discovery.getInstances(service).size();
        }

        @GetMapping("/call/{service}")
        ResponseEntity<byte[]> call(@PathVariable String service) throws IOException {
            ServiceInstance chosen = balancer.choose(service);
            if (chosen == null) {
                return ResponseEntity.notFound().build();
            }
            try (InputStream answer = chosen.getUri().resolve("/greeting").toURL().openStream()) {
                return ResponseEntity.ok(answer.readAllBytes());
            }
        }
    }
}
