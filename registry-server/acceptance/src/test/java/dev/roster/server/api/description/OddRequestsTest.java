package dev.roster.server.api.description;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.roster.server.ServerTest;
import dev.roster.server.fixture.RawConnection;
import dev.roster.server.fixture.RawConnection.Answer;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Sends every operation of the description whatever may come, and takes any answer but that the server has failed. What would stop
 * the server or change it for others is fenced: no member has a name that is sent, no body is a backup, hosts are never called, and
 * what takes no input is only asked with a parameter that it does not know. Credentials are always right, as too many wrong ones lock
 * out others.
 */
class OddRequestsTest extends ServerTest {
    private static final int CONNECTIONS = 16;
    private static final String CALLER = "odd-caller";
    private static final String PASSWORD = "correct horse battery";

    /** Examples that are of another thing than the one that this test may touch. */
    private static final Map<String, String> OWN = Map.of("namespace", "odd", "user", "odd-user", "member", "no member",
            "wait", "PT0S", "confirm", "replace-everything", "token", "odd");

    private static final List<String> WITHOUT_INPUT = List.of("POST /api/v1/secret-master-key/rotation",
            "POST /api/v1/cluster/leases/release", "GET /api/v1/cluster/backup", "GET /api/v1/audit/verification",
            "POST /api/v1/cluster/backups");

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    /** Returns the number of requests per operation. Each run has another seed. */
    int variations() {
        return 30;
    }

    @BeforeEach
    void prepare() {
        send(json(asAdmin("/api/v1/users/" + CALLER), "PUT",
                "{\"role\":\"admin\",\"password\":\"" + PASSWORD + "\"}"));
        log.start();
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(log);
    }

    /** With the caller goes what it was given: its tokens, and what was registered by them. */
    @AfterEach
    void cleanUp() {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).detachAppender(log);
        send(asAdmin("/api/v1/users/" + CALLER).method("DELETE", BodyPublishers.noBody()));
    }

    @Test
    void answersWhateverComesAndLogsNoStackTrace() throws Exception {
        long seed = new Random().nextLong();
        List<OddRequest> requests = requests(new Random(seed));
        Map<String, String> failures = new ConcurrentSkipListMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < CONNECTIONS; i++) {
                int first = i;
                running.add(threads.submit(() -> send(requests, first, failures)));
            }
            for (Future<?> each : running) {
                each.get();
            }
        }

        assertThat(failures.values()).as("seed %d", seed).isEmpty();
        assertThat(List.copyOf(log.list)).as("seed %d", seed)
                .filteredOn(event -> event.getThrowableProxy() != null && isOfRequest(event)).isEmpty();
    }

    private static boolean isOfRequest(ILoggingEvent event) {
        return event.getThreadName().startsWith("jetty") || event.getMDCPropertyMap().containsKey("requestId");
    }

    private void send(List<OddRequest> requests, int first, Map<String, String> failures) {
        try (RawConnection connection = new RawConnection(port(), PATIENCE)) {
            for (int i = first; i < requests.size(); i += CONNECTIONS) {
                OddRequest request = requests.get(i);
                try {
                    Answer answer = connection.send(request.bytes());
                    if (answer.status() >= 500) {
                        failures.putIfAbsent(request.operation() + answer.status(),
                                request + "\n=> " + answer.status() + " " + answer.body());
                    }
                } catch (IOException e) {
                    failures.putIfAbsent(request.operation(), request + "\n=> " + e);
                    connection.close();
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** In any order, so that some find what others have made. */
    private List<OddRequest> requests(Random random) {
        String credentials = "Basic " + Base64.getEncoder()
                .encodeToString((CALLER + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        Description description = Description.read();
        List<OddRequest> requests = new ArrayList<>();
        description.operations().keySet().forEach(operation -> {
            ExampleRequest example = fenced(ExampleRequest.of(description, operation));
            for (int i = 0; i < variations(); i++) {
                requests.add(fenced(OddRequest.of(example, credentials, random)));
            }
        });
        Collections.shuffle(requests, random);
        return requests;
    }

    private static ExampleRequest fenced(ExampleRequest example) {
        Map<String, String> variables = new LinkedHashMap<>(example.variables());
        variables.replaceAll((name, value) -> OWN.getOrDefault(name, value));
        Map<String, String> query = new LinkedHashMap<>(example.query());
        query.replaceAll((name, value) -> OWN.getOrDefault(name, value));
        return new ExampleRequest(example.operation(), variables, query, example.headers(), example.mediaType(),
                example.body());
    }

    private static OddRequest fenced(OddRequest request) {
        String text = new String(request.bytes(), StandardCharsets.ISO_8859_1);
        if (WITHOUT_INPUT.contains(request.operation())) {
            text = text.replaceFirst(" (\\S+) HTTP", " $1?unknown HTTP");
        } else if (request.operation().startsWith("POST /api/v1/cluster/members")) {
            // A name with a blank is none; in UTF-16 it cannot be seen.
            text = text.contains("\u0000")
                    ? text.replaceFirst(" (\\S+) HTTP", " $1?unknown HTTP")
                    : text.replaceFirst("(\"id\":\")[^\"]", "$1 ");
        }
        return new OddRequest(request.operation(), text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
