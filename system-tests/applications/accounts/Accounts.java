package accounts;

import dev.roster.spring.lane.Lane;
import java.util.Random;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The end of the call chain. A test can make it fail or delay its responses. */
@SpringBootApplication
@RestController
public class Accounts {
    private final String self;
    private volatile Faults faults = new Faults(0, 0, new Random(0));

    private record Faults(int errorPercent, long delayMillis, Random random) {}

    Accounts(@Value("accounts:${version}") String self) {
        this.self = self;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Accounts.class, arguments);
    }

    @GetMapping("/accounts")
    ResponseEntity<String> debit() throws InterruptedException {
        Faults current = faults;
        Thread.sleep(current.delayMillis());
        return ResponseEntity.status(current.random().nextInt(100) < current.errorPercent() ? 500 : 200).body(self);
    }

    @GetMapping("/accounts/baggage")
    String baggage(@RequestHeader(defaultValue = "") String baggage) {
        return "lane=" + Lane.current() + " baggage=" + baggage;
    }

    @GetMapping("/faults")
    void inject(@RequestParam int errorPercent, @RequestParam long delayMillis, @RequestParam long seed) {
        faults = new Faults(errorPercent, delayMillis, new Random(seed));
    }
}
