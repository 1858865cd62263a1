package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.GitRevisions;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.PendingChange;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files of a namespace's applied commit, at one revision. Checks no access. Valid as long as its store view. */
public final class GitTree {
    /** Longest path of a file; in UTF-8 it fits a key. */
    static final int MAX_PATH_CHARACTERS = 512;
    /** Upper case sorts first, so few keys need to be looked at. */
    private static final int MAX_SAME_STEM = 32;

    private final ReadView view;
    private final NamespaceName namespace;
    private final AppliedCommit applied;

    private GitTree(ReadView view, NamespaceName namespace, AppliedCommit applied) {
        this.view = view;
        this.namespace = namespace;
        this.applied = applied;
    }

    /** Returns the files of a namespace, empty if it is not Git-backed or has no commit yet. */
    public static Optional<GitTree> find(ReadView view, NamespaceName namespace) {
        return AppliedCommit.find(view, namespace).map(applied -> new GitTree(view, namespace, applied));
    }

    /** Returns the trees of all namespaces that have a commit, ordered by namespace. */
    public static List<GitTree> all(ReadView view) {
        return GitMark.following(view).stream().flatMap(namespace -> find(view, namespace).stream()).toList();
    }

    /** Returns why a Git-backed namespace has neither a commit nor items, else empty. Reveals no URL or file. */
    public static Optional<String> whyMissing(ReadView view, NamespaceName namespace) {
        if (view.find(GitMark.of(namespace)).isEmpty() || view.find(GitKeys.applied(namespace)).isPresent()
                || !new ConfigView(view).itemKeys(namespace, null, _ -> true, 1).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Fetch.find(view, namespace).map(Fetch::failure).map(failure -> switch (failure.cause()) {
            case UNREACHABLE -> "the branch cannot be fetched";
            case REFUSED -> "the commit was refused";
            case UNCONFIRMED -> "the commit waits for an admin";
        }).orElse("the first fetch has not ended"));
    }

    public NamespaceName namespace() {
        return namespace;
    }

    public String url() {
        return applied.location().url();
    }

    public String branch() {
        return applied.location().branch();
    }

    /** Returns the folder of the repository that all paths are below, empty for its top. */
    public String folder() {
        return applied.location().folder();
    }

    /** Returns the id of the commit. */
    public String commit() {
        return applied.commit().id();
    }

    /** Returns the store revision at which the files last changed. One commit may be published in several steps. */
    public long revision() {
        return GitMark.appliedAt(view, namespace).orElseThrow();
    }

    /** Returns the search paths as they were written. The top is always searched, and is not among them. */
    public List<String> searchPaths() {
        return applied.location().searchPaths();
    }

    /** Returns the paths of broken files that have no good version. */
    public List<String> unavailable() {
        return applied.unavailable();
    }

    /** Returns the paths of the published files. */
    public List<String> paths() {
        return Stream.concat(view.read(GitKeys.files(namespace), Integer.MAX_VALUE).keys().stream()
                .map(file -> GitKeys.path(file.key())), notYetDeleted().keySet().stream()).distinct().toList();
    }

    /** Returns the items of deleted files that the default plan still keeps, by path. */
    private Map<String, ItemKey> notYetDeleted() {
        Map<String, ItemKey> files = new TreeMap<>();
        PendingChange.all(view, namespace).stream().filter(PendingChange::deletes).map(PendingChange::item)
                .forEach(item -> TrackedFile.formerPath(view, namespace, item.name())
                        .ifPresent(path -> files.put(path, item)));
        return files;
    }

    /** Returns the item that holds a file, empty if there is no such file. {@code a.yml} also finds {@code a.YML}. */
    public Optional<ItemKey> item(String path) {
        if (path.length() > MAX_PATH_CHARACTERS) {
            return Optional.empty();
        }
        KeyRange sameStem = KeyRange.prefix(GitKeys.file(namespace, path.substring(0, path.lastIndexOf('.') + 1)));
        return view.find(GitKeys.file(namespace, path))
                .or(() -> view.read(sameStem, MAX_SAME_STEM).keys().stream()
                        .filter(file -> GitRevisions.lookupPath(GitKeys.path(file.key())).equals(path)).findFirst())
                .map(file -> new ItemKey(namespace, TrackedFile.read(file.value()).item()))
                .or(() -> Optional.ofNullable(notYetDeleted().get(path)));
    }
}
