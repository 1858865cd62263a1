package shelf;

import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows how current its configuration and its view of a service are. */
@SpringBootApplication
@RestController
public class Shelf {
    private final Environment environment;
    private final DiscoveryClient discovery;

    Shelf(Environment environment, DiscoveryClient discovery) {
        this.environment = environment;
        this.discovery = discovery;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Shelf.class, arguments);
    }

    /** Returns the older of the rounds that the configuration and the instance of the service {@code clock} name. */
    @GetMapping("/round")
    int round() {
        List<Integer> rounds = discovery.getInstances("clock").stream()
                .map(clock -> Integer.parseInt(clock.getMetadata().get("round"))).toList();
        return rounds.isEmpty() ? 0 : Math.min(rounds.get(0), environment.getProperty("round", Integer.class, 0));
    }
}
