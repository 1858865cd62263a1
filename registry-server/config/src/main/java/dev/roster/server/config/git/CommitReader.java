package dev.roster.server.config.git;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigChecks;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.check.DocumentChecks;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.config.git.Repositories.Branch;
import dev.roster.server.config.git.Repositories.Entry;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes a commit's changes to a namespace, reading only files that differ from the applied commit. Single use. */
final class CommitReader {
    static final int MAX_FILES = ChangePlan.Size.PARTS.maxChanges();
    /** Twice what may be published, since files that turn out to be binary are read as well. */
    private static final long MAX_READ_BYTES = 2L * ChangePlan.Size.PARTS.maxContentBytes();

    private final NamespaceName namespace;
    private final Branch branch;
    private final ConfigView items;
    private final DocumentChecks checks;
    private final Map<String, TrackedFile> before;
    private final Map<String, TrackedFile> after = new LinkedHashMap<>();
    private final List<ItemChange> changes = new ArrayList<>();
    private final List<FileWarning> faults = new ArrayList<>();
    private final List<FileWarning> notes = new ArrayList<>();
    private final List<FileWarning> losses = new ArrayList<>();
    private long readBytes;

    /**
     * The changes of a valid commit.
     *
     * @param tracking stores the files that differ
     * @param paths the file of each item
     * @param losses existing items that are replaced or deleted
     */
    record Difference(List<ItemChange> changes, List<Operation> tracking, Map<ItemName, String> paths,
            List<FileWarning> notes,
            List<FileWarning> losses) {}

    CommitReader(ReadView view, NamespaceName namespace, Branch branch) {
        this.namespace = namespace;
        this.branch = branch;
        this.items = new ConfigView(view);
        // A user with push access must not be able to probe encrypted secrets through schema validation.
        this.checks = ConfigChecks.of(view);
        this.before = TrackedFile.all(view, namespace);
    }

    /**
     * Reads the head of the branch.
     *
     * @throws FailedException if the commit is invalid
     */
    Difference read(GitLocation location) {
        List<Entry> files = branch.files(MAX_FILES + 1);
        if (files.size() > MAX_FILES) {
            throw refused("There are more than " + MAX_FILES + " files. Name the folder that holds the configuration");
        }
        Map<String, Slot> slots = new Layout(location).of(files.stream().map(Entry::path).toList());
        files.forEach(file -> take(file, Objects.requireNonNull(slots.get(file.path()))));
        if (!faults.isEmpty()) {
            throw refused(faults.size() == 1 ? "1 file is broken" : faults.size() + " files are broken");
        }
        if (after.isEmpty()) {
            throw refused("There is no text file in "
                    + (location.folder().isEmpty() ? "the branch" : "the folder " + location.folder()));
        }
        Map<ItemName, String> paths = new HashMap<>();
        after.forEach((path, file) -> paths.put(file.item(), path));
        items.itemKeys(namespace, null, item -> !paths.containsKey(item.name()), MAX_FILES + 1).forEach(this::delete);
        return new Difference(changes, tracking(), paths, notes, losses);
    }

    private FailedException refused(String reason) {
        return FailedException.refused(branch.head(), reason, faults);
    }

    private void take(Entry file, Slot slot) {
        String path = file.path();
        if (slot.isDocument() && !slot.item().value().equals(slot.wanted())) {
            notes.add(FileWarning.of(path, "is the item " + slot.item() + ", since the name " + slot.wanted()
                    + " is taken or not allowed. Config server's clients read it; Roster's own do so only if they import that item"));
        }
        TrackedFile tracked = new TrackedFile(slot.item(), file.blob());
        if (file.isPlain() && tracked.equals(before.get(path))) {
            after.put(path, tracked);
            return;
        }
        try {
            text(file, slot).ifPresent(text -> {
                publish(path, slot, text);
                after.put(path, tracked);
            });
        } catch (InvalidDocumentException e) {
            faults.add(FileWarning.of(path, e.flaw()));
        } catch (InvalidArgumentException e) {
            faults.add(FileWarning.of(path, "expected " + e.expected()));
        }
    }

