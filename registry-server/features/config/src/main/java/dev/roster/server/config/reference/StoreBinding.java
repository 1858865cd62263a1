package dev.roster.server.config.reference;

import dev.roster.api.secrets.StoreAccess;
import dev.roster.api.secrets.StoreConnection;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored settings of a secret store.
 *
 * @param sealed the encrypted credential, empty if there is none
 */
record StoreBinding(NamespaceName namespace, String name, long number, Instant changedAt, StoreConnection connection,
        List<StoreAccess> access, Duration pollInterval, String sealed) {

    static final KeyRange ALL = KeyRange.prefix(ReferenceReader.STORES);

    private static final int FORMAT = 1;

    static Optional<StoreBinding> find(ReadView view, NamespaceName namespace, String name) {
        return view.find(ReferenceReader.storeKey(namespace, name)).map(StoreBinding::read);
    }

    static List<StoreBinding> all(ReadView view, KeyRange range) {
        return view.read(range, Integer.MAX_VALUE).keys().stream().map(StoreBinding::read).toList();
    }

    Key key() {
        return ReferenceReader.storeKey(namespace, name);
    }

    Key refreshKey() {
        return Key.of("config/secret-store-refresh/" + namespace + '/' + name);
    }

    boolean allows(String item, SecretReference reference) {
        return pathsOf(item).stream().anyMatch(pattern -> matches(pattern, reference.path()));
    }

    /** Returns whether a reference names the same secret with both settings. */
    boolean readsAlike(StoreBinding other) {
        return Stream.<Function<StoreConnection, @Nullable Object>>of(StoreConnection::type, StoreConnection::address,
                StoreConnection::vaultNamespace, StoreConnection::mount, StoreConnection::region,
                StoreConnection::prefix)
                .allMatch(part -> Objects.equals(part.apply(connection), part.apply(other.connection)));
    }

    List<String> pathsOf(String item) {
        return access.stream().filter(rule -> rule.items().stream().anyMatch(pattern -> matches(pattern, item)))
                .flatMap(rule -> rule.paths().stream()).toList();
    }

    static boolean matches(String pattern, String name) {
        return pattern.endsWith("*") ? name.regionMatches(0, pattern, 0, pattern.length() - 1) : name.equals(pattern);
    }

    /** Not a valid item name, so the credential cannot be decrypted by pasting it into a document. */
    SecretPlace place() {
        return new SecretPlace(namespace, "(secret store " + name + ")");
    }

    String credential(SecretVault vault) {
        return sealed.isEmpty() ? "" : new String(vault.openBytes(place(), sealed), StandardCharsets.UTF_8);
    }

    StoreBinding withSealed(String next) {
        return new StoreBinding(namespace, name, number, changedAt, connection, access, pollInterval, next);
    }

    Value toValue() {
        ValueWriter writer = new ValueWriter(FORMAT).number(number).instant(changedAt)
                .choice(Objects.requireNonNull(connection.type())).optionalText(connection.address())
                .optionalText(connection.ca()).choice(Objects.requireNonNull(connection.auth()))
                .optionalText(connection.authMount()).optionalText(connection.role())
                .optionalText(connection.vaultNamespace()).optionalText(connection.mount())
                .optionalText(connection.region()).optionalText(connection.prefix()).count(access.size());
        access.forEach(rule -> writer.texts(rule.items()).texts(rule.paths()));
        return writer.duration(pollInterval).text(sealed).toValue();
    }

    static StoreBinding read(KeyValue stored) {
        String[] names = stored.key().utf8().substring(ReferenceReader.STORES.length()).split("/", 2);
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        StoreBinding binding = new StoreBinding(new NamespaceName(names[0]), names[1], reader.number("number"),
                reader.instant("changedAt"),
                new StoreConnection(reader.choice("type", StoreConnection.Type.class), reader.optionalText("address"),
                        reader.optionalText("ca"), reader.choice("auth", StoreConnection.Auth.class),
                        reader.optionalText("authMount"), reader.optionalText("role"),
                        reader.optionalText("vaultNamespace"), reader.optionalText("mount"),
                        reader.optionalText("region"), reader.optionalText("prefix")),
                access(reader), reader.duration("pollInterval"), reader.text("sealed"));
        reader.end();
        return binding;
    }

    private static List<StoreAccess> access(ValueReader reader) {
        List<StoreAccess> rules = new ArrayList<>();
        for (int left = reader.count("access"); left > 0; left--) {
            rules.add(new StoreAccess(reader.texts("items"), reader.texts("paths")));
        }
        return rules;
    }
}
