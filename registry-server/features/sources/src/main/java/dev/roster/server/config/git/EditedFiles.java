package dev.roster.server.config.git;

import dev.roster.internal.DecodedText;
import dev.roster.internal.GitBlob;
import dev.roster.internal.MalformedTextException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.config.git.Repositories.Branch;
import dev.roster.server.config.git.Repositories.Entry;
import dev.roster.server.config.transfer.JoinedFiles;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files that changes of items write and delete. An item keeps its file, also across a deletion; a new one gets a file at the top. */
final class EditedFiles {
    private final NamespaceName namespace;
    private final Map<String, TrackedFile> tracked;
    private final Map<String, Entry> files = new HashMap<>();
    private final Set<String> paths = new HashSet<>();
    private final Map<String, Release> written = new TreeMap<>();
    private final Set<String> inLatin1 = new HashSet<>();
    private final Set<String> deleted = new TreeSet<>();

    EditedFiles(ReadView view, NamespaceName namespace, Branch branch, List<Release> versions) {
        this.namespace = namespace;
        this.tracked = TrackedFile.all(view, namespace);

        branch.files(CommitReader.MAX_FILES).forEach(file -> files.put(file.path(), file));
        paths.addAll(files.keySet());
        Map<ItemName, String> byItem = new HashMap<>();
        tracked.forEach((path, file) -> byItem.put(file.item(), path));
        for (Release version : versions) {
            String path = byItem.computeIfAbsent(version.item().name(), _ -> addFile(view, version));
            requireEditable(path, files.get(path));
            if (version.entry().action() == Action.DELETED) {
                deleted.add(path);
            } else if (bringsBackAnotherFormat(path, JoinedFiles.ownFile(path, version))) {
                deleted.add(path);
                written.put(add(newPath(path.substring(0, path.lastIndexOf('.')), version.entry().format())), version);
            } else {
                written.put(path, JoinedFiles.ownFile(path, version));
            }
        }
        versions.forEach(
                version -> requireOwnChange(view, Objects.requireNonNull(byItem.get(version.item().name())), version));
        paths.removeAll(deleted);
        written.keySet().stream().filter(path -> path.endsWith(".properties") && files.containsKey(path)
                && isLatin1(branch, Objects.requireNonNull(files.get(path)))).forEach(inLatin1::add);
    }

    /** What an item has from the files that are joined to its own changes only together with one of them. */
    private void requireOwnChange(ReadView view, String path, Release version) {
        String next = JoinedFiles.before(path, version.content());
        String stem = path.substring(0, path.lastIndexOf('.') + 1);
        boolean together = written.keySet().stream().anyMatch(other -> !other.equals(path) && other.startsWith(stem));
        if (!next.isEmpty() && !together && new ConfigView(view)
                .findRelease(version.item()).filter(now -> now.content().startsWith(next)).isEmpty()) {
            throw new FollowsGitException(namespace, "item " + version.item().name() + " changes only the file " + path
                    + ", its last part. For the rest, change the item of the other file, such as "
                    + stem + "yml");
        }
    }

    /** A commit may convert a file between YAML and properties, so the way back has to do that too. */
    private static boolean bringsBackAnotherFormat(String path, Release version) {
        Set<DocumentFormat> formats = EnumSet.of(Layout.format(path), version.entry().format());
        return version.entry().action() == Action.ROLLED_BACK
                && formats.equals(EnumSet.of(DocumentFormat.YAML, DocumentFormat.PROPERTIES));
    }

    private void requireEditable(String path, @Nullable Entry file) {
        TrackedFile published = tracked.get(path);
        if (published != null && (file == null || !published.blob().startsWith(file.blob()))) {
            throw new FollowsGitException(namespace, "the file " + path
                    + " has changes that are held back. Fix or revert them in the repository first");
        }
        if (file != null && file.isLinked()) {
            throw new FollowsGitException(namespace,
                    "the file " + path + " is behind a symbolic link. Change the file that the link points to");
        }
    }

    private static String newPath(String name, DocumentFormat format) {
        return switch (format) {
            case YAML -> name + ".yml";
            case PROPERTIES -> name + ".properties";
            case JSON -> Layout.reservedName(name + ".json").isPresent() ? name + ".json" : name;
            case TOML, XML, TEXT -> name;
        };
    }

