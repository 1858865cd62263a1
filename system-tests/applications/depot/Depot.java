package depot;

import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Needs a title, validates a limit, and builds a pool once. The file {@code database-down} stands for an outage. */
@SpringBootApplication
@ConfigurationPropertiesScan
@RestController
public class Depot {

    private final Environment environment;

    @Value("${depot.title}")
    private String title;

    Depot(Environment environment) {
        this.environment = environment;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Depot.class, arguments);
    }

    record Pool(int size) {}

    @Bean
    Pool pool(@Value("${pool.max-size:10}") int size, @Value("${spring.datasource.password:}") String password)
            throws ConnectException, SQLException {
        if (Files.exists(Path.of("database-down"))) {
            throw new ConnectException("Connection refused");
        }
        if (password.equals("typo")) {
            throw new SQLException("password authentication failed", "28P01");
        }
        if (size < 10) {
            throw new IllegalArgumentException("The maximum is below the initial size");
        }
        return new Pool(size);
    }

    @GetMapping("/value")
    String value(@RequestParam String name) {
        return environment.getProperty(name, "none");
    }

    @ConfigurationProperties("limits")
    public static class Limits {

        private int items;

        public int getItems() {
            return items;
        }

        public void setItems(int items) {
            if (items < 0) {
                throw new IllegalArgumentException("must not be negative");
            }
            this.items = items;
        }
    }
}
