package dev.roster.system.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Vault keeps its secrets and its lock in Roster, as a user who may write only Vault's prefix. */
@Tag("long")
@Timeout(1200)
class VaultIT {
    private static final int MANY_KEYS = 101_000;

    private final String password = UUID.randomUUID().toString();
    private final int port = FreePorts.next();
    private String token = "";

    @AutoClose
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void keepsSecretsThroughAKilledLeaderAndARestartOfAllAndListsALargeMount() throws IOException {
        Path program = Tools.requireFromConda("vault", "vault");
        try (ProgramCluster roster = new ProgramCluster("etcd", _ -> {})) {
            addUser(roster);
            Process server = start(program, roster);
            try {
                initialize();
                writeAndReadUpTo(1);
                roster.killLeader();
                writeAndReadUpTo(2);
                roster.restartAll();
                writeAndReadUpTo(3);

                fillMount(roster);

                assertThat(vault("LIST", "secret/many", Map.of()).requiredAt("/data/keys").size()).isEqualTo(MANY_KEYS);
                assertThat(vault("GET", "sys/leader", Map.of()).required("is_self").asBoolean()).isTrue();
            } finally {
                Processes.kill(server);
            }
        }
    }

    private void addUser(ProgramCluster roster) {
        etcd(roster, "auth/user/add", Map.of("name", "vault", "password", password));
        etcd(roster, "auth/role/add", Map.of("name", "vault"));
        etcd(roster, "auth/role/grant", Map.of("name", "vault", "perm",
                Map.of("permType", "READWRITE", "key", base64("/vault/"), "range_end", base64("/vault0"))));
        etcd(roster, "auth/user/grant", Map.of("user", "vault", "role", "vault"));
        // Vault signs in again before its first keep-alive, and gives its lock up after 5 s without one. On a busy
        // machine, a new member takes longer for its first check of a password.
        roster.addresses().forEach(address -> send("POST", address + "/v3/auth/authenticate", "",
                Map.of("name", "vault", "password", password)));
    }

    /** Without its cache, every read reaches Roster. */
    private Process start(Path program, ProgramCluster roster) throws IOException {
        Path config = Files.writeString(folder.resolve("vault.hcl"), """
                storage "etcd" {
                  address = "http://%1$s"
                  username = "vault"
                  password = "%2$s"
                  ha_enabled = "true"
                  request_timeout = "30s"
                }
                listener "tcp" {
                  address = "127.0.0.1:%3$d"
                  cluster_address = "127.0.0.1:%4$d"
                  tls_disable = true
                }
                api_addr = "http://127.0.0.1:%3$d"
                cluster_addr = "https://127.0.0.1:%4$d"
                disable_cache = true
                disable_mlock = true
                """.formatted(String.join(",http://", roster.addresses()), password, port, FreePorts.next()));
        ProcessBuilder builder = new ProcessBuilder(program.toString(), "server", "-config=" + config)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("vault.log").toFile());
        builder.environment().clear();
        // One of its libraries would look for the desktop's key ring.
        builder.environment().putAll(
                Map.of("HOME", folder.toString(), "DBUS_SESSION_BUS_ADDRESS", "unix:path=" + folder.resolve("absent")));
        return builder.start();
    }

    private void initialize() {
        eventually("Vault listens", () -> vault("GET", "sys/init", Map.of()));
        JsonNode keys = vault("PUT", "sys/init", Map.of("secret_shares", 1, "secret_threshold", 1));
        token = keys.required("root_token").asString();
        vault("PUT", "sys/unseal", Map.of("key", keys.requiredAt("/keys/0").asString()));
        eventually("Vault is active", () -> vault("GET", "sys/health", Map.of()));
        vault("POST", "sys/mounts/secret", Map.of("type", "kv"));
    }

    private void writeAndReadUpTo(int last) {
        eventually("Vault has " + last + " secrets", () -> {
            vault("PUT", "secret/" + last, Map.of("number", last));
            for (int i = 1; i <= last; i++) {
                assertThat(vault("GET", "secret/" + i, Map.of()).requiredAt("/data/number").asInt()).isEqualTo(i);
            }
        });
    }

    /** Puts the keys directly, which is far quicker than through Vault. A list reads only their names. */
    private void fillMount(ProgramCluster roster) {
        String prefix = "/vault/logical/"
                + vault("GET", "sys/mounts/secret", Map.of()).requiredAt("/data/uuid").asString() + "/many/";
        IntStream.range(0, MANY_KEYS).mapToObj(i -> Map.of("request_put", Map.of("key", base64(prefix + i))))
                .gather(Gatherers.windowFixed(128))
                .forEach(puts -> etcd(roster, "kv/txn", Map.of("success", puts)));
    }

    private void eventually(String what, ThrowingRunnable assertion) {
        Awaitility.await(what + "; its log is in " + folder).atMost(ProgramCluster.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1)).ignoreExceptions().untilAsserted(assertion);
    }

    private JsonNode vault(String method, String path, Map<String, ?> body) {
        return send(method, "127.0.0.1:" + port + "/v1/" + path, token, body);
    }

    private void etcd(ProgramCluster roster, String path, Map<String, ?> body) {
        send("POST", roster.addresses().getFirst() + "/v3/" + path, roster.cluster().token(), body);
    }

    private JsonNode send(String method, String url, String bearer, Map<String, ?> body) {
        HttpResponse<String> response = http.sendAsync(
                HttpRequest.newBuilder(URI.create("http://" + url)).timeout(Duration.ofSeconds(90))
                        .header("Authorization", "Bearer " + bearer)
                        .method(method,
                                HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body)))
                        .build(),
                HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as("%s %s: %s", method, url, response.body()).isBetween(200, 299);
        return JsonMapper.shared().readTree(response.body());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
