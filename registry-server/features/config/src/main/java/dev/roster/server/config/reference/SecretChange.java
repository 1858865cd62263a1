package dev.roster.server.config.reference;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.SecretStoreException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.reference.OwnSecret.Values;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.ReferenceValues.Entry;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A change of a secret in Roster's own store, without its values. Its transaction also gives the new values to all items that
 * refer to the secret, which is a rotation for their clients. Checks no access.
 *
 * @param baseNumber that of the secret which it changes
 * @param fields the names of those that it sets or deletes; the others stay. A deletion without any deletes all.
 * @param sharedWith replaces the patterns of other items that may refer to the secret; null if they stay
 */
public record SecretChange(SecretName name, Action action, long baseNumber, List<String> fields,
        @Nullable List<String> sharedWith) {

    /** Limit (Configuration): Secrets in Roster's own store, in a namespace, including deleted ones. */
    static final int MAX_SECRETS = 5000;

    /** Limit (Configuration): Fields of a secret in Roster's own store, and patterns of items that it is shared with. */
    static final int MAX_FIELDS = 32;

    /** Limit (Configuration): Size of all fields of a secret in Roster's own store. */
    static final int MAX_BYTES = 64 * 1024;

    /** The names are persisted: add, never rename. */
    public enum Action {
        SET,
        /** Puts back the previous values, which also revives a deleted secret. */
        REVERT, DELETE
    }

    /** Rejects invalid fields and patterns with {@link InvalidArgumentException}. */
    public SecretChange {
        fields = fields.stream().sorted().toList();
        // An invalid name is not repeated, since it may be a value that was typed in the wrong place.
        if (!fields.stream().allMatch(field -> field.matches("[\\w.-]{1,100}"))) {
            throw new InvalidArgumentException("fields", null,
                    "names of 1 to 100 letters, digits, dots, hyphens and underscores");
        }
        if (action == Action.SET
                ? fields.isEmpty() && sharedWith == null
                : sharedWith != null || (action == Action.REVERT && !fields.isEmpty())) {
            throw new InvalidArgumentException("fields", null,
                    action == Action.SET ? "at least one, such as password" : "no fields and no sharedWith");
        }
        if (sharedWith != null && (sharedWith.size() > MAX_FIELDS || !sharedWith.stream()
                .allMatch(pattern -> pattern != null && pattern.matches("\\*|[\\w.-]{1,128}\\*?")))) {
            throw new InvalidArgumentException("sharedWith", sharedWith,
                    "up to " + MAX_FIELDS + " items such as billing or billing-*, with * only at the end");
        }
    }

    /**
     * The result of a change.
     *
     * @param rotated the items whose clients get new values
     */
    public record Decision(OwnSecret next, List<ItemKey> rotated, List<Compare> compares, List<Operation> operations) {}

    /** Encrypts the values of the fields, for {@link #decide}. */
    public SecretVault.Sealed seal(ReadView view, SecretVault vault, Map<String, String> values) {
        requireSize(values);
        return new Values(values, Map.of()).seal(vault, view, name);
    }

    /**
     * Decides the change.
     *
     * @param sealed the result of {@link #seal}
     * @throws ConfigException if the secret has changed meanwhile, or its state does not allow this
     */
    public Decision decide(ReadView view, SecretVault vault, String sealed, String author, Instant now) {
        requireCurrent(view);
        OwnSecret before = OwnSecret.of(view, name);
        Values values = next(before, vault, Values.open(vault, name, sealed).current());
        requireSize(values.current());
        if (before.number() == 0 && view.count(ReferenceReader.ownKeys(name.namespace())) >= MAX_SECRETS) {
            throw new SecretStoreException("Namespace " + name.namespace() + " has " + MAX_SECRETS + " secrets");
        }
        SecretVault.Sealed stored = values.seal(vault, view, name);
        OwnSecret next = new OwnSecret(name, Numbers.after(view, baseNumber), now, author,
                values.current().keySet().stream().sorted().toList(), !values.previous().isEmpty(),
                sharedWith == null ? before.sharedWith() : sharedWith, stored.content());
        Set<Compare> compares = new LinkedHashSet<>(stored.compares());
        compares.add(Compare.unchanged(view, OwnSecret.key(name)));
        List<Operation> operations = new ArrayList<>(List.of(new PutKey(OwnSecret.key(name), next.toValue())));
        // An item that begins to refer to the secret meanwhile would keep the old values.
        compares.add(new Compare(ReferenceValues.keys(name.namespace()), Compare.Field.MODIFIED, Compare.Relation.LESS,
                view.revision().value() + 1, null));
        List<ItemKey> rotated = new ArrayList<>();
        List<String> users = new ReferenceStatuses(view).users(name.namespace()).getOrDefault(name.path(), List.of());
        List<String> losing = before.fields().stream().filter(field -> !next.fields().contains(field))
                .flatMap(field -> usersOf(view, name, field).stream()).distinct().limit(10).toList();
        if (!losing.isEmpty()) {
            throw new SecretStoreException(
                    "The secret " + name + " is in use. Remove its references from these items first: "
                            + String.join(", ", losing));
        }
        for (ReferenceValues old : holders(view, name)) {
            ReferenceValues delivered = delivered(view, vault, old, next, values.current(), compares);
            if (!delivered.equals(old)) {
                ItemKey item = ItemKey.of(old.place());
                compares.addAll(new ConfigView(view).deliveryUnchanged(item));
                operations.add(delivered.store());
                if (delivered.rotated() != old.rotated() && users.contains(item.name().value())) {
                    rotated.add(item);
                }
            }
        }
        return new Decision(next, rotated, List.copyOf(compares), operations);
    }

    private Values next(OwnSecret before, SecretVault vault, Map<String, String> given) {
        if (before.fields().isEmpty() && given.isEmpty() && (action != Action.REVERT || !before.hasPrevious())) {
            throw ConfigException.noSecret(name.namespace(), name.path());
        }
        Values old;
        try {
            old = before.open(vault);
        } catch (SecretException e) {
            // A secret whose key is lost must remain replaceable.
            if (given.isEmpty() || !given.keySet().containsAll(before.fields())) {
                throw e;
            }
            old = Values.NONE;
        }
        if (action == Action.DELETE) {
            for (String field : fields) {
                if (!before.fields().contains(field)) {
                    throw ConfigException.noSecret(name.namespace(), name + "#" + field);
                }
            }
            Map<String, String> rest = new HashMap<>(old.current());
            rest.keySet().removeIf(field -> fields.isEmpty() || fields.contains(field));
            return new Values(rest, old.current());
        }
        if (action == Action.REVERT && old.previous().isEmpty()) {
            throw new SecretStoreException("The secret " + name + " has no previous value");
        }
        // Only a deletion removes a field, since an item may refer to it.
        Map<String, String> merged = new HashMap<>(old.current());
        merged.putAll(action == Action.REVERT ? old.previous() : given);
        // A repeated request must not replace the previous value by the present one.
        return new Values(merged, merged.entrySet().containsAll(old.current().entrySet())
                && !old.current().isEmpty() ? old.previous() : action == Action.REVERT ? old.current() : old.last());
    }

    /** Returns an item's values after the change. It forgets those of removed references that it could not get again. */
    private ReferenceValues delivered(ReadView view, SecretVault vault, ReferenceValues old, OwnSecret secret,
            Map<String, String> values, Set<Compare> compares) {
        String item = old.place().item();
        List<Entry> kept = old.entries().stream()
                .filter(entry -> !name.reference("").isBeside(entry.reference())
                        || ReferenceStatuses.isUsed(view, old.place(), entry)
                        || (values.containsKey(entry.reference().field()) && secret.admits(view, item)))
                .toList();
        Map<SecretReference, String> read = new HashMap<>();
        if (secret.reaches(item)) {
            values.forEach((field, value) -> read.put(name.reference(field), value));
        }
        return old.with(kept).updated(vault, view, read, _ -> true, secret.changedAt(), compares)
                .orElseThrow(() -> new InvalidArgumentException("fields", null, "shorter values: those of item " + item
                        + " may have " + ReferenceValues.MAX_BYTES + " bytes together"));
    }

    /** Returns the items whose current or staged version refers to a field. */
    public static List<String> usersOf(ReadView view, SecretName name, String field) {
        return holders(view, name).stream().filter(values -> values.entries().stream()
                .anyMatch(entry -> entry.reference().equals(name.reference(field))
                        && ReferenceStatuses.isUsed(view, values.place(), entry)))
                .map(values -> values.place().item()).toList();
    }

    /** Throws {@link ConfigException} if the secret has been changed since this change was made. */
    public void requireCurrent(ReadView view) {
        long number = OwnSecret.of(view, name).number();
        if (number != baseNumber) {
            throw ConfigException.secretChanged(name.path(), baseNumber, number);
        }
    }

    /** Returns the values of the items that have a copy of a secret. */
    static List<ReferenceValues> holders(ReadView view, SecretName name) {
        SecretReference secret = name.reference("");
        return ReferenceValues.all(view, name.namespace()).stream()
                .filter(values -> values.entries().stream().map(Entry::reference).anyMatch(secret::isBeside)).toList();
    }

    private static void requireSize(Map<String, String> values) {
        if (values.size() > MAX_FIELDS
                || values.values().stream()
                        .anyMatch(value -> value == null || value.isEmpty()
                                || !StandardCharsets.UTF_8.newEncoder().canEncode(value))
                || values.values().stream().mapToLong(value -> value.getBytes(StandardCharsets.UTF_8).length)
                        .sum() > MAX_BYTES) {
            throw new InvalidArgumentException("fields", null,
                    "up to " + MAX_FIELDS + " texts that are not empty, of " + MAX_BYTES + " bytes together");
        }
    }

    /** Notes a decision in the audit log. Call it just before it is proposed. */
    public void note(Decision decision) {
        AuditContext.note("secret " + name, baseNumber == 0 ? "none" : "number " + baseNumber,
                "number " + decision.next.number() + ": " + describe());
        decision.rotated
                .forEach(item -> AuditContext.note("item " + item, "earlier values",
                        "new values of " + name.reference("")));
    }

    /** Says what the change does. */
    public String describe() {
        return switch (action) {
            case SET ->
                (fields.isEmpty() ? "Change" : "Set " + String.join(", ", fields) + " of") + " the secret " + name
                        + (sharedWith == null
                                ? ""
                                : ", and share it with "
                                        + (sharedWith.isEmpty() ? "no other item" : String.join(", ", sharedWith)));
            case REVERT -> "Put back the previous value of the secret " + name;
            case DELETE ->
                "Delete " + (fields.isEmpty() ? "" : String.join(", ", fields) + " of ") + "the secret " + name;
        };
    }
}
