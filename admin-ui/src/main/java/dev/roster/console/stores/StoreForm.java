package dev.roster.console.stores;

import dev.roster.api.secrets.SecretStore;
import dev.roster.api.secrets.SecretStoreRequest;
import dev.roster.api.secrets.StoreAccess;
import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.console.layout.Forms;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that bind a store. An empty credential keeps the stored one.
 *
 * @param number of the settings that the user has seen, 0 for a new store
 * @param access a rule on each line: item patterns, a colon, and path patterns
 */
record StoreForm(String name, Long number, StoreConnection.@Nullable Type type,
        @Nullable String address, @Nullable String ca,
        @Nullable Auth auth, @Nullable String authMount, @Nullable String role, @Nullable String vaultNamespace,
        @Nullable String mount, @Nullable String region, @Nullable String prefix, @Nullable String credential,
        String access, @Nullable Integer seconds) {

    StoreForm {
        name = Objects.requireNonNullElse(name, "").strip();
        number = Objects.requireNonNullElse(number, 0L);
        access = Objects.requireNonNullElse(access, "");
    }

    static StoreForm of(StoreConnection.Type type) {
        String name = switch (type) {
            case VAULT_KV -> "vault";
            case VAULT_DATABASE -> "vault-db";
            case AWS_SECRETS_MANAGER -> "aws";
        };
        return new StoreForm(name, 0L, type, null, null, null, null, null, null, null, null, null, null, "", null);
    }

    static StoreForm of(SecretStore store) {
        StoreConnection to = store.connection();
        String rules = store.access().stream()
                .map(rule -> String.join(", ", rule.items()) + ": " + String.join(", ", rule.paths()))
                .collect(Collectors.joining("\n"));
        return new StoreForm(store.name(), store.number(), to.type(), to.address(), to.ca(), to.auth(), to.authMount(),
                to.role(), to.vaultNamespace(), to.mount(), to.region(), to.prefix(), null, rules,
                (int) store.pollInterval().toSeconds());
    }

    public boolean isAws() {
        return type == StoreConnection.Type.AWS_SECRETS_MANAGER;
    }

    public List<Auth> auths() {
        return isAws()
                ? List.of(Auth.ACCESS_KEY, Auth.AWS_ENVIRONMENT)
                : List.of(Auth.TOKEN, Auth.APPROLE, Auth.KUBERNETES);
    }

    /** Leaves out the fields that the chosen sign-in hides. */
    private StoreConnection connection(@Nullable StoreConnection stored) {
        boolean mounted = auth == Auth.APPROLE || auth == Auth.KUBERNETES;
        // The mount of one auth method, which the server has filled in, is never that of another.
        boolean leftOver = stored != null && stored.auth() != auth && Objects.equals(stored.authMount(), authMount);
        // Likewise the endpoint of one region.
        boolean moved = stored != null && !Objects.equals(stored.region(), Forms.textOrNull(region))
                && String.valueOf(address).startsWith("https://secretsmanager." + stored.region() + ".");
        // A browser changes line ends, which must not count as another certificate.
        boolean sameCa = stored != null && lines(stored.ca()).equals(lines(ca));
        return new StoreConnection(type, moved ? null : Forms.textOrNull(address),
                stored != null && sameCa ? stored.ca() : Forms.textOrNull(String.join("\n", lines(ca))), auth,
                mounted && !leftOver ? Forms.textOrNull(authMount) : null,
                mounted || auth == Auth.ACCESS_KEY ? Forms.textOrNull(role) : null, Forms.textOrNull(vaultNamespace),
                Forms.textOrNull(mount), Forms.textOrNull(region), Forms.textOrNull(prefix));
    }

    SecretStoreRequest request(@Nullable StoreConnection stored) {
        List<StoreAccess> rules = lines(access).stream().map(line -> line.split(":", 2))
                .map(sides -> new StoreAccess(patterns(sides[0]), patterns(sides.length > 1 ? sides[1] : "")))
                .toList();
        return new SecretStoreRequest(connection(stored),
                auth != null && auth.usesServerIdentity() ? null : Forms.textOrNull(credential), rules,
                seconds == null ? null : Duration.ofSeconds(seconds));
    }

    private static List<String> lines(@Nullable String text) {
        return Objects.requireNonNullElse(text, "").lines().filter(line -> !line.isBlank()).toList();
    }

    private static List<String> patterns(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).filter(one -> !one.isEmpty()).toList();
    }

    /** Leaves out the credential. */
    @Override
    public String toString() {
        return "StoreForm[name=" + name + "]";
    }
}
