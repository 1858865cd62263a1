package dev.roster.system.starter;

import static org.awaitility.Awaitility.await;

import dev.roster.api.canary.CanaryPhase;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.Instance;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * Spring gRPC applications as real processes. {@code desk} takes HTTP requests and calls {@code rates} by gRPC, which has
 * no web stack. For the request "chain", that calls desk by gRPC, which calls {@code accounts} by HTTP.
 */
final class GrpcApplications implements AutoCloseable {
    static final ConditionFactory SOON = await().atMost(Application.PATIENCE).pollInterval(Duration.ofMillis(50))
            .ignoreExceptions();

    private static final String WEB = "tomcat|spring-web|webmvc|servlet|loadbalancer|reactor-core|actuator|spring-boot-health";

    private final RosterProcess roster;
    private final BootLine line;
    private final Path directory;
    private final List<String> commonArguments;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Application> applications = new ArrayList<>();
    private final Map<String, Path> tokens = new HashMap<>();

    GrpcApplications(RosterProcess roster, BootLine line, Path directory, String... commonArguments) {
        this.roster = roster;
        this.line = line;
        this.directory = directory;
        this.commonArguments = List.of(commonArguments);
    }

    /** Starts an instance whose gRPC port is the one of {@link Application#id()}. */
    Application rates(String version, String... arguments) throws IOException, InterruptedException {
        return startRates(create("rates", WEB), version, arguments);
    }

    Application startRates(Application rates, String version, String... arguments) throws IOException {
        return start(rates, version, rates.port(), List.of(arguments));
    }

    /** @param servlet whether it serves gRPC on its web port */
    Application desk(boolean servlet, String... arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--server.http2.enabled=" + servlet);
        all.add(line == BootLine.BOOT_3_5
                ? "--spring.grpc.client.channels.rates.address=roster:///rates"
                : "--spring.grpc.client.channel.rates.target=roster:///rates");
        return start(create("desk", servlet ? "jdbc" : "grpc-servlet"), "1", FreePorts.next(), all);
    }

    Application accounts(String version, String... arguments) throws IOException, InterruptedException {
        return start(create("accounts", "grpc"), version, 0, List.of(arguments));
    }

    private Application create(String name, String unwanted) throws IOException, InterruptedException {
        Path home = Files.createTempDirectory(directory, name);
        Application application = new Application(roster, "default", name, line, home, line.jars("grpc").stream()
                .filter(jar -> !jar.getFileName().toString().matches(".*(jdbc|" + unwanted + ").*")
                        || jar.getFileName().toString().startsWith("tomcat-embed-el"))
                .toList());
        applications.add(application);
        Path token = tokens.putIfAbsent(name, home.resolve("token"));
        if (token == null) {
            application.issueToken();
        } else {
            Files.copy(token, home.resolve("token"));
        }
        return application;
    }

    private Application start(Application application, String version, int grpcPort, List<String> arguments)
            throws IOException {
        return application.start(Stream.of(
                List.of("--version=" + version, "--roster.discovery.metadata.version=" + version,
                        "--spring.grpc.server." + (line == BootLine.BOOT_3_5 ? "host" : "address") + "=127.0.0.1",
                        "--spring.grpc.server.port=" + grpcPort, "--logging.level.io.grpc.internal=off"),
                commonArguments, arguments).flatMap(List::stream).toArray(String[]::new));
    }

    RosterClient client() {
        return roster.client();
    }

    Instance awaitRegistered(String service, Application application) {
        return SOON.until(() -> client().registry().get(service, application.id()), Objects::nonNull);
    }

    /** Lets desk call rates so many times, one after the other; {@code headers} alternates names and values. */
    CallChain.Responses quotes(Application desk, int calls, String request, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder builder = HttpRequest
                .newBuilder(URI.create("http://" + desk.id() + "/quotes?calls=" + calls + "&request=" + request))
                .timeout(Application.PATIENCE);
        if (headers.length > 0) {
            builder.headers(headers);
        }
        Map<String, Integer> counts = new TreeMap<>();
        http.send(builder.build(), HttpResponse.BodyHandlers.ofString()).body().lines()
                .forEach(response -> counts.merge(response, 1, Integer::sum));
        return new CallChain.Responses(counts);
    }

    /** Starts a canary of version 2 of rates, and sends calls until it is rolled back. */
    CanaryStatus awaitRollbackOfCanary(Application desk) {
        client().configs().create("roster.routing.rates",
                new PublishRequest(ConfigFormat.YAML, "canary: {version: '2', baseline: '1', steps: [25, 50]}", null));
        return SOON.until(() -> {
            quotes(desk, 100, "plain");
            return client().api().ask(ApiCall.get("/namespaces/default/services/rates/canary"), CanaryStatus.class);
        }, status -> status.phase() == CanaryPhase.ROLLED_BACK);
    }

    @Override
    public void close() {
        applications.forEach(Application::close);
        http.shutdownNow();
    }
}
