package dev.roster.server.config.secret;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last values of an item's references, for all of its versions. The key is {@code config/references/<namespace>/<item>}.
 *
 * @param rotated the revision from which clients get the present values; 0 if none has changed since it was published
 * @param sealed the values, as one encrypted secret
 */
public record ReferenceValues(SecretPlace place, long rotated, List<Entry> entries, String sealed) {

    /** Limit (Configuration): Size of the values that an item's references stand for, counted for each use. */
    public static final int MAX_BYTES = 256 * 1024;

    private static final String PREFIX = "config/references/";
    private static final int FORMAT = 1;

    /** Among the encrypted values, this and a reference name its value before the last rotation. */
    private static final String PREVIOUS = "previous ";

    public static final KeyRange ALL = KeyRange.prefix(PREFIX);

    /** Which version has a reference. The names are persisted: add, never rename. */
    public enum Use {
        CURRENT, STAGED, FORMER
    }

    /**
     * One reference.
     *
     * @param useSince when its use last changed
     * @param count how often a version has it
     * @param changedAt when its value was first read, null if it has none
     */
    public record Entry(SecretReference reference, Use use, Instant useSince, int count, @Nullable Instant changedAt) {

        public Entry as(Use next, Instant now) {
            return next == use ? this : new Entry(reference, next, now, count, changedAt);
        }
    }

    public ReferenceValues {
        entries = List.copyOf(entries);
    }

    public static Key key(SecretPlace place) {
        return Key.of(PREFIX + place.namespace() + '/' + place.item());
    }

    public static KeyRange keys(NamespaceName namespace) {
        return KeyRange.prefix(PREFIX + namespace + '/');
    }

    public static SecretPlace place(Key key) {
        String[] names = key.utf8().substring(PREFIX.length()).split("/", 2);
        return new SecretPlace(new NamespaceName(names[0]), names[1]);
    }

    /** Returns those of an item, which are empty if it has none. */
    public static ReferenceValues of(ReadView view, SecretPlace place) {
        return view.find(key(place)).map(ReferenceValues::read)
                .orElseGet(() -> new ReferenceValues(place, 0, List.of(), ""));
    }

    public static List<ReferenceValues> all(ReadView view, NamespaceName namespace) {
        return view.read(keys(namespace), Integer.MAX_VALUE).keys().stream().map(ReferenceValues::read).toList();
    }

    /** Returns the new values if an event is a rotation. */
    public static Optional<ReferenceValues> rotation(KeyEvent event) {
        KeyValue now = event.current();
        KeyValue before = event.previous();
        return now == null || !ALL.contains(event.key())
                ? Optional.empty()
                : Optional.of(read(now)).filter(next -> next.rotated != (before == null ? 0 : read(before).rotated));
    }

    /** Returns the references that have a value. */
    public Set<SecretReference> resolved() {
        return entries.stream().filter(entry -> entry.changedAt != null).map(Entry::reference)
                .collect(Collectors.toSet());
    }

    /** Returns whether these values are to be put into a document. It is parsed only if the item's current version needs none. */
    public boolean areUsedIn(DocumentFormat format, String content) {
        return entries.stream().anyMatch(entry -> entry.use == Use.CURRENT && entry.changedAt != null)
                || (!resolved().isEmpty() && !referencesIn(format, content).isEmpty());
    }

    /** Returns these values after a version with some references has become current or staged. */
    public ReferenceValues usedBy(List<SecretReference> references, Use use, Instant now) {
        Map<SecretReference, Integer> counts = new LinkedHashMap<>();
        references.forEach(reference -> counts.merge(reference, 1, Integer::sum));
        List<Entry> next = new ArrayList<>();
        for (Entry entry : entries) {
            Integer count = counts.remove(entry.reference);
            boolean stays = use == Use.STAGED && entry.use == Use.CURRENT;
            Entry one = stays ? entry : entry.as(count == null ? Use.FORMER : use, now);
            next.add(count == null
                    ? one
                    : new Entry(one.reference, one.use, one.useSince, stays ? Math.max(count, one.count) : count,
                            one.changedAt));
        }
        counts.forEach((reference, count) -> next.add(new Entry(reference, use, now, count, null)));
        return with(next);
    }

