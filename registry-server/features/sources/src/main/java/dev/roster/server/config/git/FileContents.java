package dev.roster.server.config.git;

import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.Publication;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.LfsPointer;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.config.git.Repositories.Entry;
import dev.roster.server.config.git.Repositories.Snapshot;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.config.secret.SecretPlace;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.transfer.JoinedFiles;
import dev.roster.server.config.transfer.JoinedFiles.Part;
import dev.roster.server.config.transfer.MalformedEntryException;
import dev.roster.server.store.ReadView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decodes and validates the files of one commit. Not thread-safe. */
final class FileContents {
    /** Twice what may be published, since files that turn out to be binary are read as well. */
    private static final long MAX_READ_BYTES = 2L * ChangePlan.Size.PARTS.maxContentBytes();

    private final ReadView view;
    private final NamespaceName namespace;
    private final Snapshot branch;
    private final SecretVault vault;
    private long readBytes;

    /** What a file turned out to be. */
    sealed interface Content {}

    /**
     * A file that can be published.
     *
     * @param sealed its text with secrets encrypted
     * @param error why it is plain text although its extension names a format, else null
     * @param warnings each has a line
     */
    record Usable(Publication publication, String sealed, @Nullable FileWarning error,
            List<FileWarning> warnings) implements Content {}

    record Unusable(FileWarning error) implements Content {}

    FileContents(ReadView view, NamespaceName namespace, Snapshot branch, SecretVault vault) {
        this.view = view;
        this.namespace = namespace;
        this.branch = branch;
        this.vault = vault;
    }

    /** Lists the files; throws {@link FailedException} if there are too many. */
    List<Entry> list() {
        List<Entry> files = branch.files(CommitReader.MAX_FILES + 1);
        if (files.size() > CommitReader.MAX_FILES) {
            throw FailedException.refused(branch.head(), "There are more than " + CommitReader.MAX_FILES
                    + " files. Name the folder that holds the configuration, or exclude files", List.of());
        }
        return files;
    }

    /** Reads a file with those that Spring reads before it. One of these that is no valid document is left out. */
    Content read(Entry file, List<Entry> joined, Function<String, Slot> slots, BiPredicate<String, String> mayBeText) {
        Function<Entry, Content> alone = one -> read(one, slots.apply(one.path()),
                text -> mayBeText.test(one.path(), text));
        Content content = alone.apply(file);
        List<Part> parts = new ArrayList<>();
        for (Entry one : joined) {
            if (alone.apply(one) instanceof Usable usable && usable.error() == null) {
                parts.add(part(one, usable));
            }
        }
        if (parts.isEmpty() || !(content instanceof Usable own) || own.error() != null) {
            return content;
        }
        parts.add(part(file, own));
        try {
            return new Usable(
                    new Publication(DocumentFormat.YAML, JoinedFiles.join(parts), branch.head().comment(), false),
                    own.sealed(), null, own.warnings());
        } catch (MalformedEntryException | InvalidDocumentException | InvalidArgumentException e) {
            return unusable(file.path(), "cannot be joined with " + parts.getFirst().name() + ". Make them one file");
        }
    }

    private static Part part(Entry file, Usable content) {
        return new Part(file.path().substring(file.path().lastIndexOf('/') + 1), content.publication().content());
    }

    /**
     * Reads a file.
     *
     * @param mayBeText whether a text that is invalid in its format is kept as plain text
     * @throws FailedException if too much has been read
     */
    Content read(Entry file, Slot slot, Predicate<String> mayBeText) {
        String path = file.path();
        if (!file.isPlain()) {
            return unusable(path,
                    "is a submodule, or a symbolic link that is circular or has no target in the repository");
        }
        if (path.length() > GitTree.MAX_PATH_CHARACTERS) {
            return unusable(path, "has a path of more than " + GitTree.MAX_PATH_CHARACTERS + " characters");
        }
        byte[] bytes = branch.read(file, Publication.MAX_CONTENT_BYTES).orElse(null);
        if (bytes == null) {
            return unusable(path, "is larger than " + Publication.MAX_CONTENT_BYTES + " bytes");
        }
        readBytes += bytes.length;
        if (readBytes > MAX_READ_BYTES) {
            throw FailedException.refused(branch.head(),
                    "The files that differ have more than " + MAX_READ_BYTES + " bytes together", List.of());
        }
        try {
            return parse(path, slot, bytes, mayBeText);
        } catch (MalformedTextException e) {
            return new Unusable(FileWarning.of(path, e, "If it is text, save it as UTF-8"));
        } catch (InvalidDocumentException e) {
            return new Unusable(FileWarning.of(path, e.flaw()));
        } catch (MisplacedSecretException e) {
            return new Unusable(FileWarning.of(path, e.flaw()));
        } catch (SecretException e) {
            return unusable(path, "has a secret that cannot be encrypted: " + e.getMessage());
        } catch (InvalidArgumentException e) {
            return unusable(path, "expected " + e.expected());
        }
    }

    private Content parse(String path, Slot slot, byte[] bytes, Predicate<String> mayBeText) {
        List<FileWarning> warnings = new ArrayList<>();
        String text = decode(path, slot.format(), bytes, warnings);
        if (text.indexOf('\0') >= 0) {
            return unusable(path, "has zero bytes. If it is text, save it as UTF-8");
        }
        if (LfsPointer.matches(text)) {
            return unusable(path, LfsPointer.PROBLEM + ". Commit the file without LFS");
        }
        Publication publication;
        FileWarning error = null;
        try {
            publication = new Publication(slot.format(), text, branch.head().comment(), false);
        } catch (InvalidDocumentException e) {
            if (!mayBeText.test(text)) {
                throw e;
            }
            publication = new Publication(DocumentFormat.TEXT, text, branch.head().comment());
            error = FileWarning.of(path, e.flaw());
        }
        FileWarning.summary(path, publication.duplicateKeys()).ifPresent(warnings::add);
        FileWarning.summary(path, publication.format().surprises(publication.content())).ifPresent(warnings::add);
        FileWarning.summary(path,
                ReferenceRules.warning(publication.content()).stream().toList())
                .ifPresent(warnings::add);
        SecretPlace place = new SecretPlace(namespace, slot.item().value());
        return new Usable(publication,
                vault.seal(view, place, publication.format(), publication.unmarked().content()).content(),
                error, warnings);
    }

    private static String decode(String path, DocumentFormat format, byte[] bytes, List<FileWarning> warnings) {
        try {
            return DecodedText.of(bytes, null).declaringUtf8().text();
        } catch (MalformedTextException e) {
            if (format != DocumentFormat.PROPERTIES) {
                throw e;
            }
            warnings.add(FileWarning.of(path, e, "It is read as ISO 8859-1, as Spring does"));
            return DecodedText.of(bytes, StandardCharsets.ISO_8859_1).text();
        }
    }

    private static Content unusable(String path, String why) {
        return new Unusable(FileWarning.of(path, why));
    }
}
