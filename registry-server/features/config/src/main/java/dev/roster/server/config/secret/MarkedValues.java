package dev.roster.server.config.secret;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The values that an item had in plain text before they were marked as secrets. They are kept, encrypted, because old text comes
 * back with a backup or a Git label. The key is {@code config/marked/<namespace>/<item>}.
 *
 * @param before only versions below this one can have had them
 */
public record MarkedValues(SecretPlace place, long before, String sealed) {

    /** Limit (Configuration): Characters of the values that an item remembers as marked, for a restore and for Git labels. */
    static final int MAX_CHARACTERS = 128 * 1024;

    private static final String PREFIX = "config/marked/";
    private static final int FORMAT = 1;

    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    /**
     * One value. It must never be exposed.
     *
     * @param property the identity of its property; empty in XML and plain text
     * @param before the version that marked it. Later versions are not searched, or an author could test guesses.
     */
    public record Marked(String property, String value, long before) {

        @Override
        public String toString() {
            return "(secret)";
        }
    }

    public static Key key(SecretPlace place) {
        return Key.of(PREFIX + place.namespace() + '/' + place.item());
    }

    /** Returns those of an item, which are empty if it has none. */
    public static MarkedValues of(ReadView view, SecretPlace place) {
        return view.find(key(place)).map(MarkedValues::read).orElseGet(() -> new MarkedValues(place, 0, ""));
    }

    public Set<Marked> open(SecretVault vault) {
        Set<Marked> values = new LinkedHashSet<>();
        if (!sealed.isEmpty()) {
            ValueReader reader = new ValueReader(vault.openBytes(sealedAt(), sealed), FORMAT);
            for (int left = reader.count("values"); left > 0; left--) {
                values.add(new Marked(reader.text("property"), reader.text("value"), reader.number("before")));
            }
        }
        return values;
    }

    /** Returns the transaction that stores other values, unless the record has changed since a view. The newest ones are kept. */
    public Txn replace(ReadView view, SecretVault vault, Set<Marked> values) {
        List<Marked> kept = new ArrayList<>();
        int characters = 0;
        for (Marked one : values.stream().sorted(Comparator.comparingLong(Marked::before).reversed()).toList()) {
            if (characters + one.property.length() + one.value.length() <= MAX_CHARACTERS) {
                characters += one.property.length() + one.value.length();
                kept.add(one);
            }
        }
        ValueWriter writer = new ValueWriter(FORMAT).count(kept.size());
        kept.forEach(one -> writer.text(one.property).text(one.value).number(one.before));
        SecretVault.Sealed next = vault.sealBytes(view, sealedAt(), writer.toBytes());
        return Txn.when(
                Stream.concat(next.compares().stream(), Stream.of(Compare.unchanged(view, key(place)))).toList(),
                new PutKey(key(place),
                        toValue(values.stream().mapToLong(Marked::before).max().orElse(0), next.content())));
    }

    /** Not a valid item name, so the values cannot be decrypted by pasting them into a document. */
    private SecretPlace sealedAt() {
        return new SecretPlace(place.namespace(), place.item() + " (marked)");
    }

    static Value toValue(long before, String sealed) {
        return new ValueWriter(FORMAT).number(before).text(sealed).toValue();
    }

    static MarkedValues read(KeyValue stored) {
        String[] names = stored.key().utf8().substring(PREFIX.length()).split("/", 2);
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        MarkedValues values = new MarkedValues(new SecretPlace(new NamespaceName(names[0]), names[1]),
                reader.number("before"), reader.text("sealed"));
        reader.end();
        return values;
    }

    /** Exposes the values to key rotation. */
    public static final class Records implements SealedRecords {

        @Override
        public KeyRange range(NamespaceName namespace) {
            return KeyRange.prefix(PREFIX + namespace + '/');
        }

        @Override
        public Optional<SealedRecords.Sealed> read(ReadView view, KeyValue stored) {
            MarkedValues old = MarkedValues.read(stored);
            return Optional.of(new SealedRecords.Sealed(old.sealedAt(), DocumentFormat.TEXT, old.sealed,
                    sealed -> toValue(old.before, sealed)));
        }
    }
}