    public ReferenceValues with(List<Entry> next) {
        return new ReferenceValues(place, rotated, next, sealed);
    }

    /** Returns the name under which {@link #open} may have a reference's value before its last rotation. */
    public static String previous(SecretReference reference) {
        return PREVIOUS + reference;
    }

    /** Returns the values by the text of their references. The result must never be exposed. */
    public Map<String, String> open(SecretVault vault) {
        return sealed.isEmpty()
                ? Map.of()
                : new ValueReader(vault.openBytes(sealedAt(), sealed), FORMAT).textMap("values");
    }

    /**
     * Returns these values with some that were just read. Former ones are dropped if there is no room for them.
     *
     * @param view the transaction must depend on the item being as it is here
     * @param delivered whether clients may have been given something else for a reference
     * @param compares gets the preconditions for storing the result
     * @return empty if they are too large
     */
    public Optional<ReferenceValues> updated(SecretVault vault, ReadView view, Map<SecretReference, String> read,
            Predicate<Entry> delivered, Instant now, Collection<Compare> compares) {
        Map<String, String> before = open(vault);
        Map<String, String> after = new HashMap<>();
        List<Entry> next = new ArrayList<>();
        long revision = rotated;
        long bytes = 0;
        for (Entry entry : entries) {
            String old = entry.changedAt == null ? null : before.get(entry.reference.toString());
            String value = read.containsKey(entry.reference) ? read.get(entry.reference) : old;
            boolean changes = !Objects.equals(value, old);
            next.add(changes ? new Entry(entry.reference, entry.use, entry.useSince, entry.count, now) : entry);
            revision = changes && delivered.test(entry) ? Math.max(rotated, view.revision().value()) + 1 : revision;
            if (value != null) {
                after.put(entry.reference.toString(), value);
                bytes += (long) entry.count * (entry.reference + value).getBytes(StandardCharsets.UTF_8).length;
            }
        }
        if (bytes > MAX_BYTES) {
            List<Entry> used = entries.stream().filter(entry -> entry.use != Use.FORMER).toList();
            return used.equals(entries)
                    ? Optional.empty()
                    : with(used).updated(vault, view, read, delivered, now, compares);
        }
        keepPrevious(before, after, MAX_BYTES - bytes);
        SecretVault.Sealed values = after.equals(before)
                ? new SecretVault.Sealed(sealed, List.of())
                : vault.sealBytes(view, sealedAt(), new ValueWriter(FORMAT).textMap(after).toBytes());
        compares.addAll(values.compares());
        return Optional.of(new ReferenceValues(place, revision, next, values.content()));
    }

    /** With two alternating accounts the previous password still works, so a text that has it must be recognized. */
    private void keepPrevious(Map<String, String> before, Map<String, String> after, long room) {
        long left = room;
        for (Entry entry : entries) {
            String old = before.get(entry.reference.toString());
            String name = previous(entry.reference);
            String value = Objects.equals(old, after.get(entry.reference.toString())) ? before.get(name) : old;
            int bytes = (name + value).getBytes(StandardCharsets.UTF_8).length;
            if (value != null && bytes <= left) {
                after.put(name, value);
                left -= bytes;
            }
        }
    }

