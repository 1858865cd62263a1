package dev.roster.samples.demo;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Responds with the stock, or fails for the customers who get the flag {@code new-warehouse}. */
@RestController
@RefreshScope
@ConditionalOnProperty(name = "spring.application.name", havingValue = "inventory")
class StockController {
    private final Client flags;
    private final int stock;

    StockController(Client flags, @Value("${inventory.stock:0}") int stock) {
        this.flags = flags;
        this.stock = stock;
    }

    @GetMapping("/stock")
    ResponseEntity<String> stock(@RequestParam(defaultValue = "0") String customer) {
        return flags.getBooleanValue("new-warehouse", false, new ImmutableContext(customer))
                ? ResponseEntity.internalServerError().body("the new warehouse is not ready")
                : ResponseEntity.ok(Integer.toString(stock));
    }
}
