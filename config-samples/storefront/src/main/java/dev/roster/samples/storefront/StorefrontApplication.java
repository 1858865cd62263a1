package dev.roster.samples.storefront;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.MutableContext;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Chooses a checkout for each user. The starter provides the OpenFeature client. */
@SpringBootApplication
@RestController
public class StorefrontApplication {
    private final Client flags;

    StorefrontApplication(Client flags) {
        this.flags = flags;
    }

    /** Runs the application until it is stopped. */
    public static void main(String[] args) {
        SpringApplication.run(StorefrontApplication.class, args);
    }

    @GetMapping("/checkout")
    String checkout(@RequestParam String user, @RequestParam(defaultValue = "free") String plan) {
        return flags.getBooleanValue("new-checkout", false, new MutableContext(user).add("plan", plan))
                ? "new\n"
                : "old\n";
    }
}
