package dev.roster.server.config.git;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.PendingChange;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.git.Fetch.Cause;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.Layout.Slot;
import dev.roster.server.config.git.Repositories.Ancestry;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out what has become of a commit in a namespace. Thread-safe; blocks on the repository and the store. */
public final class CommitOutcomes {
    /** Limit (Git): Generations of a branch in which {@code git wait} finds a commit. */
    static final int MAX_DEPTH = 128;

    private final Store store;
    private final GitAccess access;
    private final GitFetcher fetcher;

    /**
     * What has become of a commit.
     *
     * @param inBranch whether the branch has it
     * @param failure why it is not published completely, null if it is
     * @param undone the files that it changed, and that a later commit has changed back
     * @param versions the latest versions of the items that it changed
     */
    public record CommitOutcome(boolean inBranch, @Nullable Failure failure, List<String> undone,
            SortedMap<ItemName, ReleaseEntry> versions) {}

    public CommitOutcomes(Store store, GitAccess access, GitFetcher fetcher) {
        this.store = store;
        this.access = access;
        this.fetcher = fetcher;
    }

    /** Fetches the branch, and looks for the commit. A reader may, since the next poll would publish the same. */
    public CommitOutcome fetch(Caller caller, NamespaceName namespace, String commit) {
        caller.require(Role.READER, AccessScope.every(Kind.ITEMS, namespace));
        if (!commit.matches("[0-9a-f]{40}")) {
            throw new InvalidArgumentException("commit", commit, "the id of a commit, all 40 digits");
        }
        fetcher.fetch(namespace, null);
        return access.inTurn(namespace, () -> {
            ReadView view = store.view();
            GitSource source = GitSource.get(view, namespace);
            Failure failure = Fetch.find(view, namespace).map(Fetch::failure).orElse(null);
            if (failure != null && failure.cause() == Cause.UNREACHABLE) {
                throw new GitUnavailableException(failure.reason());
            }
            String published = AppliedCommit.find(view, namespace)
                    .filter(one -> one.location().equals(source.location())).map(one -> one.commit().id()).orElse("");
            return outcome(store.view(), namespace, commit, ancestry(namespace, source, commit, published), failure);
        });
    }

    /** The commit is nearly always the head, and then only its parent is needed. */
    private Ancestry ancestry(NamespaceName namespace, GitSource source, String commit, String published) {
        try {
            for (int depth = 2;; depth *= 8) {
                Ancestry found = access.fetchAncestry(namespace, source, depth, commit, published);
                if (!found.cutOff() || depth >= MAX_DEPTH) {
                    return found;
                }
            }
        } catch (FailedException e) {
            throw new GitUnavailableException(e.failure().reason());
        }
    }

    private static CommitOutcome outcome(ReadView view, NamespaceName namespace, String commit, Ancestry found,
            @Nullable Failure failure) {
        if (!found.found()) {
            return new CommitOutcome(false, null, List.of(), new TreeMap<>());
        }
        if (!found.published() && failure == null) {
            throw new GitUnavailableException("The branch has moved during the fetch");
        }
        List<String> changed = Stream.of(found.before(), found.files()).flatMap(files -> files.keySet().stream())
                .filter(path -> !Objects.equals(found.before().get(path), found.files().get(path))).distinct().sorted()
                .toList();
        Map<String, TrackedFile> tracked = TrackedFile.all(view, namespace);
        // The fault of a later commit does not matter, unless it holds back a file of this one.
        boolean failed = failure != null && (!found.published() || found.files().equals(found.atHead())
                || changed.stream().anyMatch(path -> {
                    String blob = tracked.containsKey(path) ? tracked.get(path).blob().split("\\+", -1)[0] : null;
                    return !Objects.equals(blob, found.files().get(path))
                            && !Objects.equals(blob, found.atHead().get(path));
                }));
        return new CommitOutcome(true, failed ? failure : null, changed.stream()
                .filter(path -> Objects.equals(found.before().get(path), found.atHead().get(path))).toList(),
                versions(view, namespace, commit, found, Set.copyOf(changed)));
    }

    /** A fetch publishes all commits of a push at once, and names the last one in the comments of the versions. */
    private static SortedMap<ItemName, ReleaseEntry> versions(ReadView view, NamespaceName namespace, String commit,
            Ancestry found, Set<String> changed) {
        Layout layout = new Layout(GitSource.get(view, namespace).location());
        Set<ItemKey> touched = new HashSet<>();
        for (Map<String, String> files : List.of(found.before(), found.files())) {
            Map<String, Slot> slots = layout.of(files.keySet());
            slots.forEach((path, slot) -> {
                if (changed.contains(path) || Layout.joinedTo(path, slots).stream().anyMatch(changed::contains)) {
                    touched.add(new ItemKey(namespace, slot.item()));
                }
            });
        }
        ConfigView items = new ConfigView(view);
        SortedMap<ItemName, ReleaseEntry> versions = new TreeMap<>();
        Stream.concat(touched.stream(), items.itemKeys(namespace, null, _ -> true, CommitReader.MAX_FILES).stream())
                .forEach(item -> PendingChange.find(view, item).flatMap(one -> items.findEntry(item, one.version()))
                        .or(() -> items.findLast(item))
                        .filter(last -> touched.contains(item) || String.valueOf(last.comment()).contains(commit))
                        .ifPresent(last -> versions.put(item.name(), last)));
        return versions;
    }
}
