package dev.roster.server.config.git;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.DocumentChange;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.Fetch.Cause;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Repositories.Branch;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.store.ReadView;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns changes of items into the files of a pull request. It never changes a branch that a namespace follows, and leaves
 * validation to the check of the pull request. Thread-safe; blocks on the repository.
 */
public final class GitProposals {
    private final GitAccess access;
    private final GitFetcher fetcher;

    /**
     * The files of a change.
     *
     * @param commit that of the new branch, null if none was asked for
     * @param neededSecrets what the new versions refer to and the namespace cannot resolve
     */
    public record Proposal(GitLocation location, @Nullable Commit commit, List<File> files,
            List<String> neededSecrets) {}

    /**
     * A file that changes.
     *
     * @param path from the top of the repository
     * @param replaces Git's id of its content in the branch, null if it is new
     * @param content in Base64, null if it is deleted
     */
    public record File(String path, @Nullable String replaces, @Nullable String content) {}

    public GitProposals(GitAccess access, GitFetcher fetcher) {
        this.access = access;
        this.fetcher = fetcher;
    }

    /** Returns whether a namespace follows a repository and takes no edits. */
    public static boolean areRequired(ReadView view, NamespaceName namespace) {
        return GitSource.find(view, namespace).filter(one -> one.settings().edits() == GitSource.Edits.REFUSE)
                .isPresent();
    }

    /** Publishes the head of the branch, which a proposal has to start from. Checks no access. */
    public void catchUp(NamespaceName namespace) {
        fetcher.fetch(namespace, null);
    }

    /**
     * Computes the files. Checks no access.
     *
     * @param versions the next version of each item, all of one namespace
     * @param branch the new branch to push them to, null for none
     */
    public Proposal propose(ReadView view, List<Release> versions, @Nullable String branch, String author,
            String message, Instant at) {
        NamespaceName namespace = versions.getFirst().item().namespace();
        GitSource source = GitSource.get(view, namespace);
        GitLocation location = source.location();
        if (branch != null) {
            requireUnfollowed(view, new GitLocation(location.url(), branch, "", List.of()));
        }
        List<String> needed = versions.stream().flatMap(version -> checkSecrets(view, version).stream()).toList();
        return access.inTurn(namespace, () -> {
            try (Branch head = access.fetch(namespace, source)) {
                EditedFiles edited = new EditedFiles(view, namespace, head, versions);
                edited.requireSameWhenFetched(location);
                Map<String, byte[]> written = edited.written();
                String top = location.folder().isEmpty() ? "" : location.folder() + "/";
                List<File> files = Stream.concat(written.keySet().stream(), edited.deleted().stream()).sorted()
                        .map(path -> new File(top + path, edited.blob(path),
                                written.containsKey(path)
                                        ? Base64.getEncoder().encodeToString(written.get(path))
                                        : null))
                        .toList();
                return new Proposal(location, branch == null
                        ? null
                        : GitAccess.idle(() -> head.pushAs(branch, written, edited.deleted(), author, message, at)),
                        files, needed);
            } catch (FailedException e) {
                throw e.failure().cause() == Cause.REFUSED
                        ? new FollowsGitException(namespace, "nothing was pushed. " + e.failure().reason())
                        : new GitUnavailableException(namespace, e.failure().reason());
            }
        });
    }

    private static void requireUnfollowed(ReadView view, GitLocation wanted) {
        if (GitMark.following(view).stream().map(one -> GitSource.get(view, one).location())
                .anyMatch(one -> one.url().equals(wanted.url()) && one.branch().equals(wanted.branch()))) {
            throw new InvalidArgumentException("branch", wanted.branch(), "a new branch, which no namespace follows");
        }
    }

    /** Rejects a version that would put a secret into a file, and returns the references that have no value. */
    private Optional<String> checkSecrets(ReadView view, Release version) {
        ItemKey item = version.item();
        // The id of a file with a secret would let a reader confirm a guess.
        if (Stream.concat(Stream.of(version), new ConfigView(view).findRelease(item).stream())
                .anyMatch(one -> SecretText.hasToken(one.content()))) {
            throw secretIn(item, "has an encrypted value");
        }
        if (version.entry().action() == ReleaseEntry.Action.DELETED) {
            return Optional.empty();
        }
        DocumentFormat format = version.entry().format();
        new DocumentChange(view, item, new Publication(format, version.content(), null)).newPasswords().stream()
                .findFirst().ifPresent(password -> {
                    throw secretIn(item, "would get " + password.path() + " in plain text");
                });
        try {
            access.vault().previewing().references(view).require(item.secretPlace(), format, version.content());
            return Optional.empty();
        } catch (MisplacedSecretException e) {
            return Optional.of(item.name() + ": " + e.flaw().problem());
        }
    }

    /** Returns the rejection of a change whose file would have a secret. */
    public static FollowsGitException secretIn(ItemKey item, String problem) {
        return new FollowsGitException(item.namespace(), "item " + item.name() + " " + problem
                + ", and Roster writes no secret into a file. Use a reference such as {roster}APPLICATION/NAME#password");
    }
}
