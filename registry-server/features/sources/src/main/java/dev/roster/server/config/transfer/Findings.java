package dev.roster.server.config.transfer;

import dev.roster.internal.DecodedText;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.check.ItemSchemas;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.LfsPointer;
import dev.roster.server.config.secret.DocumentSecrets;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.transfer.DocumentFile.Found;
import dev.roster.server.config.transfer.FileDocuments.FileDocument;
import dev.roster.server.config.transfer.ImportException.UnusableArchiveException;
import dev.roster.server.config.transfer.ImportPlan.Candidate;
import dev.roster.server.config.transfer.ImportReport.ImportedItem;
import dev.roster.server.config.transfer.ImportReport.ImportedItem.Outcome;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the items of an archive by name, and its ignored and malformed entries. Not thread-safe. */
final class Findings {
    private final SortedMap<ItemName, Candidate> candidates = new TreeMap<>();
    private final Map<ItemName, String> schemas = new TreeMap<>();
    private final Map<String, String> secrets = new HashMap<>();
    private final List<ImportedItem> rest = new ArrayList<>();
    private final List<FileDocument> invalid = new ArrayList<>();
    private final @Nullable String comment;
    private final @Nullable Charset encoding;
    private @Nullable String origin;

    /**
     * Creates an empty collection.
     *
     * @param comment the comment for the new versions
     * @param encoding the fallback encoding for unmarked text that is not UTF-8, null if not given
     */
    Findings(@Nullable String comment, @Nullable Charset encoding) {
        this.comment = comment;
        this.encoding = encoding;
    }

    /**
     * Adds a file as an item, or records its error.
     *
     * @param reading converts the text to a document; throws {@link InvalidArgumentException} for invalid details
     */
    void addFile(ArchiveEntry entry, String name, Function<String, Found> reading) {
        addFile(entry, name, null, reading);
    }

    /** Does the same with an encoding for text that is not UTF-8, which counts if the caller has given none. */
    void addFile(ArchiveEntry entry, String name, @Nullable Charset usual, Function<String, Found> reading) {
        try {
            DecodedText text = entry.text(ImportLimits.MAX_DOCUMENT_BYTES, encoding == null ? usual : encoding);
            add(entry.place(), name, text.charset(), reading.apply(text.text()));
        } catch (InvalidArgumentException e) {
            addFlaw(entry.place(), name, ImportError.of("has the " + e.field() + " " + e.value(), e.expected()));
        } catch (MalformedEntryException e) {
            addFlaw(entry.place(), name, e.flaw());
        }
    }

    /** Adds {@linkplain JoinedFiles files that Spring reads as one} as an item, or records the error of each. */
    void addJoined(List<ArchiveEntry> files, String name, Function<String, Found> reading) {
        List<ArchiveEntry> sorted = JoinedFiles.lowestFirst(files);
        ArchiveEntry first = sorted.getFirst();
        String folder = first.path().substring(0, first.path().length() - first.name().length());
        List<JoinedFiles.Part> parts = new ArrayList<>();
        for (ArchiveEntry file : sorted) {
            Findings alone = new Findings(null, encoding);
            String part = file.path().startsWith(folder) ? file.path().substring(folder.length()) : file.name();
            alone.addFile(file, name, text -> new Found(new JoinedFiles.Part(part, text).format(), text, ""));
            alone.candidates().forEach(one -> parts.add(new JoinedFiles.Part(part, one.publication().content())));
            rest.addAll(alone.rest);
        }
        if (parts.size() == files.size()) {
            String others = parts.stream().skip(1).map(JoinedFiles.Part::name).collect(Collectors.joining(" and "));
            addFile(first, name, _ -> {
                Found found = reading.apply(JoinedFiles.join(parts));
                return new Found(DocumentFormat.YAML, found.content(), found.details(),
                        found.takenFor() + ", joined with " + others + ", which overrides it", found.specific());
            });
        }
    }

    /**
     * Adds an item, or records its error.
     *
     * @param charset the detected encoding, null if the content was not decoded from bytes
     */
    void add(String entry, String name, @Nullable Charset charset, Found found) {
        try {
            String content = charset != null && found.format() == DocumentFormat.XML
                    ? new DecodedText(found.content(), charset).declaringUtf8().text()
                    : found.content();
            Candidate candidate = new Candidate(entry, new ItemName(name),
                    new Publication(found.format(), content, comment, false), found.details(),
                    charset == null ? null : charset.name(), found.takenFor(), found.specific());
            Candidate other = candidates.putIfAbsent(candidate.name(), candidate);
            if (other != null) {
                addFlaw(entry, name, ImportError.of("has the name of " + other.entry(),
                        "each item once: rename one, or set keepExtensions for files that no starter reads"));
                return;
            }
            if (candidates.size() > ImportLimits.MAX_ITEMS) {
                throw new UnusableArchiveException("", "has more than " + ImportLimits.MAX_ITEMS + " items",
                        "at most as many");
            }
        } catch (InvalidDocumentException e) {
            invalid.add(new FileDocument(entry, name, found.format(), found.content(), Map.of()));
            addFlaw(entry, name, new ImportError(e.flaw().line(), e.flaw().column(), e.flaw().problem(),
                    e.flaw().expected()));
        } catch (InvalidArgumentException e) {
            addFlaw(entry, name, ImportError.of("has " + (e.field().equals("item") ? "the name " : "") + e.value(),
                    e.expected()));
        }
    }