    private Optional<String> text(Entry file, Slot slot) {
        if (!file.isPlain()) {
            return unreadable(file, slot, "is a symbolic link or a submodule");
        }
        if (file.path().length() > GitTree.MAX_PATH_CHARACTERS) {
            return unreadable(file, slot, "has a path of more than " + GitTree.MAX_PATH_CHARACTERS + " characters");
        }
        byte[] bytes = branch.read(file, Publication.MAX_CONTENT_BYTES).orElse(null);
        if (bytes == null) {
            return unreadable(file, slot, "is larger than " + Publication.MAX_CONTENT_BYTES + " bytes");
        }
        readBytes += bytes.length;
        if (readBytes > MAX_READ_BYTES) {
            throw refused("The files that differ have more than " + MAX_READ_BYTES + " bytes together");
        }
        return decode(bytes, slot.format()).filter(text -> text.indexOf('\0') < 0)
                .or(() -> unreadable(file, slot, "is no text in UTF-8"));
    }

    private static Optional<String> decode(byte[] bytes, DocumentFormat format) {
        try {
            return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            // Spring Boot reads properties files as ISO 8859-1.
            return format == DocumentFormat.PROPERTIES
                    ? Optional.of(new String(bytes, StandardCharsets.ISO_8859_1))
                    : Optional.empty();
        }
    }

    /** An error for documents and previously published files, which applications need; else only a warning. */
    private Optional<String> unreadable(Entry file, Slot slot, String why) {
        if (slot.isDocument() || before.containsKey(file.path())) {
            faults.add(FileWarning.of(file.path(), why));
        } else {
            notes.add(FileWarning.of(file.path(), "is left out: it " + why));
        }
        return Optional.empty();
    }

    private void publish(String path, Slot slot, String text) {
        ItemKey item = new ItemKey(namespace, slot.item());
        Release current = items.findRelease(item).orElse(null);
        Publication publication = publication(slot, text, current);
        if (current != null && isSame(current, publication)) {
            return;
        }
        publication.requireAllowed(item, checks);
        changes.add(new ItemChange.Publish(item, publication,
                current == null ? new Expectation.Absent() : new Expectation.Version(current.entry().version())));
        if (current != null) {
            losses.add(FileWarning.of(item.name().value(), "is replaced by " + path));
        }
    }

    /** Other files may be templates and fall back to plain text. One that was valid in its format must stay so. */
    private Publication publication(Slot slot, String text, @Nullable Release current) {
        String comment = branch.head().comment();
        try {
            return new Publication(slot.format(), text, comment);
        } catch (InvalidDocumentException e) {
            if (slot.isDocument() || (current != null && current.entry().format() == slot.format())) {
                throw e;
            }
            return new Publication(DocumentFormat.TEXT, text, comment);
        }
    }

    /** A file with a plaintext secret never equals the stored one, so that the secret cannot be guessed. */
    private static boolean isSame(Release current, Publication publication) {
        return current.entry().format() == publication.format() && current.content().equals(publication.content());
    }

    private void delete(ItemKey item) {
        changes.add(new ItemChange.Delete(item, items.findLast(item).orElseThrow().version(), branch.head().comment()));
        losses.add(FileWarning.of(item.name().value(), "is deleted, since no file stands for it"));
    }

    private List<Operation> tracking() {
        List<Operation> operations = new ArrayList<>();
        before.keySet().stream().filter(path -> !after.containsKey(path))
                .forEach(path -> operations.add(new DeleteKeys(GitKeys.file(namespace, path))));
        after.forEach((path, file) -> {
            if (!file.equals(before.get(path))) {
                operations.add(new PutKey(GitKeys.file(namespace, path), file.toValue()));
            }
        });
        return operations;
    }
}
