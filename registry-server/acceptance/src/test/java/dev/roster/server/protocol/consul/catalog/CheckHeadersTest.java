package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.boot.RosterServer;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** The headers of an HTTP check reach the service, and no file. */
class CheckHeadersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Caller ADMIN = new Caller("admin", Role.ADMIN, Caller.Means.NONE, "127.0.0.1", null);

    @AutoClose
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private static Path directory;
    /** A server of its own, because the shared one calls no check on loopback. */
    private static ConfigurableApplicationContext server;

    private final Queue<String> received = new ConcurrentLinkedQueue<>();
    private final String name = "orders-" + UUID.randomUUID();
    private final String credential = "Bearer planted-" + UUID.randomUUID();
    private HttpServer service;

    @BeforeAll
    static void start() {
        server = RosterServer.builder().run("--server.port=0", "--roster.data-dir=" + directory,
                "--roster.security.enabled=false", "--roster.protocol.enabled=consul",
                "--roster.protocol.consul.port=0",
                "--roster.check.allowed-addresses=127.0.0.1");
        await().atMost(PATIENCE).until(() -> api("GET", "/actuator/health/readiness").statusCode() == 200);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void startTheService() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            received.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        service.start();
    }

    @AfterEach
    void stopTheService() {
        service.stop(0);
    }

    @Test
    void areInNeitherABackupNorTheLog() throws IOException {
        registerWith(credential);
        awaitCallWith(credential);

        assertThat(backup()).contains(name).doesNotContain(credential);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(credential)).as("%s", file)
                        .isFalse();
            }
        }
    }

    @Test
    void theSameHeadersChangeNothingAndOthersReplaceThem() {
        registerWith(credential);
        awaitCallWith(credential);
        long revision = instance().revision();

        registerWith(credential);
        assertThat(instance().revision()).isEqualTo(revision);

        registerWith(credential + "-next");
        awaitCallWith(credential + "-next");
    }

    @Test
    void outliveTheDataKeyThatEncryptedThem() {
        registerWith(credential);
        awaitCallWith(credential);

        for (int rotation = 0; rotation < 2; rotation++) {
            List<Check> before = instance().registration().checks();
            api("POST", "/api/v1/namespaces/default/secret-keys/rotation");
            await().atMost(PATIENCE)
                    .until(() -> api("GET", "/api/v1/namespaces/default/secret-keys").body().contains("finishedAt"));
            assertThat(instance().registration().checks()).doesNotContainAnyElementsOf(before);
            assertThat(passes()).isTrue();
        }
        awaitCallWith(credential);
    }

    @Test
    void thoseOfAnEarlierReleaseAreEncrypted() {
        registerWith(credential);
        RegisteredInstance present = instance();
        Registration plain = present.registration().withChecks(present.registration().checks().stream()
                .map(check -> new Check(check.id(),
                        server.getBean(CheckHeaders.class).decrypt(NamespaceName.DEFAULT,
                                (CheckMethod.Http) check.method()),
                        check.initial(), check.deregisterAfter()))
                .toList());

        var stored = AuditContext
                .outside(() -> new ServiceCatalog(server.getBean(Store.class), InstantSource.system(), new Random())
                        .register(ADMIN, present.key(), plain));

        assertThat(stored.instance().registration()).isEqualTo(plain);
        await().atMost(PATIENCE).until(() -> !backup().contains(credential));
        awaitCallWith(credential);
    }

    private void registerWith(String authorization) {
        int port = service.getAddress().getPort();
        String check = "{'HTTP':'http://127.0.0.1:%d/','Interval':'1s','Header':{'Authorization':['%s']}}"
                .formatted(port, authorization);
        String body = "{'Name':'%s','Address':'127.0.0.1','Port':%d,'Checks':[%s,%s]}".formatted(name, port, check,
                check);
        int consul = server.getBean(Ports.class).url(Protocol.CONSUL).orElseThrow().getPort();
        assertThat(send(consul, "PUT", "/v1/agent/service/register", body.replace('\'', '"')).statusCode())
                .isEqualTo(200);
    }

    private void awaitCallWith(String authorization) {
        received.clear();
        await().atMost(PATIENCE).until(() -> received.contains(authorization)
                && passes());
    }

    private boolean passes() {
        return instance().checks().stream().allMatch(check -> check.status() == CheckStatus.PASSING);
    }

    private RegisteredInstance instance() {
        return server.getBean(ServiceCatalog.class)
                .getService(ADMIN, new ServiceKey(NamespaceName.DEFAULT, new ServiceName(name))).instances().getFirst();
    }

    private static String backup() {
        return api("GET", "/api/v1/cluster/backup").body();
    }

    private static HttpResponse<String> api(String method, String path) {
        return send(server.getEnvironment().getRequiredProperty("local.server.port", Integer.class), method, path, "");
    }

    private static HttpResponse<String> send(int port, String method, String path, String body) {
        return HTTP.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(PATIENCE)
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString()).join();
    }
}
