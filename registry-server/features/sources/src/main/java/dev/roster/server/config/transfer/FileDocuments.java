package dev.roster.server.config.transfer;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemNotes;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.ImportReport.ImportedItem;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Map;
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

    /**
     * The text that an entry gives an item. It need not be valid.
     *
     * @param labels those that the item needs, so that an export has the file's name
     */
    public record FileDocument(String entry, String item, DocumentFormat format, String content,
            Map<String, String> labels) {}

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
        ReadView view = store.view();
        boolean followsGit = view.find(GitMark.of(namespace)).isPresent();
        Set<String> invalid = findings.invalid().stream().map(FileDocument::entry).collect(Collectors.toSet());
        return new Reading(
                Stream.concat(findings.candidates().stream()
                        .map(one -> new FileDocument(one.entry(), one.name().value(),
                                one.publication().format(), one.publication().content(),
                                followsGit || !caller.may(Role.EDITOR, new ItemKey(namespace, one.name()).place())
                                        ? Map.<String, String>of()
                                        : labels(view, new ItemKey(namespace, one.name()), one, options))),
                        findings.invalid().stream()).toList(),
                findings.rest().stream().filter(one -> !invalid.contains(one.entry())).toList());
    }

    /** A file for an item that the user has chosen may be a draft or a copy, so it renames nothing. */
    private static Map<String, String> labels(ReadView view, ItemKey item, ImportPlan.Candidate found,
            SourceOptions options) {
        String path = found.details().labels().get(ExportedFiles.LABEL);
        String usual = DocumentFile.nameFor(item.name().value(), found.publication().format());
        String noted = ItemNotes.read(view, item).labels().getOrDefault(ExportedFiles.LABEL, usual);
        return path == null || path.equals(noted)
                || (options.location().item() != null && !(noted.equals(usual) && path.startsWith(item.name() + ".")))
                        ? Map.of()
                        : Map.of(ExportedFiles.LABEL, path);
    }
}
