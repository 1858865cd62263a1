package dev.roster.system.secretstore;

import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A real Vault that keeps its data in files. It starts unsealed, with version 2 of the KV engine at {@code secret}. */
public final class VaultServer extends LocalService {
    private final String rootToken;
    private final String unsealKey;

    /** What AppRole signs in with. */
    public record AppRole(String roleId, String secretId) {}

    public VaultServer(Path directory) throws IOException {
        super(directory);
        start("");
        try {
            JsonNode keys = JSON
                    .readTree(send("POST", "/v1/sys/init", "{\"secret_shares\":1,\"secret_threshold\":1}", Map.of()));
            rootToken = keys.path("root_token").asString();
            unsealKey = keys.path("keys").path(0).asString();
            unseal();
            post("sys/mounts/secret", Map.of("type", "kv-v2"));
            post("sys/auth/approle", Map.of("type", "approle"));
            await().atMost(PATIENCE).untilAsserted(() -> get("secret/config"));
            post("sys/audit/file", Map.of("type", "file", "options", Map.of("file_path", "stdout")));
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    private void start(String moreConfig) throws IOException {
        Path config = Files.writeString(directory.resolve("vault.hcl"), """
                disable_mlock = true
                disable_clustering = true
                api_addr = "%s"
                storage "file" { path = "%s" }
                listener "tcp" {
                  address = "127.0.0.1:%d"
                  tls_disable = true
                }
                """.formatted(uri(), directory.resolve("data"), port) + moreConfig);
        // One of its libraries would look for the desktop's key ring.
        launch("/v1/sys/seal-status", Map.of("DBUS_SESSION_BUS_ADDRESS", "unix:path=" + directory.resolve("absent")),
                Tools.requireFromConda("vault", "vault").toString(), "server", "-config=" + config);
    }

    /** Starts it again with the same port and data, and unseals it. */
    public void restart() throws IOException {
        kill();
        start("");
        unseal();
    }

    /** Restarts it with a second port that has TLS until the next restart, and returns that port. */
    int addTlsListener(Path certificate, Path key) throws IOException {
        int tlsPort = FreePorts.next();
        kill();
        start("""
                listener "tcp" {
                  address = "127.0.0.1:%d"
                  tls_cert_file = "%s"
                  tls_key_file = "%s"
                }
                """.formatted(tlsPort, certificate, key));
        unseal();
        return tlsPort;
    }

    public void seal() {
        post("sys/seal", Map.of());
    }

    public void unseal() {
        post("sys/unseal", Map.of("key", unsealKey));
    }

    public String rootToken() {
        return rootToken;
    }

    /** Writes a new version of a secret in the KV engine. */
    public void put(String path, Map<String, ?> fields) {
        post("secret/data/" + path, Map.of("data", fields));
    }

    /** Creates a policy that allows reading the paths, such as {@code secret/data/shop/*}, and returns its name. */
    public String readPolicy(String name, String... paths) {
        post("sys/policies/acl/" + name, Map.of("policy", Stream.of(paths)
                .map("path \"%s\" { capabilities = [\"read\"] }"::formatted).collect(Collectors.joining("\n"))));
        return name;
    }

    /** @param options those of {@code auth/token/create}, such as {@code ttl} */
    public String token(String policy, Map<String, ?> options) {
        Map<String, Object> body = new HashMap<>(options);
        body.put("policies", List.of(policy));
        return post("auth/token/create", body).at("/auth/client_token").asString();
    }

    /** Creates the Transit key {@code roster} and a policy of that name, as the manual does. */
    public String transitPolicy() {
        post("sys/mounts/transit", Map.of("type", "transit"));
        post("transit/keys/roster", Map.of());
        post("sys/policies/acl/roster", Map.of("policy", """
                path "transit/keys/roster"    { capabilities = ["read"] }
                path "transit/encrypt/roster" { capabilities = ["update"] }
                path "transit/decrypt/roster" { capabilities = ["update"] }
                """));
        return "roster";
    }

    public void revoke(String token) {
        post("auth/token/revoke", Map.of("token", token));
    }

    /** Creates a role named after its policy, with options such as {@code token_ttl}. */
    public AppRole appRole(String policy, Map<String, ?> options) {
        Map<String, Object> body = new HashMap<>(options);
        body.put("token_policies", List.of(policy));
        String path = "auth/approle/role/" + policy;
        post(path, body);
        return new AppRole(get(path + "/role-id").at("/data/role_id").asString(),
                post(path + "/secret-id", Map.of()).at("/data/secret_id").asString());
    }

    /** Counts the requests in the audit log with an operation, such as {@code read} or {@code update}. */
    public long requests(String operation, String pathPrefix) throws IOException {
        return log().stream().filter(line -> line.contains("\"type\":\"request\"")
                && line.contains("\"operation\":\"" + operation + "\"") && line.contains("\"path\":\"" + pathPrefix))
                .count();
    }

    public JsonNode get(String path) {
        return asRoot("GET", path, "");
    }

    public JsonNode post(String path, Map<String, ?> body) {
        return asRoot("POST", path, JSON.writeValueAsString(body));
    }

    public void delete(String path) {
        asRoot("DELETE", path, "");
    }

    private JsonNode asRoot(String method, String path, String body) {
        return JSON.readTree(send(method, "/v1/" + path, body, Map.of("X-Vault-Token", rootToken)));
    }
}
