package dev.roster.system.secretstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.roster.api.secrets.SecretStore;
import dev.roster.api.security.IssuedToken;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.system.operations.PlantedSecrets;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three members and a real Vault, whose replica lags or whose credentials expire. */
@Tag("long")
@Execution(ExecutionMode.SAME_THREAD)
class VaultFaultsIT {
    private static final List<String> NOTIFICATIONS = new CopyOnWriteArrayList<>();
    private static final AtomicInteger LAGGING_READS = new AtomicInteger();

    private static volatile boolean lagging;
    private static VaultServer vault;
    private static HttpServer stubs;
    private static RosterCluster cluster;
    private static Credentials reader;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        vault = new VaultServer(directory.resolve("vault"));
        vault.readPolicy("shop", "secret/data/*");
        stubs = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/v1/", VaultFaultsIT::standby);
        stubs.createContext("/receiver", exchange -> {
            try (exchange) {
                NOTIFICATIONS.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        stubs.start();
        String masterKey = new PlantedSecrets(directory).key("the master key", "roster-master-1.");
        cluster = RosterCluster.start(3, member -> member.startTimeout(Duration.ofMinutes(5))
                .property("roster.secrets.master-key", masterKey)
                .property("roster.notifications.receivers.test.url", stubAddress() + "/receiver"));
        reader = Credentials.token(cluster.client().as(() -> Credentials.user("admin", cluster.adminPassword())).api()
                .ask(ApiCall.post("/tokens").body(Map.of("description", "test", "role", "reader", "secrets", true))
                        .patient(Duration.ofMinutes(1)), IssuedToken.class)
                .secret());
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
        if (vault != null) {
            stubs.stop(0);
            vault.close();
        }
    }

    @BeforeEach
    void restartTheKilledMember() {
        cluster.members().stream().filter(member -> !member.isRunning()).forEach(RosterProcess::restart);
    }

    /** Standbys of the free Vault forward all reads, so this one lags by asking for the first version. */
    private static void standby(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (!path.startsWith("/v1/secret/")) {
                exchange.sendResponseHeaders(400, -1);
                return;
            }
            boolean behind = lagging;
            URLConnection active = URI.create(vault.uri() + path + (behind ? "?version=1" : "")).toURL()
                    .openConnection();
            active.setRequestProperty("X-Vault-Token", exchange.getRequestHeaders().getFirst("X-Vault-Token"));
            try (InputStream body = active.getInputStream()) {
                exchange.sendResponseHeaders(200, 0);
                body.transferTo(exchange.getResponseBody());
            }
            LAGGING_READS.addAndGet(behind ? 1 : 0);
        }
    }

    @Test
    void aLaggingStandbyDoesNotBringBackTheRevokedPassword() {
        vault.put("lag", Map.of("password", "revoked"));
        bind("lag", 0, Map.of("address", stubAddress(), "auth", "token"), vault.token("shop", Map.of()));
        publish(api(), "lag", "orders");
        vault.put("lag", Map.of("password", "rotated"));
        soon().until(() -> delivered("lag").contains("rotated"));

        lagging = true;
        awaitLaggingReads();
        assertThat(delivered("lag")).contains("rotated");

        cluster.awaitLeader().kill();
        awaitLaggingReads();
        assertThat(delivered("lag")).contains("rotated");
        // A client of all members would try the killed one too, and might report that failure.
        try (RosterClient client = cluster.clientOf(List.of(cluster.awaitLeader().address()))) {
            assertThat(catchThrowable(() -> publish(client.api(), "lag", "billing")))
                    .hasMessageContaining("older version");

            lagging = false;
            publish(client.api(), "lag", "billing");
        }
    }

    @Test
    void anExpiredSecretIdDoesNotLockItsRole() {
        VaultServer.AppRole role = vault.appRole("shop", Map.of());
        Map<String, String> connection = Map.of("address", vault.uri(), "auth", "approle", "role", role.roleId());
        vault.put("lock", Map.of("password", "first"));
        bind("lock", 0, connection, role.secretId());
        publish(api(), "lock", "orders");

        vault.post("auth/approle/role/shop/secret-id/destroy", Map.of("secret_id", role.secretId()));
        vault.post("sys/leases/revoke-prefix/auth/approle", Map.of("sync", true));
        publishUntilAllWaitOrTheRoleIsLocked(role);
        cluster.awaitLeader().kill();
        cluster.awaitLeader();
        publishUntilAllWaitOrTheRoleIsLocked(role);
        assertThat(isLocked(role)).as("the role is locked").isFalse();

        vault.put("lock", Map.of("password", "second"));
        bind("lock", 1, connection,
                vault.post("auth/approle/role/shop/secret-id", Map.of()).at("/data/secret_id").asString());
        soon().until(() -> delivered("lock").contains("second"));
    }

    @Test
    void aTokenThatWillExpireIsAnnounced() {
        vault.put("expiry", Map.of("password", "first"));
        bind("expiry", 0, Map.of("address", vault.uri(), "auth", "token"),
                vault.token("shop", Map.of("ttl", "1h", "explicit_max_ttl", "72h")));
        publish(api(), "expiry", "orders");

        soon().untilAsserted(
                () -> assertThat(NOTIFICATIONS).anyMatch(one -> one.contains("secret.credential_expiring")));
        assertThat(api().ask(ApiCall.get("/namespaces/expiry/secret-stores/vault"), SecretStore.class)
                .credentialExpiresAt())
                .isBetween(Instant.now().plus(Duration.ofHours(71)), Instant.now().plus(Duration.ofHours(73)));
    }

    /** A new reference makes the member that gets the request sign in. */
    private static void publishUntilAllWaitOrTheRoleIsLocked(VaultServer.AppRole role) {
        soon().until(() -> isLocked(role) || cluster.members().stream().filter(RosterProcess::isRunning).map(member -> {
            try (RosterClient client = cluster.clientOf(List.of(member.address()))) {
                return String.valueOf(catchThrowable(() -> publish(client.api(), "lock", "billing")));
            }
        }).toList().stream().allMatch(failure -> failure.contains("To avoid a lockout")));
    }

    private static boolean isLocked(VaultServer.AppRole role) {
        return vault.get("sys/locked-users").toString().contains(role.roleId());
    }

    /** A poll stores its result before the next one begins. */
    private static void awaitLaggingReads() {
        int before = LAGGING_READS.get();
        soon().until(() -> LAGGING_READS.get() >= before + 3);
    }

    private static void bind(String namespace, long number, Map<String, String> connection, String credential) {
        Map<String, String> typed = new HashMap<>(connection);
        typed.put("type", "vault_kv");
        api().tell(ApiCall.put("/namespaces/" + namespace + "/secret-stores/vault").replacing(number)
                .body(Map.of("connection", typed, "credential", credential, "pollInterval", "PT1S", "access",
                        List.of(Map.of("items", List.of("*"), "paths", List.of("*"))))));
    }

    /** Each namespace refers to the secret of its own name. */
    private static void publish(ApiOperations api, String namespace, String item) {
        api.tell(ApiCall.put("/namespaces/" + namespace + "/configs/" + item).replacing(0)
                .body(Map.of("format", "properties", "content", "password={vault}" + namespace + "#password")));
    }

    private static String delivered(String namespace) {
        return cluster.client().as(() -> reader).inNamespace(namespace).configs().get("orders").content();
    }

    private static ApiOperations api() {
        return cluster.client().api();
    }

    private static String stubAddress() {
        return "http://127.0.0.1:" + stubs.getAddress().getPort();
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(200));
    }
}
