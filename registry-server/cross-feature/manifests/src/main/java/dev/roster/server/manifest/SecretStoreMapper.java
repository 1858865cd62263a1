package dev.roster.server.manifest;

import dev.roster.api.secrets.SecretStore;
import dev.roster.api.secrets.SecretStoreRequest;
import dev.roster.api.secrets.StoreAccess;
import dev.roster.api.secrets.StoreConnection;
import dev.roster.server.config.ConfigException.SecretStoreException;
import dev.roster.server.config.reference.SecretStores;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Secret stores. As for Git sources, manifests only name their credentials. */
record SecretStoreMapper(SecretStores stores) implements SectionMapper {
    private static final String CREDENTIAL = "credentialFrom";

    @Override
    public Optional<Object> find(Caller caller, ObjectId id) {
        return stores.find(caller, id.namespace(), id.name())
                .map(one -> form(id, new SecretStoreRequest(one.connection(), null, one.access(), one.pollInterval())));
    }

    @Override
    public Desired read(Caller caller, ObjectId id, YamlValue value, Context context) {
        value.allowOnly("connection", CREDENTIAL, "access", "pollInterval");
        Optional<SecretStore> stored = stores.find(caller, id.namespace(), id.name());
        boolean named = value.find(CREDENTIAL).isPresent();
        SecretStoreRequest request = SecretStores.withDefaults(new SecretStoreRequest(
                value.find("connection").map(SecretStoreMapper::connection).orElse(null),
                named ? SecretName.resolve(value, CREDENTIAL, stored.isPresent(), context) : null,
                value.get("access", rules -> rules.items().stream().map(SecretStoreMapper::rule).toList(), List.of()),
                value.find("pollInterval").map(YamlValue::duration).orElse(null)));
        if (named != needsCredential(request)) {
            throw value.mistake(named
                    ? CREDENTIAL + " is not used with the server's own identity; remove it"
                    : id + " needs " + CREDENTIAL + ", the name of a file in the folder given with --secrets");
        }
        Object form = form(id, request);
        boolean same = find(caller, id).equals(Optional.of(form));
        try {
            boolean newCredential = (!same || request.credential() != null)
                    && stores.check(caller, id.namespace(), id.name(), request);
            return new Desired(form, newCredential,
                    () -> stores.set(caller, id.namespace(), id.name(), stored.map(SecretStore::number).orElse(0L),
                            request));
        } catch (SecretStoreException | SecretException e) {
            throw value.mistake(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<String> obstacleToDeleting(Caller caller, ObjectId id) {
        try {
            stores.checkRemoval(caller, id.namespace(), id.name());
            return Optional.empty();
        } catch (ForbiddenException e) {
            return Optional.of("access denied: only a global admin may delete " + id);
        } catch (SecretStoreException e) {
            return Optional.of("namespace " + id.ns() + ": " + e.getMessage());
        }
    }

    @Override
    public void delete(Caller caller, ObjectId id) {
        stores.remove(caller, id.namespace(), id.name());
    }

    private static StoreConnection connection(YamlValue value) {
        value.allowOnly("type", "address", "ca", "auth", "authMount", "role", "vaultNamespace", "mount", "region",
                "prefix");
        return new StoreConnection(value.find("type").map(one -> one.choice(StoreConnection.Type.class)).orElse(null),
                text(value, "address"), text(value, "ca"),
                value.find("auth").map(one -> one.choice(StoreConnection.Auth.class)).orElse(null),
                text(value, "authMount"), text(value, "role"), text(value, "vaultNamespace"), text(value, "mount"),
                text(value, "region"), text(value, "prefix"));
    }

    private static @Nullable String text(YamlValue value, String field) {
        return value.find(field).map(YamlValue::text).orElse(null);
    }

    private static StoreAccess rule(YamlValue value) {
        value.allowOnly("items", "paths");
        return new StoreAccess(value.get("items", YamlValue::texts, List.of()),
                value.get("paths", YamlValue::texts, List.of()));
    }

    private static boolean needsCredential(SecretStoreRequest settings) {
        return !Objects.requireNonNull(Objects.requireNonNull(settings.connection()).auth()).usesServerIdentity();
    }

    private static Object form(ObjectId id, SecretStoreRequest settings) {
        StoreConnection to = Objects.requireNonNull(settings.connection());
        // Only AWS has a region, and with it a default address.
        boolean regional = to.region() != null;
        SecretStoreRequest defaults = SecretStores.withDefaults(new SecretStoreRequest(new StoreConnection(to.type(),
                regional ? null : to.address(), null, to.auth(), null, to.role(), null, null, to.region(), null), null,
                null, null));
        StoreConnection usual = Objects.requireNonNull(defaults.connection());
        Object connection = new ExportedForm().with("type", to.type(), null)
                .with("address", to.address(), regional ? usual.address() : null).with("ca", to.ca(), null)
                .with("auth", to.auth(), null).with("authMount", to.authMount(), usual.authMount())
                .with("role", to.role(), null).with("vaultNamespace", to.vaultNamespace(), null)
                .with("mount", to.mount(), usual.mount()).with("region", to.region(), null)
                .with("prefix", to.prefix(), null).build();
        List<Object> rules = Objects.requireNonNull(settings.access()).stream()
                .map(rule -> new ExportedForm().with("items", rule.items(), null).with("paths", rule.paths(), null)
                        .build())
                .toList();
        return new ExportedForm().with("connection", connection, null)
                .with(CREDENTIAL, needsCredential(settings) ? new SecretName(id.ns() + '.' + id.name()) : null, null)
                .with("access", rules, List.of()).with("pollInterval", settings.pollInterval(), defaults.pollInterval())
                .build();
    }
}
