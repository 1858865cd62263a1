package dev.roster.samples.rollouts;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;
import org.springframework.context.annotation.Profile;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Calls the price service and reads a flag. Canaries and lanes need no code. */
@RestController
@Profile("storefront")
class StorefrontController {
    private final RestClient prices;
    private final Client flags;

    StorefrontController(RestClient.Builder clients, Client flags) {
        this.prices = clients.baseUrl("http://prices").build();
        this.flags = flags;
    }

    @GetMapping("/offer")
    String offer(@RequestParam(defaultValue = "guest") String user) {
        boolean free = flags.getBooleanValue("free-shipping", false, new ImmutableContext(user));
        return prices.get().uri("/price").retrieve().body(String.class) + (free ? ", free shipping\n" : "\n");
    }

    /** LoadBalancer throws an IllegalStateException if there is no instance. */
    @ExceptionHandler({RestClientException.class, IllegalStateException.class})
    ResponseEntity<String> failed() {
        return ResponseEntity.status(502).body("failed\n");
    }
}
