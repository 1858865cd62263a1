package greeter;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Greets with a text from its configuration, and with the user that its database sees. */
@SpringBootApplication
@EnableConfigurationProperties(Greeter.Greeting.class)
@RestController
public class Greeter {
    private final Greeting greeting;
    private final JdbcTemplate jdbc;

    /** Has a rule that only the application knows, so that no check can foresee it. */
    @ConfigurationProperties("greeting")
    public static class Greeting {
        private String text = "none";

        public String getText() {
            return text;
        }

        public void setText(String text) {
            if (text.endsWith("!")) {
                throw new IllegalArgumentException("must not shout");
            }
            this.text = text;
        }
    }

    Greeter(Greeting greeting, JdbcTemplate jdbc) {
        this.greeting = greeting;
        this.jdbc = jdbc;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Greeter.class, arguments);
    }

    @GetMapping("/")
    String greet() {
        return greeting.getText() + " " + jdbc.queryForObject("select current_user || '@' || current_database()", String.class);
    }
}
