package dev.roster.samples.rollouts;

import java.util.concurrent.atomic.AtomicLong;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Responds with its version. With {@code prices.broken=true}, every fifth request fails. */
@RestController
@Profile("prices")
class PriceController {
    private final AtomicLong requests = new AtomicLong();
    private final String version;
    private final boolean broken;

    PriceController(@Value("${spring.application.version}") String version,
            @Value("${prices.broken:false}") boolean broken) {
        this.version = version;
        this.broken = broken;
    }

    @GetMapping("/price")
    ResponseEntity<String> price() {
        return ResponseEntity.status(broken && requests.incrementAndGet() % 5 == 0 ? 500 : 200)
                .body("prices " + version);
    }
}
