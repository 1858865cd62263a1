package dev.roster.server.config.git;

import dev.roster.internal.GitBlob;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.Repositories.Entry;
import dev.roster.server.config.git.Repositories.Snapshot;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.transfer.ZipFiles;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Judges a checkout by the code that would publish it as the branch's next commit. Changes nothing. Thread-safe. */
public final class CheckoutChecks {
    /** Marks a folder as a submodule. */
    private static final String SUBMODULE = "/.git";
    private static final Commit UNCOMMITTED = new Commit("0".repeat(40), "", "");

    private final Store store;
    private final ConfigReleases releases;
    private final InstantSource clock;

    /**
     * What the commit would do.
     *
     * @param items the item of each file, by path
     * @param failure why it would not be published completely, null if it would
     */
    public record Verdict(Map<String, ItemName> items, List<ItemChange> changes, List<FileWarning> notes,
            @Nullable Failure failure) {}

    public CheckoutChecks(Store store, ConfigReleases releases, InstantSource clock) {
        this.store = store;
        this.releases = releases;
        this.clock = clock;
    }

    /** Judges a zip of the folder that the namespace follows. */
    public Verdict check(Caller caller, NamespaceName namespace, byte[] archive) {
        caller.require(Role.READER, AccessScope.every(Kind.ITEMS, namespace));
        ReadView view = Outcome.await(store.linearizableView());
        GitSource source = GitSource.get(view, namespace);
        Predicate<String> included = source.location().filter().matcher();
        Checkout checkout = new Checkout(ZipFiles.read(archive,
                path -> !("/" + file(path)).contains("/.") && included.test(file(path))),
                caller.readsSecrets(namespace));
        Map<String, ItemName> items = new TreeMap<>();
        try {
            Difference difference = new CommitReader(view, namespace, source.settings(), checkout,
                    releases.vault().previewing())
                    .read(Portion.ALL, new HeldDeletions(releases::deletion, clock.instant()));
            new Layout(source.location()).of(checkout.contents.keySet().stream().map(CheckoutChecks::file).toList())
                    .forEach((path, slot) -> items.put(path, slot.item()));
            Failure unconfirmed = GitFetcher.unconfirmed(UNCOMMITTED, difference,
                    AppliedCommit.find(view, namespace).filter(one -> one.location().equals(source.location()))
                            .isEmpty(),
                    GitMark.isUnconfirmed(view, namespace));
            if (!difference.changes().isEmpty()) {
                var _ = GitFetcher.storing(UNCOMMITTED, () -> releases.preview(view,
                        _ -> GitFetcher.plan(UNCOMMITTED, difference, List.of(), List.of())));
            }
            return new Verdict(items, difference.changes(), FileWarning.kept(difference.notes()),
                    unconfirmed == null ? difference.failure() : unconfirmed);
        } catch (FailedException e) {
            return new Verdict(items, List.of(), List.of(), e.failure());
        }
    }

    private static String file(String path) {
        return path.endsWith(SUBMODULE) ? path.substring(0, path.length() - SUBMODULE.length()) : path;
    }

    private record Checkout(SortedMap<String, Optional<byte[]>> contents, boolean readsSecrets) implements Snapshot {
        @Override
        public Commit head() {
            return UNCOMMITTED;
        }

        @Override
        public List<Entry> files(int limit) {
            return contents.entrySet().stream().limit(limit).map(one -> new Entry(file(one.getKey()),
                    one.getValue().filter(this::mayBeCompared).map(GitBlob::id).orElse(UNCOMMITTED.id()),
                    !one.getKey().endsWith(SUBMODULE), false)).toList();
        }

        /** That a file with a secret is unchanged would confirm a guess. */
        private boolean mayBeCompared(byte[] content) {
            return readsSecrets
                    || !new String(content, StandardCharsets.ISO_8859_1).replace("\0", "").contains(SecretText.MARK);
        }

        @Override
        public Optional<byte[]> read(Entry file, int maxBytes) {
            return Objects.requireNonNull(contents.get(file.path())).filter(bytes -> bytes.length <= maxBytes);
        }
    }
}
