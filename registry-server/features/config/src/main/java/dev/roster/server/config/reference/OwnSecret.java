package dev.roster.server.config.reference;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.ReferenceReader;
import dev.roster.server.config.secret.SealedRecords;
import dev.roster.server.config.secret.SecretReference;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.security.Application;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A secret of Roster's own store. A deleted one keeps its record, so that it can be put back. Checks no access.
 *
 * @param number counts its changes; 0 if it has never been set
 * @param fields the names of its present fields; empty if it is deleted
 * @param sharedWith patterns of the other items that may refer to it
 * @param sealed the encrypted {@link Values}
 */
public record OwnSecret(SecretName name, long number, Instant changedAt, String changedBy, List<String> fields,
        boolean hasPrevious, List<String> sharedWith, String sealed) {

    private static final String PREFIX = ReferenceReader.OWN_SECRETS;
    private static final int FORMAT = 1;
    /** The author of a value that was copied from another environment. */
    private static final String COPY = "(copy)";

    /** The fields of a secret, now and before its last change. They must never be exposed. */
    record Values(Map<String, String> current, Map<String, String> previous) {

        static final Values NONE = new Values(Map.of(), Map.of());

        static Values open(SecretVault vault, SecretName name, String sealed) {
            if (sealed.isEmpty()) {
                return NONE;
            }
            ValueReader reader = new ValueReader(vault.openBytes(name.place(), sealed), FORMAT);
            return new Values(reader.textMap("current"), reader.textMap("previous"));
        }

        SecretVault.Sealed seal(SecretVault vault, ReadView view, SecretName name) {
            return vault.sealBytes(view, name.place(),
                    new ValueWriter(FORMAT).textMap(current).textMap(previous).toBytes());
        }

        /** Returns the present fields, or the last ones of a deleted secret. */
        Map<String, String> last() {
            return current.isEmpty() ? previous : current;
        }

        @Override
        public String toString() {
            return "(secret)";
        }
    }

    public static OwnSecret of(ReadView view, SecretName name) {
        return view.find(key(name)).map(OwnSecret::read)
                .orElseGet(() -> new OwnSecret(name, 0, Instant.EPOCH, "", List.of(), false, List.of(), ""));
    }

    /** Returns the secret of a reference, if it has ever been set. */
    static Optional<OwnSecret> find(ReadView view, NamespaceName namespace, SecretReference reference) {
        return SecretName.of(namespace, reference).flatMap(name -> view.find(key(name))).map(OwnSecret::read);
    }

    public static List<OwnSecret> all(ReadView view, NamespaceName namespace) {
        return view.read(ReferenceReader.ownKeys(namespace), Integer.MAX_VALUE).keys().stream().map(OwnSecret::read)
                .toList();
    }

    /** Returns the transaction that gives another namespace the present value; empty if that has it, or has set its own. */
    public Optional<Txn> copyTo(NamespaceName target, SecretVault vault, ReadView view, Instant now) {
        OwnSecret there = of(view, SecretName.of(target, name.path()));
        if (fields.isEmpty()
                || (there.number > 0 && !(there.changedBy.equals(COPY) && changedAt.isAfter(there.changedAt)))) {
            return Optional.empty();
        }
        SecretChange change = new SecretChange(there.name, SecretChange.Action.SET, there.number, fields, sharedWith);
        SecretChange.Decision decision = change.decide(view, vault,
                change.seal(view, vault, open(vault).current).content(), COPY, now);
        return Optional.of(new Txn(decision.compares(), decision.operations(), List.of()));
    }

    static Key key(SecretName name) {
        return Key.of(PREFIX + name.namespace() + '/' + name.path());
    }

    /** Returns the value of a field, also if the last change has deleted it. It must never be exposed. */
    public Optional<String> lastValue(SecretVault vault, String field) {
        Values values = open(vault);
        return Optional.ofNullable(values.current.getOrDefault(field, values.previous.get(field)));
    }

    Values open(SecretVault vault) {
        return Values.open(vault, name, sealed);
    }

    /**
     * Returns whether an item may get a new reference to this secret. {@code orders-api} can be a profile of {@code orders} or
     * another application; where {@code orders} has a service account, its profiles decide.
     */
    boolean admits(ReadView view, String item) {
        NamespaceName namespace = name.namespace();
        String owner = name.owner().name().value();
        return item.equals(owner) || isSharedWith(item)
                || (ApplicationItems.belongs(item, owner,
                        other -> ApplicationItems.isApplication(view, namespace, other))
                        && Application.find(view, namespace, owner).map(account -> account.hasProfileItem(item))
                                .orElse(true));
    }

    /**
     * Returns whether an item that was {@linkplain #admits admitted} still gets new values. This depends on the secret alone, so
     * that registering a service cannot cut an item off.
     */
    boolean reaches(String item) {
        return (item + "-").startsWith(name.owner().name() + "-") || isSharedWith(item);
    }

    private boolean isSharedWith(String item) {
        return sharedWith.stream().anyMatch(pattern -> StoreBinding.matches(pattern, item));
    }

    Value toValue() {
        return new ValueWriter(FORMAT).number(number).instant(changedAt).text(changedBy).texts(fields).flag(hasPrevious)
                .texts(sharedWith).text(sealed).toValue();
    }

    static OwnSecret read(KeyValue stored) {
        String[] names = stored.key().utf8().substring(PREFIX.length()).split("/", 2);
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        OwnSecret secret = new OwnSecret(SecretName.of(new NamespaceName(names[0]), names[1]), reader.number("number"),
                reader.instant("changedAt"), reader.text("changedBy"), reader.texts("fields"),
                reader.flag("hasPrevious"), reader.texts("sharedWith"), reader.text("sealed"));
        reader.end();
        return secret;
    }

    /** Exposes the values to key rotation. */
    public static final class Records implements SealedRecords {

        @Override
        public KeyRange range(NamespaceName namespace) {
            return ReferenceReader.ownKeys(namespace);
        }

        @Override
        public Optional<SealedRecords.Sealed> read(ReadView view, KeyValue stored) {
            OwnSecret old = OwnSecret.read(stored);
            return Optional.of(new SealedRecords.Sealed(old.name.place(), DocumentFormat.TEXT, old.sealed,
                    sealed -> new OwnSecret(old.name, old.number, old.changedAt, old.changedBy, old.fields,
                            old.hasPrevious, old.sharedWith, sealed).toValue()));
        }
    }
}
