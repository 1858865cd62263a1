package dev.roster.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.cli.RosterCli;
import dev.roster.cli.command.Terminal;
import dev.roster.server.api.config.NamespaceTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the command line against a real server. Unlike a process of its own, it has a clock that jumps when it sleeps,
 * and only the variables that the test sets.
 */
abstract class CommandTest extends NamespaceTest {
    @TempDir
    Path folder;
    final Map<String, String> variables = new HashMap<>();
    byte[] input = {};
    boolean screen;
    /** What happens while a command waits, one step for each pause. */
    final Deque<Runnable> meanwhile = new ArrayDeque<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    @BeforeEach
    void connect() {
        variables.putAll(Map.of("ROSTER_CLI_URL", "http://127.0.0.1:" + port(), "ROSTER_CLI_TOKEN", adminToken(),
                "ROSTER_CLI_NAMESPACE", namespace, "ROSTER_CLI_HOME", folder.resolve("home").toString()));
    }

    final void become(User user) {
        variables.put("ROSTER_CLI_TOKEN", user.token());
    }

    /** Asserts the exit code, and returns both streams. In the line, {@code ./} is the test's folder. */
    final String roster(int code, String line) {
        out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal.Time time = new Terminal.Time() {
            private Instant now = Instant.now();

            @Override
            public Instant now() {
                return now;
            }

            @Override
            public void sleep(Duration duration) {
                now = now.plus(duration.multipliedBy(60));
                Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
            }
        };
        int ended = RosterCli
                .runner(new Terminal(new ByteArrayInputStream(input), new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8), variables, screen, time))
                .run(line.replace("./", folder + "/").split(" "));
        String said = (err.toString(UTF_8) + out.toString(UTF_8)).replace(folder + "/", "");
        assertThat(ended).as("%s%n%s", line, said).isEqualTo(code);
        return said;
    }

    final JsonNode json(int code, String line) {
        roster(code, line + " --output=json");
        return JsonMapper.shared().readTree(out.toByteArray());
    }

    final void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
    }

    final void register(String id) {
        admin().ok("PUT", "/services/orders/instances/" + id,
                "{'host': '127.0.0.1', 'port': 1, 'version': '1.0', 'ttl': 'PT5M'}");
    }
}