    private String addFile(ReadView view, Release version) {
        DocumentFormat format = version.entry().format();
        return add(TrackedFile.formerPath(view, namespace, version.item().name())
                .filter(former -> format == DocumentFormat.TEXT
                        || JoinedFiles.ownFile(former, version).entry().format() == Layout.format(former))
                .orElseGet(() -> newPath(version.item().name().value(), format)));
    }

    private String add(String path) {
        String folder = path + "/";
        if (paths.stream().anyMatch(other -> other.startsWith(folder)) || !paths.add(path)) {
            throw new FollowsGitException(namespace,
                    "it has something else called " + path + ". Give the item another name");
        }
        return path;
    }

    /** Rejects changes whose commit, when fetched, would be invalid or yield other items than those being stored. */
    void requireSameWhenFetched(GitLocation location) {
        written.keySet().stream().filter(location.filter().matcher().negate()).findFirst().ifPresent(path -> {
            throw new FollowsGitException(namespace, "its include and exclude patterns leave out the file " + path);
        });
        if (paths.size() > CommitReader.MAX_FILES || (written.isEmpty() && deleted.size() == tracked.size())) {
            throw new FollowsGitException(namespace, "it must keep 1 to " + CommitReader.MAX_FILES + " files");
        }
        new Layout(location).of(paths).forEach((path, slot) -> {
            Release version = written.get(path);
            TrackedFile file = tracked.get(path);
            if (version != null) {
                requireFit(path, slot, version);
            } else if (file != null && !file.item().equals(slot.item())) {
                throw new FollowsGitException(namespace,
                        "the change would rename the item of another file. Make it in the repository");
            }
        });
    }

    private void requireFit(String path, Slot slot, Release version) {
        DocumentFormat format = version.entry().format();
        boolean formatFits = format == slot.format() || (format == DocumentFormat.TEXT && !slot.isDocument());
        if (!slot.item().equals(version.item().name()) || !formatFits) {
            throw new FollowsGitException(namespace, "the file " + path + " would be read as item " + slot.item()
                    + " in format "
                    + slot.format().name().toLowerCase(Locale.ROOT)
                    + ". An item keeps its format, and one that is neither YAML nor properties has its extension in its name");
        }
        if (version.content().indexOf('\0') >= 0) {
            throw new FollowsGitException(namespace,
                    "the file " + path + " would be binary. Take the character U+0000 out");
        }
    }

    /** Returns contents by path. */
    Map<String, byte[]> written() {
        return written.keySet().stream().collect(Collectors.toMap(path -> path, this::bytes));
    }

    /** Properties in ISO 8859-1 stay so, since Spring reads such files that way. */
    private byte[] bytes(String path) {
        String text = Objects.requireNonNull(written.get(path)).content();
        if (!inLatin1.contains(path)) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        if (!StandardCharsets.ISO_8859_1.newEncoder().canEncode(text)) {
            throw new FollowsGitException(namespace, "the file " + path
                    + " is in ISO 8859-1, which lacks a character of the new text. Write it as a Unicode escape");
        }
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static boolean isLatin1(Branch branch, Entry file) {
        try {
            branch.read(file, Publication.MAX_CONTENT_BYTES).ifPresent(bytes -> DecodedText.of(bytes, null));
            return false;
        } catch (MalformedTextException e) {
            return true;
        }
    }

    /** Returns the id of the content that a file has in the branch, null if it is new. */
    @Nullable
    String blob(String path) {
        return Optional.ofNullable(files.get(path)).map(Entry::blob).orElse(null);
    }

    boolean isWritten(String path) {
        return written.containsKey(path);
    }

    Set<String> deleted() {
        return deleted;
    }

    /** Returns the operations that record the files as those of the applied commit. */
    List<Operation> tracking() {
        List<Operation> operations = new ArrayList<>();
        deleted.forEach(path -> operations.add(new DeleteKeys(GitKeys.file(namespace, path))));
        deleted.forEach(path -> Optional.ofNullable(tracked.get(path))
                .ifPresent(file -> operations.add(TrackedFile.rememberPath(namespace, file.item(), path))));
        written.forEach((path, version) -> operations.add(new PutKey(GitKeys.file(namespace, path),
                new TrackedFile(version.item().name(), GitBlob.id(bytes(path))).toValue())));
        return operations;
    }
}
