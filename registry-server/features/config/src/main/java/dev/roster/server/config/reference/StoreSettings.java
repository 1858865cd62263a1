package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreAccess;
import dev.roster.api.secrets.StoreConnection;
import dev.roster.api.secrets.StoreConnection.Auth;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.format.ReferenceMarker;
import dev.roster.server.config.secret.SecretReference;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Validates the settings of a secret store, and fills in their defaults. */
final class StoreSettings {

    /** Limit (Configuration): Patterns of items and paths in the access rules of a secret store. */
    private static final int MAX_PATTERNS = 2000;

    private static final int MAX_TEXT = 32 * 1024;
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);

    private StoreSettings() {}

    static String name(String name) {
        return matching("store", name, ReferenceMarker.STORE_NAME,
                "vault or aws, optionally with a suffix, as in vault-db");
    }

    static StoreConnection connection(@Nullable StoreConnection given) {
        StoreConnection.Type type = given == null ? null : given.type();
        if (given == null || type == null) {
            throw new InvalidArgumentException("connection.type", null,
                    "vault_kv, vault_database or aws_secrets_manager");
        }
        boolean aws = type == StoreConnection.Type.AWS_SECRETS_MANAGER;
        Auth auth = given.auth();
        if (auth == null || aws != (auth == Auth.ACCESS_KEY || auth == Auth.AWS_ENVIRONMENT)) {
            throw new InvalidArgumentException("connection.auth", auth == null ? null : label(auth),
                    aws ? "access_key or aws_environment" : "token, approle or kubernetes");
        }
        String region = aws
                ? matching("connection.region", text(given.region()), "[a-z0-9-]{1,32}", "a region such as eu-west-1")
                : unused("region", given.region(), type);
        String address = text(given.address());
        boolean logsIn = auth == Auth.APPROLE || auth == Auth.KUBERNETES;
        return new StoreConnection(type,
                address == null && region != null
                        ? "https://secretsmanager." + region + ".amazonaws.com"
                                + (region.startsWith("cn-") ? ".cn" : "")
                        : address(address),
                bounded("connection.ca", given.ca()), auth,
                logsIn
                        ? path("authMount", given.authMount(), label(auth))
                        : unused("authMount", given.authMount(), auth),
                logsIn || auth == Auth.ACCESS_KEY
                        ? matching("connection.role", text(given.role()), "[!-~]{1,256}",
                                "AppRole's role id, the role for Kubernetes, or the id of the access key")
                        : unused("role", given.role(), auth),
                aws
                        ? unused("vaultNamespace", given.vaultNamespace(), type)
                        : path("vaultNamespace", given.vaultNamespace(), null),
                aws
                        ? unused("mount", given.mount(), type)
                        : path("mount", given.mount(), type == StoreConnection.Type.VAULT_KV ? "secret" : "database"),
                region, prefix(text(given.prefix()), region));
    }

    private static String address(@Nullable String address) {
        if (address == null || !address.matches("https?://[\\w.:\\[\\]-]{1,255}(/[\\w./-]{0,200})?")) {
            throw new InvalidArgumentException("connection.address",
                    address == null || address.contains("@") || address.contains("?") ? null : address,
                    "a URL such as https://vault.example.org:8200, without credentials or a query");
        }
        return address.replaceAll("/+$", "");
    }

    /**
     * In AWS, a leading slash is part of a name, and a secret of another account is named by its ARN.
     *
     * @param region null for Vault
     */
    private static @Nullable String prefix(@Nullable String prefix, @Nullable String region) {
        if (prefix == null) {
            return null;
        }
        String path = region == null
                ? prefix
                : prefix.replaceFirst("^(arn:aws[a-z-]{0,20}:secretsmanager:" + region + ":\\d{12}:secret:)?/?", "");
        if (prefix.endsWith(".") || !isNormal(path + "x")) {
            throw new InvalidArgumentException("connection.prefix", prefix,
                    "the beginning of a path, such as production/" + (region == null
                            ? ""
                            : ", or of an ARN, such as arn:aws:secretsmanager:" + region + ":111122223333:secret:"));
        }
        return prefix;
    }

    static List<StoreAccess> access(@Nullable List<StoreAccess> given) {
        List<StoreAccess> rules = given == null ? List.of() : given;
        int patterns = 0;
        for (int i = 0; i < rules.size(); i++) {
            Optional<StoreAccess> rule = Optional.ofNullable(rules.get(i));
            patterns += patterns("access[" + i + "].items", rule.map(StoreAccess::items).orElse(List.of()),
                    name -> name.matches("[A-Za-z0-9._-]{1,129}"), "orders or orders-*");
            patterns += patterns("access[" + i + "].paths", rule.map(StoreAccess::paths).orElse(List.of()),
                    StoreSettings::isNormal, "orders/db or orders/*");
        }
        if (patterns > MAX_PATTERNS) {
            throw new InvalidArgumentException("access", patterns + " patterns", "at most " + MAX_PATTERNS);
        }
        return List.copyOf(rules);
    }

    private static int patterns(String field, List<String> patterns, Predicate<String> valid, String examples) {
        String expected = "patterns such as " + examples + ", with * only at the end";
        if (patterns.isEmpty()) {
            throw new InvalidArgumentException(field, null, expected);
        }
        for (String pattern : patterns) {
            if (pattern == null || !valid.test(pattern.replaceFirst("\\*$", "x"))) {
                throw new InvalidArgumentException(field, pattern, expected);
            }
        }
        return patterns.size();
    }

    static Duration pollInterval(@Nullable Duration given) {
        if (given != null && (given.compareTo(Duration.ofSeconds(1)) < 0 || given.compareTo(Duration.ofDays(1)) > 0)) {
            throw new InvalidArgumentException("pollInterval", given, "PT1S to P1D");
        }
        return Objects.requireNonNullElse(given, DEFAULT_INTERVAL);
    }

    /** Returns a credential without the line break that its file had; null if there is none. */
    static @Nullable String credential(@Nullable String given) {
        String credential = bounded("credential", given);
        if (credential != null && !credential.matches("[!-~]+")) {
            throw new InvalidArgumentException("credential", null, "ASCII characters without spaces");
        }
        return credential;
    }

    static String label(@Nullable Enum<?> constant) {
        return String.valueOf(constant).toLowerCase(Locale.ROOT);
    }

    private static boolean isNormal(String path) {
        return SecretReference.normalize(path).equals(Optional.of(path));
    }

    private static @Nullable String path(String field, @Nullable String given, @Nullable String otherwise) {
        String path = text(given);
        return path == null
                ? otherwise
                : SecretReference.normalize(path)
                        .orElseThrow(() -> new InvalidArgumentException("connection." + field, path,
                                "a path of letters, digits and /_.- without a segment . or .."));
    }

    private static @Nullable String unused(String field, @Nullable String given, Enum<?> choice) {
        if (text(given) != null) {
            throw new InvalidArgumentException("connection." + field, given, "none with " + label(choice));
        }
        return null;
    }

    private static String matching(String field, @Nullable String value, String pattern, String expected) {
        if (value == null || !value.matches(pattern)) {
            throw new InvalidArgumentException(field, value, expected);
        }
        return value;
    }

    private static @Nullable String bounded(String field, @Nullable String given) {
        if (given != null && given.length() > MAX_TEXT) {
            throw new InvalidArgumentException(field, null, "at most " + MAX_TEXT + " characters");
        }
        return text(given);
    }

    private static @Nullable String text(@Nullable String given) {
        return given == null || given.isBlank() ? null : given.strip();
    }
}