    /** Adds a file as plain text. It never fails the import: one that cannot be an item is ignored with the reason. */
    void addResource(ArchiveEntry entry, String name, ItemDetails details) {
        try {
            if (has(new ItemName(name))) {
                ignore(entry.place(), "another file is the item " + name);
                return;
            }
            DecodedText text = entry.text(ImportLimits.MAX_DOCUMENT_BYTES, encoding);
            whyNoResource(text.text()).ifPresentOrElse(reason -> ignore(entry.place(), reason), () -> add(entry.place(),
                    name, text.charset(), new Found(DocumentFormat.TEXT, text.text(), details, "plain text resource")));
        } catch (InvalidArgumentException e) {
            ignore(entry.place(), "its path is not a valid item name: expected " + e.expected());
        } catch (MalformedEntryException e) {
            ignore(entry.place(), e.flaw().problem());
        }
    }

    private static Optional<String> whyNoResource(String text) {
        if (text.indexOf('\0') >= 0) {
            return Optional.of("is binary");
        }
        if (LfsPointer.matches(text)) {
            return Optional.of(LfsPointer.PROBLEM);
        }
        if (text.contains("PRIVATE KEY-----")) {
            return Optional.of("has a private key: publish it as a secret");
        }
        return text.contains(SecretText.MASK) || SecretText.hasToken(text)
                || DocumentSecrets.withoutPlaintext(DocumentFormat.TEXT, text).isEmpty()
                        ? Optional.of("has the mark of a secret that cannot be encrypted")
                        : Optional.empty();
    }

    /** Turns an item into an entry that cannot be imported. */
    void reject(Candidate candidate, ImportError flaw) {
        candidates.values().removeIf(one -> one.entry().equals(candidate.entry()));
        addFlaw(candidate.entry(), candidate.name().value(), flaw);
    }

    /** Adds the schema of an item, or records its error. */
    void addSchema(String entry, String name, String text) {
        try {
            ItemSchemas.requireValid(text);
            schemas.put(new ItemName(name), text);
        } catch (InvalidArgumentException e) {
            addFlaw(entry, name, ImportError.of("has the " + e.field() + " " + e.value(), e.expected()));
        }
    }

    /** Returns the plaintext of the encrypted secrets that are copied, in a modifiable map. It must never be exposed. */
    Map<String, String> secrets() {
        return secrets;
    }

    /** Returns the schemas by item, in a modifiable map. */
    Map<ItemName, String> schemas() {
        return schemas;
    }

    /** Adds an entry that cannot be imported. */
    void addFlaw(String entry, @Nullable String name, ImportError flaw) {
        rest.add(new ImportedItem(entry, name, Outcome.MALFORMED, null, null, null, null, flaw));
    }

    /**
     * Adds an entry that is not configuration.
     *
     * @param reason why it is ignored, for the report
     */
    void ignore(String entry, String reason) {
        rest.add(new ImportedItem(entry, null, Outcome.IGNORED, null, null, reason, null, null));
    }

    /** Records the namespace that the items were exported or copied from. */
    void setOrigin(String namespace) {
        origin = namespace;
    }

    /** Returns whether the items come from another namespace of Roster. */
    boolean isCopyInto(NamespaceName target) {
        return origin != null && !origin.equals(target.value());
    }

    /** Returns whether an item of a name was found. */
    boolean has(ItemName name) {
        return candidates.containsKey(name);
    }

    /** Returns the items, by name. */
    Collection<Candidate> candidates() {
        return candidates.values();
    }

    /** Returns the malformed and ignored entries, in the order found. */
    List<ImportedItem> rest() {
        return rest;
    }

    /** Sorts the malformed and ignored entries into the order of their archive. */
    void sortRest(List<ArchiveEntry> entries) {
        Map<String, Integer> order = new HashMap<>();
        entries.forEach(entry -> order.putIfAbsent(entry.place(), order.size()));
        rest.sort(Comparator.comparingInt(item -> order.getOrDefault(item.entry(), order.size())));
    }

    /** Returns the malformed entries whose text is not valid in its format. */
    List<FileDocument> invalid() {
        return invalid;
    }

    /** Returns the number of malformed entries. */
    long malformed() {
        return rest.stream().filter(item -> item.outcome() == Outcome.MALFORMED).count();
    }

    /** Adds the warnings about each document to its line in the report. */
    void warn(Function<Candidate, String> warnings) {
        candidates.replaceAll((_, one) -> one.with(one.publication(), warnings.apply(one)));
    }
}
