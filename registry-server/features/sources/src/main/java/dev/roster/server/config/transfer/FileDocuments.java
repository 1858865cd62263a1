package dev.roster.server.config.transfer;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.ImportReport.ImportedItem;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads files as an import would, for clients that check, compare and publish them item by item. Thread-safe. */
public final class FileDocuments {
    private final Store store;
    private final RepositoryFiles repositories;

    public FileDocuments(Store store, RepositoryFiles repositories) {
        this.store = store;
        this.repositories = repositories;
    }

    /** The text that an entry gives an item. It need not be valid. */
    public record FileDocument(String entry, String item, DocumentFormat format, String content) {}

    /** The documents of an archive, and the rest: entries that are skipped or cannot be read. */
    public record Reading(List<FileDocument> documents, List<ImportedItem> rest) {}

    /**
     * Reads an archive, and changes nothing.
     *
     * @throws ImportException if it cannot be read, or needs an option
     */
    public Reading read(Caller caller, NamespaceName namespace, byte[] archive, SourceOptions options) {
        caller.requireSomewhere(Role.READER, namespace, Kind.ITEMS);
        Findings findings = ArchiveReader.read(archive, ImportOptions.DEFAULT.with(options),
                new Destination(store.view(), caller, namespace, repositories)).findings();
        Set<String> invalid = findings.invalid().stream().map(FileDocument::entry).collect(Collectors.toSet());
        return new Reading(
                Stream.concat(findings.candidates().stream()
                        .map(one -> new FileDocument(one.entry(), one.name().value(),
                                one.publication().format(), one.publication().content())),
                        findings.invalid().stream()).toList(),
                findings.rest().stream().filter(one -> !invalid.contains(one.entry())).toList());
    }
}
