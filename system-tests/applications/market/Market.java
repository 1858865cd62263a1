package market;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

/** The application of WarIT. It runs as a WAR and with an embedded server, and calls its own service. */
@SpringBootApplication
public class Market extends SpringBootServletInitializer {

    public static void main(String[] arguments) {
        SpringApplication.run(Market.class, arguments);
    }

    @Bean
    @LoadBalanced
    @SuppressWarnings("removal")
    RestTemplate balanced() {
        return new RestTemplate();
    }

    @RestController
    @SuppressWarnings("removal")
    record Pages(RestTemplate balanced) {

        @GetMapping("/where")
        String where(HttpServletRequest request) {
            return request.getLocalPort() + request.getContextPath();
        }

        @GetMapping("/call")
        String call() {
            return balanced.getForObject("http://market/where", String.class);
        }

        /** Takes longer than the drain and the two seconds that Tomcat waits, and then needs its application. */
        @GetMapping("/slow")
        String slow() throws InterruptedException {
            System.out.println("A slow request has begun");
            Thread.sleep(6000);
            return "finished at " + call();
        }
    }
}
