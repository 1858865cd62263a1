package dev.roster.system.starter;

import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Spring Cloud Gateway and three applications as real processes: edge, orders, payments, accounts. Each application
 * adds its name and version to the response, so {@code /orders} returns {@code orders:1 payments:1 accounts:1}.
 */
public final class CallChain implements AutoCloseable {
    private static final int CLIENTS = 4;

    private final RosterProcess roster;
    private final String namespace;
    private final BootLine line;
    private final Path directory;
    private final List<String> commonArguments;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Application> applications = new ArrayList<>();
    private final Map<String, Application> firstInstances = new HashMap<>();
    private final Map<String, Path> tokens = new HashMap<>();
    private String libraries = "cloud";

    /** How often each response was received; a failure appears as {@code status 500}. */
    record Responses(Map<String, Integer> counts) {

        int containing(String text) {
            return counts.entrySet().stream().filter(one -> one.getKey().contains(text)).mapToInt(Map.Entry::getValue)
                    .sum();
        }

        int failed() {
            return containing("status ");
        }
    }

    CallChain(RosterProcess roster, String namespace, BootLine line, Path directory, String... commonArguments) {
        this.roster = roster;
        this.namespace = namespace;
        this.line = line;
        this.directory = directory;
        this.commonArguments = List.of(commonArguments);
    }

    /** Adds Micrometer Tracing with OpenTelemetry to the applications that start from now on. */
    CallChain traced() {
        libraries = "traced";
        return this;
    }

    /** Starts version 1 of all four, and waits until a request passes through them. */
    CallChain start(String... edgeArguments) throws IOException, InterruptedException {
        for (String name : List.of("accounts", "payments", "orders")) {
            add(name, "1");
        }
        add("edge", "1", edgeArguments);
        await().atMost(Application.PATIENCE).until(() -> get("/orders"), "orders:1 payments:1 accounts:1"::equals);
        return this;
    }

    /** Starts one more instance. */
    Application add(String name, String version, String... arguments) throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(directory, name);
        Application application = new Application(roster, namespace, name, line, home, jars(line, libraries, name));
        applications.add(application);
        firstInstances.putIfAbsent(name, application);
        Path token = tokens.putIfAbsent(name, home.resolve("token"));
        if (token == null) {
            application.issueToken();
        } else {
            Files.copy(token, home.resolve("token"));
        }
        return application.start(Stream.of(
                List.of("--version=" + version, "--roster.discovery.metadata.version=" + version),
                commonArguments, List.of(arguments)).flatMap(List::stream).toArray(String[]::new));
    }

    public static List<Path> jars(BootLine line, String libraries, String name) {
        String unwanted = switch (name) {
            case "edge" -> ".*(tomcat(?!-embed-el)|webmvc|server-mvc|jdbc).*";
            case "portal" -> ".*(gateway-server-(webflux|\\d)|jdbc).*";
            default -> ".*(gateway|jdbc).*";
        };
        return line.jars(libraries).stream()
                .filter(jar -> !jar.getFileName().toString().matches(unwanted))
                .filter(jar -> name.matches("kiosk|link") || !jar.toString().contains("openfeature")).toList();
    }

    /** Returns the instance of an application that was started first. */
    Application first(String name) {
        return Objects.requireNonNull(firstInstances.get(name), name);
    }

    /** Sends a request to the gateway; {@code headers} alternates names and values. */
    String get(String path, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest
                .newBuilder(URI
                        .create("http://" + first(firstInstances.containsKey("edge") ? "edge" : "portal").id() + path))
                .timeout(Application.PATIENCE);
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() == 200 ? response.body() : "status " + response.statusCode();
    }

    /** Sends requests from several clients at once, as fast as they are served. */
    Responses load(int requests, String path, String... headers) throws InterruptedException, ExecutionException {
        AtomicInteger left = new AtomicInteger(requests);
        Map<String, Integer> counts = new ConcurrentSkipListMap<>();
        Callable<Boolean> client = () -> {
            while (left.getAndDecrement() > 0) {
                counts.merge(get(path, headers), 1, Integer::sum);
            }
            return true;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> result : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
                result.get();
            }
        }
        return new Responses(counts);
    }

    @Override
    public void close() {
        applications.forEach(Application::close);
        http.shutdownNow();
    }
}
