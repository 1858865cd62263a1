package dev.roster.server.config.transfer;

import dev.roster.server.config.ItemDetails;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.LfsPointer;
import dev.roster.server.config.transfer.DocumentFile.Found;
import dev.roster.server.config.transfer.FileNames.Place;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads a folder of documents, such as a project or a Git working tree that Spring Cloud Config serves.
 * {@link FileNames} tells their items. Hidden files and folders, such as {@code .git}, are ignored.
 */
final class FilesReader implements SourceReader {
    private final Destination destination;

    FilesReader(Destination destination) {
        this.destination = destination;
    }

    @Override
    public void read(List<ArchiveEntry> entries, SourceOptions options, Findings findings) {
        Predicate<ArchiveEntry> hidden = entry -> entry.isHidden() && options.location().item() == null;
        List<ArchiveEntry> visible = entries.stream().filter(hidden.negate()).toList();
        FileNames names = new FileNames(options, destination);
        Optional<Function<ArchiveEntry, Place>> followed = names.inRepository(visible);
        Function<ArchiveEntry, Place> rule = followed.orElseGet(() -> names.of(visible));
        Map<List<String>, Map<ArchiveEntry, Place>> documents = new LinkedHashMap<>();
        Map<ArchiveEntry, Place> resources = new TreeMap<>(
                Comparator.comparing(ArchiveEntry::folder).thenComparing(ArchiveEntry::place));
        for (ArchiveEntry entry : entries) {
            try {
                Place place = hidden.test(entry) ? Place.skipped("hidden") : rule.apply(entry);
                if (place.name() == null) {
                    findings.ignore(entry.place(), place.takenFor());
                } else if (place.format() == null) {
                    resources.put(entry, place);
                } else {
                    documents.computeIfAbsent(
                            List.of(place.name(),
                                    JoinedFiles.isSpringFile(entry.name()) ? place.group() : entry.path()),
                            _ -> new LinkedHashMap<>()).put(entry, place);
                }
            } catch (MalformedEntryException e) {
                findings.addFlaw(entry.place(), null, e.flaw());
            }
        }
        documents.forEach((key, files) -> {
            ArchiveEntry first = JoinedFiles.lowestFirst(List.copyOf(files.keySet())).getFirst();
            Place place = Objects.requireNonNull(files.get(first));
            if (files.size() > 1) {
                findings.addJoined(List.copyOf(files.keySet()), key.getFirst(), text -> new Found(DocumentFormat.YAML,
                        text, ExportedFiles.details(place.path()), place.takenFor()));
            } else {
                // Git sync reads properties as Spring does.
                findings.addFile(first, key.getFirst(),
                        followed.isPresent() && place.format() == DocumentFormat.PROPERTIES
                                ? StandardCharsets.ISO_8859_1
                                : null,
                        text -> destination.item(key.getFirst()).map(Release::content)
                                .filter(now -> followed.isPresent() && !JoinedFiles.before(first.name(), now).isEmpty())
                                .map(now -> new Found(DocumentFormat.YAML,
                                        JoinedFiles.replaceLast(first.name(), now, text),
                                        place.takenFor()))
                                .orElseGet(() -> document(first, place, text, options.location())));
            }
        });
        // Last, so that a resource never takes the name of a document. Those at the top win, as in Config server.
        resources.forEach((entry, place) -> findings.addResource(entry, Objects.requireNonNull(place.name()),
                ExportedFiles.details(place.path())));
    }

    private Found document(ArchiveEntry entry, Place place, String text, FileLocation location) {
        DocumentFormat format = Objects.requireNonNull(place.format());
        ItemDetails details = ExportedFiles.details(place.path());
        if (LfsPointer.matches(text)) {
            throw new MalformedEntryException(ImportError.of(LfsPointer.PROBLEM, "the file itself: run git lfs pull"));
        }
        if (location.selected() && JoinedFiles.names(text).isEmpty()) {
            requireWhole(entry, Objects.requireNonNull(place.name()));
        }
        // The Apollo portal exports a single namespace as an item list in a file that is named like a document.
        if (ApolloItems.isList(format, text)) {
            return new Found(format, ApolloItems.document(format, text), details,
                    place.takenFor() + ", in the form in which Apollo exports a namespace");
        }
        if (JsonList.isOne(format, text)) {
            return new Found(DocumentFormat.TEXT, text, details, place.takenFor() + ", " + JsonList.TAKEN_FOR);
        }
        boolean mayBeText = place.mayBeText() || (format == DocumentFormat.YAML && !location.selected()
                && !entry.name().startsWith(FileNames.SHARED)
                && (UnrelatedFiles.isOfAnotherTool(entry.path(), text) || UnrelatedFiles.isList(text)));
        return mayBeText && format.check(text).isPresent()
                ? new Found(DocumentFormat.TEXT, text, details, "plain text, since it is no Spring configuration")
                : new Found(format, text, details, place.takenFor());
    }

    /** One of the files of an item would take the properties of the others away. */
    private void requireWhole(ArchiveEntry entry, String item) {
        List<String> files = destination.item(item).map(release -> JoinedFiles.names(release.content()))
                .orElse(List.of());
        if (files.stream().anyMatch(file -> ("/" + file).endsWith("/" + entry.name()))) {
            throw new MalformedEntryException(ImportError.of("is only a part of the item " + item,
                    String.join(" and ", files) + " together, or their folder"));
        }
    }
}
