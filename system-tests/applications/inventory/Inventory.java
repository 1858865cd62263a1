package inventory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the sample orders from a database. A box size of 0 or a wrong table fails every request, while its health stays up. */
@SpringBootApplication
@RestController
public class Inventory {
    private final Environment environment;
    private final JdbcTemplate jdbc;

    record Stock(String item, int available, int servedBy) {}

    Inventory(Environment environment, JdbcTemplate jdbc) {
        this.environment = environment;
        this.jdbc = jdbc;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Inventory.class, arguments);
    }

    @GetMapping("/stock/{item}")
    Stock stock(@PathVariable String item) {
        String table = environment.getProperty("inventory.table", "stock");
        int pieces = jdbc.queryForObject("select pieces from " + table + " where item = ?", Integer.class, item);
        return new Stock(item, pieces / number("inventory.box-size"), number("server.port"));
    }

    private int number(String property) {
        return environment.getRequiredProperty(property, Integer.class);
    }
}
