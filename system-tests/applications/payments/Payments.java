package payments;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Calls accounts with OpenFeign. */
@SpringBootApplication
@EnableFeignClients
public class Payments {

    public static void main(String[] arguments) {
        SpringApplication.run(Payments.class, arguments);
    }

    @FeignClient("accounts")
    public interface Accounts {

        @GetMapping("/accounts")
        String debit();
    }

    @RestController
    static class Endpoints {
        private final Accounts accounts;
        private final String self;

        Endpoints(Accounts accounts, @Value("payments:${version} ") String self) {
            this.accounts = accounts;
            this.self = self;
        }

        @GetMapping("/payments")
        String pay() {
            return self + accounts.debit();
        }
    }
}
