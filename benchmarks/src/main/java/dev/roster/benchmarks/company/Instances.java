package dev.roster.benchmarks.company;

import static dev.roster.benchmarks.company.Shape.PRODUCTION;

import dev.roster.benchmarks.company.Shape.Axis;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Acts as the starters of a company do: each has its application's token, registers, keeps a stream open, and reports. */
final class Instances implements AutoCloseable {
    /** A report counts for three minutes. */
    private static final Duration REPORT_INTERVAL = Duration.ofMinutes(2);

    private final Client admin;
    private final Shape shape;
    private final HttpClient streams = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, Client> accounts = new ConcurrentHashMap<>();
    private long reported;

    Instances(Client admin, Shape shape) {
        this.admin = admin;
        this.shape = shape;
    }

    void start() {
        for (String environment : shape.environments()) {
            Map<String, Long> versions = admin.versions(environment);
            Client.inParallel(numbers(Axis.APPLICATIONS), number -> start(environment, number, versions));
            // The server takes only a few forecasts at once.
            for (String name : shape.applications()) {
                admin.call("PUT", "/namespaces/" + environment + "/config-metadata/" + name + "/supplied/forecast",
                        Map.of("groups",
                                List.of(Map.of("state", "in_effect", "names", new Documents(shape).ownNames(name)))));
            }
        }
        reportEverywhere();
    }

    private List<Integer> numbers(Axis axis) {
        return IntStream.range(0, shape.size(axis)).boxed().toList();
    }

    private void start(String environment, int number, Map<String, Long> versions) {
        String name = Shape.application(number);
        String path = "/namespaces/" + environment;
        Client client = admin.withToken(admin.call("POST", path + "/applications/" + name + "/tokens",
                Map.of("description", name, "secrets", true)).get("secret").asString());
        accounts.put(environment + "/" + name, client);
        List<String> imports = shape.importsOf(number);
        for (int i : numbers(Axis.INSTANCES)) {
            String id = name + "-" + i;
            String instance = path + "/services/" + name + "/instances/" + id;
            client.call("PUT", instance, Map.of("host", "127.0.%d.%d".formatted(number % 20, 1 + i % 250), "port",
                    10_000 + number, "ttl", "PT1H", "zone", "zone" + i % 3, "version", i % 3 == 1 ? "2.0" : "1.0",
                    "metadata", Map.of("roster.log-levels", "enabled")));
            client.call("PUT", instance + "/report", Map.of("lookups", Map.of("services", called(number), "omitted", 0),
                    "imports", Map.of("client", id, "omitted", 0, "items",
                            imports.stream().map(item -> environment + "/" + item).toList())));
            watch(client, Map.of("configs", named(environment, imports), "services", named(environment, called(number)),
                    "subscriber", id, "client", Map.of("instance", id, "labels", Map.of("application", name))));
        }
        client.ifSupported("POST", path + "/config-starts/" + name, Map.of("profiles", List.of(), "build", "1",
                "outcome", "started", "versions", qualified(environment, imports, versions)));
    }

    private List<String> called(int number) {
        return new SplittableRandom(shape.seed() + number).ints(3, 0, shape.size(Axis.APPLICATIONS)).distinct()
                .filter(other -> other != number).mapToObj(Shape::application).toList();
    }

    private static List<Map<String, String>> named(String environment, List<String> names) {
        return names.stream().map(name -> Map.of("namespace", environment, "name", name)).toList();
    }

    private static Map<String, Long> qualified(String environment, List<String> items, Map<String, Long> versions) {
        return items.stream()
                .collect(Collectors.toMap(item -> environment + "/" + item, item -> versions.getOrDefault(item, 0L)));
    }

    private void watch(Client client, Map<String, Object> request) {
        HttpResponse<Flow.Publisher<List<ByteBuffer>>> stream = streams
                .sendAsync(client.request("POST", "/watch", request).build(), BodyHandlers.ofPublisher()).join();
        if (stream.statusCode() != 200) {
            throw new IllegalStateException("a stream got the status " + stream.statusCode());
        }
        stream.body().subscribe(HttpResponse.BodySubscribers.discarding());
    }

    /** Reports between operations, since reports in the background would be measured with them. */
    void reportIfDue() {
        if (System.nanoTime() - reported > REPORT_INTERVAL.toNanos()) {
            reportEverywhere();
        }
    }

    private void reportEverywhere() {
        reported = System.nanoTime();
        shape.environments().forEach(this::report);
    }

    /** Reports that every instance has applied the current versions. Those in production also serve and make requests. */
    void report(String environment) {
        Map<String, Long> versions = admin.versions(environment);
        String path = "/namespaces/" + environment;
        Client.inParallel(numbers(Axis.APPLICATIONS), number -> {
            String name = Shape.application(number);
            Client client = accounts.getOrDefault(environment + "/" + name, admin);
            List<Integer> latencies = List.of(0, 0, 120, 300, 20);
            for (int i : numbers(Axis.INSTANCES)) {
                String id = name + "-" + i;
                client.call("PUT", path + "/config-reports/" + id,
                        Map.of("application", name, "healthy", true, "service",
                                name, "instance", id, "items",
                                shape.importsOf(number).stream().map(item -> Map.of("name", item,
                                        "fetchedVersion", versions.getOrDefault(item, 0L), "appliedVersion",
                                        versions.getOrDefault(item, 0L))).toList()));
                if (environment.equals(PRODUCTION)) {
                    client.call("POST", path + "/services/" + name + "/request-reports", Map.of("instance", id,
                            "version", i % 3 == 1 ? "2.0" : "1.0", "period", "PT10S", "latencies", latencies, "items",
                            qualified(environment, shape.importsOf(number), versions)));
                }
            }
            if (environment.equals(PRODUCTION)) {
                client.call("POST", path + "/services/" + name + "/call-reports",
                        Map.of("calls", called(number).stream()
                                .map(service -> Map.of("service", service, "version", "1.0", "latencies", latencies))
                                .toList()));
            }
        });
    }

    @Override
    public void close() {
        streams.shutdownNow();
    }
}
