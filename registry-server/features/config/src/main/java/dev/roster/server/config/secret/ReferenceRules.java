package dev.roster.server.config.secret;

import dev.roster.server.config.check.DocumentChecks;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.format.ReferenceMarker;
import dev.roster.server.config.secret.ReferenceValues.Use;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.store.Compare;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RecordingView;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the references of new versions. A store is asked only for values that the item lacks, so other edits work while it is
 * down. For one view; not thread-safe.
 */
public final class ReferenceRules {

    /** Tells a reference from a sentence or a URL template that begins with the same word in braces. */
    private static final Pattern SHAPE = Pattern.compile("}:?\\w|#\\w");

    private final ReadView view;
    private final SecretVault vault;
    private final ReferenceReader.@Nullable Factory stores;
    private @Nullable ReferenceReader reader;

    /**
     * What the transaction of a version has to include.
     *
     * @param values null if they stay as they are
     */
    public record Decision(List<Compare> compares, @Nullable ReferenceValues values) {}

    ReferenceRules(ReadView view, SecretVault vault, ReferenceReader.@Nullable Factory stores) {
        // The decision has its own preconditions.
        this.view = RecordingView.covered(view);
        this.vault = vault;
        this.stores = stores;
    }

    /** Returns whether an item can have references. Flags and routing rules are for every reader. */
    public static boolean applyTo(String item) {
        return DocumentChecks.kindOf(item).isEmpty();
    }

    /** Returns the warning for a text that is probably meant as a reference, but that clients get as it is. */
    public static Optional<DocumentError> warning(String content) {
        return SecretReference.MISSPELLED.matcher(content.contains("}") && content.contains("#") ? content : "")
                .results().findFirst()
                .map(match -> DocumentError.at(content, match.start(),
                        "this looks like a reference, but names no secret store, so clients get it as text",
                        "a store's name in lower case, such as {roster}, {vault} or {aws}"));
    }

    /** Rejects a document as {@link #decide} would. */
    public void require(SecretPlace place, DocumentFormat format, String content) {
        var _ = decide(place, format, content, Use.CURRENT, Instant.EPOCH);
    }

    /**
     * Decides a version.
     *
     * @throws MisplacedSecretException if a reference is malformed, not allowed, or has no value
     */
    public Decision decide(SecretPlace place, DocumentFormat format, String content, Use use, Instant now) {
        if (stores == null || !applyTo(place.item())
                || (!SecretReference.mayBeIn(content) && view.find(ReferenceValues.key(place)).isEmpty())) {
            return new Decision(List.of(), null);
        }
        if (reader == null) {
            reader = stores.open(view, vault);
        }
        return new Version(reader, place, content).decide(SecretReference.find(format, content), use, now);
    }

    private final class Version {
        private final ReferenceReader stores;
        private final SecretPlace place;
        private final String content;
        private final Map<SecretReference, DocumentText> places = new LinkedHashMap<>();
        private final Set<Compare> compares = new LinkedHashSet<>();

        Version(ReferenceReader stores, SecretPlace place, String content) {
            this.stores = stores;
            this.place = place;
            this.content = content;
        }

        Decision decide(List<DocumentText> found, Use use, Instant now) {
            ReferenceValues before = ReferenceValues.of(view, place);
            List<DocumentText> texts = found.stream().filter(text -> !isOrdinary(text)).toList();
            if (texts.size() > SecretVault.MAX_SECRETS) {
                throw rejection(texts.getLast(), "found too many references", "at most " + SecretVault.MAX_SECRETS,
                        false);
            }
            ReferenceValues next = before.usedBy(texts.stream().map(this::allowed).toList(), use, now);
            compares.add(Compare.unchanged(view, ReferenceValues.key(place)));
            if (!texts.isEmpty() && !(next.equals(before) && before.resolved().containsAll(places.keySet()))) {
                Set<SecretReference> earlier = before.entries().stream().map(ReferenceValues.Entry::reference)
                        .collect(Collectors.toSet());
                next = next
                        .updated(vault, view, readMissing(before), entry -> earlier.contains(entry.reference()), now,
                                compares)
                        .orElseThrow(() -> rejection(texts.getLast(), "the values of the references are too large",
                                "at most " + ReferenceValues.MAX_BYTES + " bytes together", false));
            }
            return new Decision(List.copyOf(compares), next.equals(before) ? null : next);
        }

        /**
         * Returns whether a value stays text. That is so only if nothing here could resolve it, and it either has not the shape
         * of a reference or was stored as text before.
         */
        private boolean isOrdinary(DocumentText text) {
            Matcher marker = ReferenceMarker.PATTERN.matcher(text.value());
            if (!marker.find()) {
                // The document has too many properties to be searched.
                return ReferenceValues.of(view, place).entries().isEmpty()
                        && !ReferenceReader.hasStore(view, place.namespace()) && stores.isStored(place, text.value());
            }
            SecretReference reference = SecretReference.at(text)
                    .orElseGet(() -> new SecretReference(marker.group(1), "", ""));
            compares.add(stores.unchanged(place.namespace(), reference));
            return !stores.isKnown(place.namespace(), reference)
                    && (!SHAPE.matcher(text.value()).find() || stores.isStored(place, text.value()));
        }

        private SecretReference allowed(DocumentText text) {
            SecretReference reference = SecretReference.at(text).orElseThrow(() -> text.value().isEmpty()
                    ? rejection(text, "found too many properties", "fewer in a document with references", false)
                    : rejection(text, "found a malformed reference to a secret store", SecretReference.SYNTAX, false));
            try {
                stores.requireAllowed(place, reference);
            } catch (ReferenceReader.RejectedException e) {
                throw rejection(text, e.problem, e.expected, e.temporary);
            }
            places.putIfAbsent(reference, text);
            compares.add(stores.unchanged(place.namespace(), reference));
            return reference;
        }

        /** The other fields of a secret are taken from the same response, or a user name could miss its password. */
        private Map<SecretReference, String> readMissing(ReferenceValues before) {
            Set<SecretReference> known = before.resolved();
            List<SecretReference> missing = places.keySet().stream().filter(one -> !known.contains(one)).toList();
            Map<SecretReference, String> values = new HashMap<>();
            Map<SecretReference, ReferenceReader.RejectedException> failures = new LinkedHashMap<>();
            Stream.concat(places.keySet().stream(), known.stream()).distinct()
                    .filter(one -> missing.stream().anyMatch(one::isBeside)).forEach(reference -> {
                        try {
                            values.put(reference, stores.read(place.namespace(), reference));
                        } catch (ReferenceReader.RejectedException e) {
                            if (places.containsKey(reference)) {
                                failures.put(reference, e);
                            }
                        }
                    });
            failures.forEach((reference, first) -> {
                String others = failures.keySet().stream().skip(1).limit(10).map(SecretReference::toString)
                        .collect(Collectors.joining(", "));
                throw rejection(Objects.requireNonNull(places.get(reference)),
                        first.problem + (others.isEmpty() ? "" : ". These have no value either: " + others),
                        first.expected, first.temporary);
            });
            return values;
        }

        private MisplacedSecretException rejection(DocumentText text, String problem, String expected,
                boolean temporary) {
            return new MisplacedSecretException(place, DocumentError.at(content, text.start(), problem, expected),
                    temporary);
        }
    }
}
