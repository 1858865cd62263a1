package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.roster.server.registry.CheckHeaders;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

/** The headers of an HTTP check reach the service, and no file. */
@TestPropertySource(properties = "roster.check.allowed-addresses=127.0.0.0/8")
class CheckHeadersTest extends CatalogServerTest {
    private static final Caller CALLER = caller("admin", "127.0.0.1");

    private final Queue<String> received = new ConcurrentLinkedQueue<>();
    private final String credential = "Bearer planted-" + name;

    @Autowired
    private Store store;
    @Autowired
    private CheckHeaders headers;
    private HttpServer service;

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
        try (Stream<Path> files = Files.walk(dataDirectory())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(credential)).as("%s", file).isFalse();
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
            api("POST", "namespaces/default/secret-keys/rotation", "");
            await().atMost(PATIENCE).until(() -> api("GET", "namespaces/default/secret-keys", "").path("rotation").has("finishedAt"));
            assertThat(instance().registration().checks()).doesNotContainAnyElementsOf(before);
            assertThat(each("health/checks/$", "/Status")).containsExactly("passing", "passing");
        }
        awaitCallWith(credential);
    }

    @Test
    void thoseOfAnEarlierReleaseAreEncrypted() {
        registerWith(credential);
        RegisteredInstance present = instance();
        Registration plain = present.registration().withChecks(present.registration().checks().stream()
                .map(check -> new Check(check.id(), headers.decrypt(NAMESPACE, (CheckMethod.Http) check.method()),
                        check.initial(), check.deregisterAfter()))
                .toList());

        var stored = AuditContext.outside(() -> new ServiceCatalog(store, InstantSource.system(), new Random())
                .register(CALLER, present.key(), plain));

        assertThat(stored.instance().registration()).isEqualTo(plain);
        await().atMost(PATIENCE).until(() -> !backup().contains(credential));
        awaitCallWith(credential);
    }

    private void registerWith(String authorization) {
        int port = service.getAddress().getPort();
        String check = "{'HTTP':'http://127.0.0.1:%d/','Interval':'1s','Header':{'Authorization':['%s']}}".formatted(port, authorization);
        register("'Name':'$','Address':'127.0.0.1','Port':%d,'Checks':[%s,%s]".formatted(port, check, check));
    }

    private void awaitCallWith(String authorization) {
        received.clear();
        await().atMost(PATIENCE).until(() -> received.contains(authorization)
                && each("health/checks/$", "/Status").equals(List.of("passing", "passing")));
    }

    private RegisteredInstance instance() {
        return Registrar.all(snapshot(CALLER)).filter(one -> one.key().service().name().value().equals(name)).findAny()
                .orElseThrow();
    }

    private String backup() {
        return send(asAdmin("/api/v1/cluster/backup")).body();
    }
}
