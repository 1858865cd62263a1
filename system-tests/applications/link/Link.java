package link;

import dev.openfeature.sdk.Client;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;

/** One application of a chain. It calls the services that its configuration names, and misbehaves as it is told. */
@SpringBootApplication
@EnableConfigurationProperties(Link.Settings.class)
public class Link {

    public static void main(String[] arguments) {
        SpringApplication.run(Link.class, arguments);
    }

    @Bean
    @LoadBalanced
    WebClient.Builder balanced() {
        return WebClient.builder();
    }

    @Bean
    HealthIndicator db(Work work) {
        return () -> (work.fault().equals("sick") ? Health.down() : Health.up()).build();
    }

    @ConfigurationProperties("link")
    public static class Settings {
        private volatile String greeting = "";
        private volatile String fault = "none";
        private volatile List<String> needs = List.of();
        private volatile List<String> likes = List.of();
        private volatile Duration timeout = Duration.ofSeconds(3);

        public String getGreeting() {
            return greeting;
        }

        public void setGreeting(String greeting) {
            this.greeting = greeting;
        }

        public String getFault() {
            return fault;
        }

        public void setFault(String fault) {
            this.fault = fault;
        }

        public List<String> getNeeds() {
            return needs;
        }

        public void setNeeds(List<String> needs) {
            this.needs = needs;
        }

        public List<String> getLikes() {
            return likes;
        }

        public void setLikes(List<String> likes) {
            this.likes = likes;
        }

        public Duration getTimeout() {
            return timeout;
        }

        public void setTimeout(Duration timeout) {
            this.timeout = timeout;
        }
    }

    @RestController
    static class Work {
        private final Settings settings;
        private final Client flags;
        private final WebClient client;
        private final String faultOfStart;
        private final AtomicInteger requests = new AtomicInteger();
        private volatile String faultOfCode;

        Work(Settings settings, Client flags, @LoadBalanced WebClient.Builder builder,
                @Value("${pool.fault:none}") String faultOfStart, @Value("${code.fault:none}") String faultOfCode) {
            this.settings = settings;
            this.flags = flags;
            this.client = builder.build();
            this.faultOfStart = faultOfStart;
            this.faultOfCode = faultOfCode;
        }

        String fault() {
            return List.of(faultOfCode, faultOfStart, settings.getFault(), flags.getStringValue("fault", "none")).stream()
                    .filter(one -> !one.equals("none")).findFirst().orElse("none");
        }

        @GetMapping("/work")
        ResponseEntity<String> work() throws InterruptedException {
            String fault = fault();
            if (fault.equals("all") || fault.equals("sick")
                    || (fault.equals("alternate") && requests.incrementAndGet() % 2 == 0)
                    || (fault.equals("third") && ThreadLocalRandom.current().nextInt(3) == 0)
                    || (fault.equals("half") && ThreadLocalRandom.current().nextBoolean())) {
                return ResponseEntity.internalServerError().build();
            }
            Thread.sleep(fault.equals("hang") ? 8000 : 5);
            try {
                settings.getLikes().forEach(this::call);
            } catch (RuntimeException e) {
                // It does without.
            }
            try {
                settings.getNeeds().forEach(this::call);
            } catch (RuntimeException e) {
                return ResponseEntity.status(503).build();
            }
            return ResponseEntity.ok(settings.getGreeting() + flags.getStringValue("banner", ""));
        }

        private void call(String service) {
            client.get().uri("http://" + service + "/work").retrieve().bodyToMono(String.class)
                    .timeout(settings.getTimeout()).block();
        }

        @GetMapping("/break")
        void breakCode(@RequestParam String fault) {
            faultOfCode = fault;
        }
    }
}
