package dev.roster.samples.demo;

import java.util.Currency;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** Takes orders. It does not validate its configuration, on purpose: the starter would reject a bad version. */
@RestController
@RefreshScope
@ConditionalOnProperty(name = "spring.application.name", havingValue = "orders")
class OrderController {
    private final RestClient inventory;
    private final int maxItems;
    private final String currency;

    OrderController(RestClient.Builder clients, @Value("${orders.max-items:10}") int maxItems,
            @Value("${shop.currency:EUR}") String currency) {
        this.inventory = clients.baseUrl("http://inventory").build();
        this.maxItems = maxItems;
        this.currency = currency;
    }

    @GetMapping("/order")
    String order(@RequestParam(defaultValue = "0") int customer) {
        int items = 1 + customer % maxItems;
        String code = Currency.getInstance(currency).getCurrencyCode();
        String stock = inventory.get().uri("/stock?customer={customer}", customer).retrieve().body(String.class);
        return items + " of " + stock + ", paid in " + code + "\n";
    }

    /** Keeps a stack trace for each request out of the terminal. */
    @ExceptionHandler(RuntimeException.class)
    ResponseEntity<String> failed() {
        return ResponseEntity.internalServerError().body("the order failed\n");
    }
}
