package dev.roster.server.secretstore;

import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Type;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.server.config.reference.StoreClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads version 2 of Vault's key-value engine, or the static roles of its database engine. */
final class VaultSecrets implements StoreClient {
    private final VaultSession session;
    private final StoreConnection connection;
    private final VaultExpiry expiry;

    VaultSecrets(VaultSession session, StoreConnection connection, VaultExpiry expiry) {
        this.session = session;
        this.connection = connection;
        this.expiry = expiry;
    }

    @Override
    public Secret read(String path) {
        return connection.type() == StoreConnection.Type.VAULT_DATABASE ? staticRole(path) : keyValue(path);
    }

    private Secret keyValue(String path) {
        JsonNode secret = session.call(connection.mount() + "/data/" + path, null);
        JsonNode fields = secret.path("data");
        if (!fields.isObject()) {
            throw session.http().failure(Cause.INVALID,
                    "responded without a secret; check that " + connection.mount() + " is a KV engine of version 2");
        }
        return new Secret(StoreHttp.fields(fields), null,
                StoreHttp.time(secret.path("metadata").path("created_time")).orElse(null));
    }

    /** Leaves out the other fields: {@code ttl} would look like a rotation at every poll. */
    private Secret staticRole(String role) {
        JsonNode data = session.call(connection.mount() + "/static-creds/" + role, null);
        int ttl = data.path("ttl").asInt(-1);
        return new Secret(Map.of("username", session.http().text(data, "username"), "password",
                session.http().text(data, "password")), ttl < 0 ? null : Duration.ofSeconds(ttl),
                StoreHttp.time(data.path("last_vault_rotation")).orElse(null));
    }

    @Override
    public void keepSignedIn() {
        session.keepSignedIn();
    }

    @Override
    public Optional<Instant> credentialExpiry() {
        return expiry.get();
    }

    @Override
    public void close() {
        session.http().close();
    }
}
