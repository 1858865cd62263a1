package peer;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The application of DeadInstanceIT. It knows only Spring Cloud Commons: its jars decide which client it has. */
@SpringBootApplication
public class Peer {

    public static void main(String[] arguments) {
        SpringApplication.run(Peer.class, arguments);
    }

    @RestController
    record Endpoints(DiscoveryClient discovery, LoadBalancerClient balancer, @Value("${server.port}") int port) {

        @GetMapping("/port")
        int own() {
            return port;
        }

        @GetMapping("/offered")
        List<Integer> offered() {
            return discovery.getInstances("peer").stream().map(ServiceInstance::getPort).toList();
        }

        /** Makes one call without a retry. */
        @GetMapping("/call")
        ResponseEntity<byte[]> call() {
            ServiceInstance chosen = balancer.choose("peer");
            if (chosen == null) {
                return ResponseEntity.notFound().build();
            }
            try (InputStream response = chosen.getUri().resolve("/port").toURL().openStream()) {
                return ResponseEntity.ok(response.readAllBytes());
            } catch (IOException e) {
                return ResponseEntity.status(502).build();
            }
        }
    }
}
