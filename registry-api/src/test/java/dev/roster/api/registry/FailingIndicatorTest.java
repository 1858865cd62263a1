package dev.roster.api.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailingIndicatorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Connection refused: db:5432                           | Connection refused: db:5432
            password authentication failed for user "app"         | password authentication failed for user "app"
            no route to redis://app:s3cr3t@cache:6379/0           | no route to redis://***@cache:6379/0
            amqp://app:p@ss/w0rd@broker is down                   | amqp://***@broker is down
            jdbc:oracle:thin:scott/tiger@db:1521                  | jdbc:oracle:thin:***@db:1521
            jdbc:postgresql://db/x?user=a&password=s3,cr&t failed | jdbc:postgresql://db/x?user=a&password=*** failed
            Server=db;Pwd={a b};Database=x                        | Server=db;Pwd=***;Database=x
            {"client_secret": "a b", "id": 1}                     | {"client_secret": ***, "id": 1}
            DB_PASSWORD = hunter2 is wrong                        | DB_PASSWORD = *** is wrong
            X-Api-Key: abc123 expired                             | X-Api-Key: *** expired
            Authorization: Bearer abc was sent                    | Authorization: *** was sent
            401 for Basic YWRtaW46YWRtaW4=                        | 401 for Basic ***
            rst_abc-DEF and eyJhbGciOiJIUzI1NiJ9.e30.c2ln         | *** and ***
            key -----BEGIN PRIVATE KEY----- MIIE vQ               | key -----BEGIN PRIVATE KEY-----***
            """)
    void masksCredentials(String message, String masked) {
        FailingIndicator once = new FailingIndicator("db", message).masked();

        assertThat(once.message()).isEqualTo(masked);
        assertThat(once.masked()).as("the server masks again").isEqualTo(once);
    }

    @Test
    void keepsOneBoundedLine() {
        assertThat(mask("a\r\n\tb\uD800")).isEqualTo("a b");
        assertThat(mask(" ")).isNull();
        assertThat(mask("word ".repeat(100_000))).hasSize(FailingIndicator.MAX_MESSAGE_CHARACTERS).endsWith("…");
        assertThat(mask("😀".repeat(300))).endsWith("😀…");
    }

    @Test
    void dropsACredentialThatTheLimitCutsInTwo() {
        assertThat(mask("token=" + "x".repeat(1975) + " redis://app:s3cr3t-and-more@cache")).isEqualTo("token=*** …");
    }

    private static String mask(String message) {
        return new FailingIndicator("db", message).masked().message();
    }
}
