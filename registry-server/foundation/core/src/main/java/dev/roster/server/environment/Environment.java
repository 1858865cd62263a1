package dev.roster.server.environment;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record of a namespace.
 *
 * @param order its place on the way of a change; lower comes first
 * @param expiresAt when it is deleted without a confirmation, null for never
 * @param copiesMayTake what its admins allow every copy to bring along
 * @param createdBy null if it is older than its record
 * @param deleted null while it is in use
 */
public record Environment(NamespaceName name, int order, boolean production, @Nullable Instant expiresAt,
        Set<Extra> copiesMayTake, Instant createdAt, @Nullable String createdBy, @Nullable Deleted deleted) {

    private static final String PREFIX = "environments/";
    public static final KeyRange ALL = KeyRange.prefix(PREFIX);
    private static final int FORMAT = 1;

    /** What a copy brings only if an admin of its source allows it. */
    public enum Extra {
        SECRETS, SECRET_STORES, GIT, GRANTS
    }

    /**
     * The deletion of an environment. Its keys stay in place while it is restorable, and no caller has a right on them.
     *
     * @param restorableUntil null once its data is removed
     * @param reservedUntil the record stays at least until then, and keeps a write from creating the environment again
     */
    public record Deleted(Instant at, String by, @Nullable Instant restorableUntil, Instant reservedUntil) {}

    public Environment {
        copiesMayTake = Set.copyOf(copiesMayTake);
    }

    /** Returns the record of a namespace for which no user has chosen settings. */
    public static Environment suggested(NamespaceName name, Instant now, @Nullable String createdBy) {
        int order = UsualNames.order(name);
        return new Environment(name, order, order == UsualNames.PRODUCTION, null, Set.of(), now, createdBy, null);
    }

    /** Returns the stored record, also of a deleted environment. */
    public static Optional<Environment> find(ReadView view, NamespaceName name) {
        return view.find(key(name)).map(Environment::read);
    }

    /** Returns the stored records by name, also those of deleted environments. */
    public static List<Environment> all(ReadView view) {
        return view.read(ALL, Integer.MAX_VALUE).keys().stream().map(Environment::read).toList();
    }

    /** Returns the production environments whose names a pattern covers. */
    public static List<NamespaceName> production(ReadView view, NamespacePattern pattern) {
        return covered(view, pattern).filter(Environment::production).map(Environment::name).toList();
    }

    /** Returns the environments whose names a pattern covers. */
    public static Stream<Environment> covered(ReadView view, NamespacePattern pattern) {
        return view.read(KeyRange.prefix(PREFIX + pattern.prefix()), Integer.MAX_VALUE).keys().stream()
                .map(Environment::read);
    }

    /** Also answers for a namespace that has content and no record yet, as during an upgrade. */
    public static boolean isProduction(ReadView view, NamespaceName name) {
        return find(view, name).map(Environment::production)
                .orElseGet(() -> UsualNames.order(name) == UsualNames.PRODUCTION && Content.exists(view, name));
    }

    /** Every access check asks this, so it reads only the first field. */
    public static boolean isDeleted(ReadView view, NamespaceName name) {
        KeyValue stored = view.find(key(name)).orElse(null);
        return stored != null && new ValueReader(stored.value(), FORMAT).flag("deleted");
    }

    /** Returns the condition that the record is still as in a view.  */
    public static Compare unchanged(ReadView view, NamespaceName name) {
        return view.find(key(name)).map(stored -> Compare.modifiedAt(stored.key(), stored.modified()))
                .orElseGet(() -> Compare.absent(key(name)));
    }

    public static Key key(NamespaceName name) {
        return Key.of(PREFIX + name);
    }

    public boolean isRestorable() {
        return deleted != null && deleted.restorableUntil != null;
    }

    public Environment with(@Nullable Deleted next) {
        return new Environment(name, order, production, expiresAt, copiesMayTake, createdAt, createdBy, next);
    }

    public Txn putIfAbsent() {
        return Txn.when(List.of(Compare.absent(key(name))), put());
    }

    public PutKey put() {
        ValueWriter writer = new ValueWriter(FORMAT).flag(deleted != null).number(order).flag(production)
                .optionalInstant(expiresAt)
                .texts(copiesMayTake.stream().sorted().map(Extra::name).toList()).instant(createdAt)
                .optionalText(createdBy);
        if (deleted != null) {
            writer.instant(deleted.at).text(deleted.by).optionalInstant(deleted.restorableUntil)
                    .instant(deleted.reservedUntil);
        }
        return new PutKey(key(name), writer.toValue()).withoutPrevious();
    }

    public static Environment read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        boolean deleted = reader.flag("deleted");
        Environment environment = new Environment(new NamespaceName(stored.key().utf8().substring(PREFIX.length())),
                (int) reader.number("order"), reader.flag("production"), reader.optionalInstant("expiresAt"),
                reader.texts("copiesMayTake").stream().map(Extra::valueOf).collect(Collectors.toSet()),
                reader.instant("createdAt"), reader.optionalText("createdBy"),
                deleted
                        ? new Deleted(reader.instant("at"), reader.text("by"),
                                reader.optionalInstant("restorableUntil"), reader.instant("reservedUntil"))
                        : null);
        reader.end();
        return environment;
    }
}
