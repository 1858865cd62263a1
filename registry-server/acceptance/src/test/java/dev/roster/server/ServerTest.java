package dev.roster.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import dev.roster.api.Problem;
import dev.roster.server.backup.KeyKinds;
import dev.roster.server.boot.RosterServer;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.UseMainMethod;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.json.JsonMapper;

/**
 * A test against one real server that all such tests share: they extend this class without properties or beans of their
 * own, so that Spring starts it once. Requests go through a real connection. Tests use names of their own for whatever they
 * make, and don't expect to be alone.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, useMainMethod = UseMainMethod.ALWAYS)
// Named above, the class would count once for each level of inheritance, and each level would start a server of its own.
@ContextConfiguration(classes = RosterServer.class)
public abstract class ServerTest {

    /** Longest that a request may take: far beyond what a busy machine needs. */
    protected static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The folder of {@code roster.deployment.job-tokens}. */
    protected static final Path JOB_TOKENS = makeDirectory();

    private static final Path DATA = makeDirectory();
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static volatile @Nullable String adminToken;

    @LocalServerPort
    private int port;

    @Autowired
    private JsonMapper json;

    @Autowired
    private Ports ports;

    @Autowired
    private Store sharedStore;

    private Revision before;
    private @Nullable String adminPassword;

    @DynamicPropertySource
    static void useOwnDirectoryAndPorts(DynamicPropertyRegistry registry) {
        registry.add("roster.data-dir", DATA::toString);
        registry.add("roster.deployment.job-tokens", JOB_TOKENS::toString);
        // Only repositories that tests serve themselves: no example and no odd request makes the server call another host.
        registry.add("roster.git.allowed-urls", () -> "http://127.0.0.1:,ssh://git@127.0.0.1:");
        registry.add("roster.git.allowed-addresses", () -> "127.0.0.1");
        registry.add("roster.protocol.enabled", () -> "etcd,eureka,config,consul,dns,nacos,zookeeper,apollo");
        registry.add("roster.protocol.apollo.environment", () -> "PRO");
        for (Protocol protocol : Protocol.values()) {
            registry.add("roster.protocol." + protocol.label() + ".port", () -> 0);
        }
    }

    /**
     * Takes out the queues that {@code main} has put in front of the log, for the whole JVM. A test that reads the output would
     * race with them, and one that expects a secret to be absent would prove nothing.
     */
    @BeforeEach
    void logSynchronously() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.iteratorForAppenders().forEachRemaining(appender -> {
            if (appender instanceof AsyncAppender queue) {
                queue.iteratorForAppenders().forEachRemaining(root::addAppender);
                root.detachAppender(queue);
            }
        });
    }

    @BeforeEach
    void waitForTheFirstAdmin() {
        Path file = DATA.resolve("admin-password");
        Awaitility.await("the first admin is made on a thread of its own").atMost(PATIENCE).pollDelay(Duration.ZERO)
                .until(() -> Files.exists(file) && send(get("/actuator/health/readiness")).statusCode() == 200);
        try {
            adminPassword = Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void rememberTheRevision() {
        before = sharedStore.view().revision();
    }

    @AfterEach
    void wroteOnlyDeclaredKindsOfKeys() {
        Set<Key> written = new HashSet<>();
        try {
            sharedStore.view().changes(KeyRange.ALL, before, (_, events) -> {
                events.forEach(event -> written.add(event.key()));
                return true;
            });
        } catch (RevisionCompactedException e) {
            sharedStore.view().scan(KeyRange.ALL, stored -> {
                written.add(stored.key());
                return true;
            });
        }
        assertThat(written).as("KeyKinds must say what a restore does with each key")
                .allMatch(key -> KeyKinds.of(key).isPresent());
    }

    /** Returns the port of the server. */
    protected final int port() {
        return port;
    }

    /** Returns the port for clients of a protocol. */
    protected final int port(Protocol protocol) {
        return ports.url(protocol).orElseThrow().getPort();
    }

    /** Returns the port for clients of etcd. */
    protected final int etcdPort() {
        return port(Protocol.ETCD);
    }

    /** Returns a token of the first admin that all tests share, so none revokes it. */
    protected final String adminToken() {
        String token = adminToken;
        if (token == null) {
            token = json.readTree(send(json(asAdmin("/api/v1/tokens"), "POST", """
                    {"description": "shared by tests", "role": "admin"}""")).body()).required("secret")
                    .asString();
            adminToken = token;
        }
        return token;
    }

    /** Returns the directory of the server. */
    protected static Path dataDirectory() {
        return DATA;
    }

    /** Returns a request without credentials, to be completed; {@code GET} unless changed. */
    protected final HttpRequest.Builder get(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(PATIENCE);
    }

    /** Returns a request of the admin, to be completed; {@code GET} unless changed. */
    protected final HttpRequest.Builder asAdmin(String path) {
        return as(get(path), "admin", adminPassword());
    }

    /** Returns the password of the first admin. */
    protected final String adminPassword() {
        return java.util.Objects.requireNonNull(adminPassword);
    }

    /** Adds name and password to a request. */
    protected static HttpRequest.Builder as(HttpRequest.Builder request, String user, String password) {
        byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(pair));
    }

    /** Adds a token to a request. */
    protected static HttpRequest.Builder withToken(HttpRequest.Builder request, String secret) {
        return request.header("Authorization", "Bearer " + secret);
    }

    /** Adds a method and a body of JSON to a request. */
    protected static HttpRequest.Builder json(HttpRequest.Builder request, String method, String body) {
        return request.header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body));
    }

    /** Sends a request. */
    protected static HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return CLIENT.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Reads the body of an answer. */
    protected final <T> T read(HttpResponse<String> response, Class<T> type) {
        return json.readValue(response.body(), type);
    }

    /** Reads the body of an answer that must be a problem document, whatever its status. */
    protected final Problem problem(HttpResponse<String> response) {
        String type = response.headers().firstValue("Content-Type").orElse("none");
        if (!type.equals("application/problem+json")) {
            throw new AssertionError(response.statusCode() + " " + type + ": " + response.body());
        }
        return read(response, Problem.class);
    }

    private static Path makeDirectory() {
        try {
            return Files.createTempDirectory("roster-server-test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
