package pricing;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Starts the classes of Prices.kt. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class Pricing {

    public static void main(String[] arguments) {
        SpringApplication.run(Pricing.class, arguments);
    }
}