    /**
     * Returns a document with its secrets decrypted and its references replaced. One that never had a value stays, and one whose
     * value is no longer kept is masked.
     */
    public String fill(SecretVault vault, DocumentFormat format, String content) {
        Map<String, String> values = open(vault);
        Set<SecretReference> unresolved = entries.stream().filter(entry -> entry.changedAt == null)
                .map(Entry::reference).collect(Collectors.toSet());
        // One pass, so that no value is taken for a reference or an encrypted secret.
        List<DocumentText> texts = Stream
                .concat(referencesIn(format, content).stream()
                        .filter(text -> !unresolved.contains(SecretReference.at(text).orElseThrow())),
                        SecretText.hasToken(content)
                                ? SecretVault.texts(format, content, false).stream()
                                : Stream.empty())
                .sorted(Comparator.comparingInt(DocumentText::start)).toList();
        return SecretVault.replace(content, texts, text -> SecretReference.at(text)
                .map(reference -> quote(format, content, text,
                        values.getOrDefault(reference.toString(), SecretText.MASK)))
                .orElseGet(() -> TextQuotes.quote(format, vault.opened(place, text))));
    }

    /** Returns a document with a mask in place of each reference. */
    public String mask(DocumentFormat format, String content) {
        return SecretVault.replace(content, referencesIn(format, content), _ -> DocumentSecrets.mask(format));
    }

    /** Leaves out text that only looks like a reference to Roster's own store, as earlier releases could store it. */
    private List<DocumentText> referencesIn(DocumentFormat format, String content) {
        Set<SecretReference> resolved = resolved();
        return valid(format, content).stream().filter(text -> SecretReference.at(text)
                .filter(reference -> !reference.isOwn() || resolved.contains(reference)).isPresent()).toList();
    }

    static List<DocumentText> valid(DocumentFormat format, String content) {
        return SecretReference.find(format, content).stream().filter(text -> SecretReference.at(text).isPresent())
                .toList();
    }

    /** Unlike the author of a secret, a store does not know that its value ends up in XML. */
    static String quote(DocumentFormat format, String content, DocumentText text, String value) {
        if (format != DocumentFormat.XML) {
            return TextQuotes.quote(format, value);
        }
        return content.lastIndexOf("<![CDATA[", text.start()) > content.lastIndexOf("]]>", text.start())
                ? value.replace("]]>", "]]]]><![CDATA[>")
                : value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
                        .replace("'", "&apos;");
    }

    /** Not a valid item name, so the values cannot be decrypted by pasting them into a document. */
    private SecretPlace sealedAt() {
        return new SecretPlace(place.namespace(), place.item() + " (references)");
    }

    public Operation store() {
        return entries.isEmpty() ? new Operation.DeleteKeys(key(place)) : new Operation.PutKey(key(place), toValue());
    }

    public Value toValue() {
        ValueWriter writer = new ValueWriter(FORMAT).number(rotated).count(entries.size());
        entries.forEach(entry -> writer.text(entry.reference.store()).text(entry.reference.path())
                .text(entry.reference.field()).choice(entry.use).instant(entry.useSince).number(entry.count)
                .optionalInstant(entry.changedAt));
        return writer.text(sealed).toValue();
    }

    public static ReferenceValues read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), FORMAT);
        long rotated = reader.number("rotated");
        List<Entry> entries = new ArrayList<>();
        for (int left = reader.count("entries"); left > 0; left--) {
            entries.add(new Entry(new SecretReference(reader.text("store"), reader.text("path"), reader.text("field")),
                    reader.choice("use", Use.class), reader.instant("useSince"), (int) reader.number("count"),
                    reader.optionalInstant("changedAt")));
        }
        ReferenceValues values = new ReferenceValues(place(stored.key()), rotated, entries, reader.text("sealed"));
        reader.end();
        return values;
    }

    /** Exposes the values to key rotation. */
    public static final class Records implements SealedRecords {
        @Override
        public KeyRange range(NamespaceName namespace) {
            return keys(namespace);
        }

        @Override
        public Optional<SealedRecords.Sealed> read(ReadView view, KeyValue stored) {
            ReferenceValues old = ReferenceValues.read(stored);
            return Optional.of(new SealedRecords.Sealed(old.sealedAt(), DocumentFormat.TEXT, old.sealed,
                    sealed -> new ReferenceValues(old.place, old.rotated, old.entries, sealed).toValue()));
        }
    }
}
