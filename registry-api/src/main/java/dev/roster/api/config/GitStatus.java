package dev.roster.api.config;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a namespace follows, and how far it has come. Who may read only some of its items is told nothing of files, authors and messages.
 *
 * @param url of the repository
 * @param branch which is followed
 * @param folder what is taken as the top, empty for that of the repository
 * @param searchPaths as Config server's {@code search-paths}
 * @param pollInterval from one fetch to the next when no webhook calls
 * @param edits what becomes of changes that are made in Roster
 * @param username for HTTPS, possibly empty
 * @param hasPassword whether a password or token is stored
 * @param publicKey of the deploy key, null without SSH
 * @param hostKeys fingerprints of the keys that the host may show
 * @param hasWebhook whether the webhook has a secret
 * @param number one more for each time that all this is set; what {@code If-Match} names
 * @param commit the one that the items are of, null before the first
 * @param publishedAt when that was published
 * @param files how many of its files are items
 * @param notes the first 100 warnings about files
 * @param fetchedAt when the last fetch ended, null before the first
 * @param pending whether a fetch was asked for since then
 * @param failure why the last fetch has not published everything, null if the namespace had what the branch had
 * @param include patterns of the files to read, empty for all
 * @param exclude patterns of the files to leave out
 * @param allOrNothing whether any broken file rejects its whole commit
 * @param tagsAndCommits whether Config clients may name any tag or commit as their label
 * @param overrides the flags that are disabled although the repository enables them; null if there are none
 * @param rollouts the changes that are not in effect for all clients; null if there are none
 */
public record GitStatus(String url, String branch, String folder, List<String> searchPaths, Duration pollInterval,
        Edits edits,
        String username, boolean hasPassword, @Nullable String publicKey, List<String> hostKeys, boolean hasWebhook,
        long number,
        @Nullable GitCommit commit, @Nullable Instant publishedAt, long files, List<GitRemark> notes,
        @Nullable Instant fetchedAt,
        boolean pending, @Nullable GitFailure failure, List<String> include, List<String> exclude, Boolean allOrNothing,
        Boolean tagsAndCommits, @Nullable List<GitOverride> overrides, @Nullable List<GitRollout> rollouts) {

    /** Creates one without {@code overrides} and {@code rollouts}. */
    public GitStatus(String url, String branch, String folder, List<String> searchPaths, Duration pollInterval,
            Edits edits, String username, boolean hasPassword, @Nullable String publicKey, List<String> hostKeys,
            boolean hasWebhook, long number, @Nullable GitCommit commit, @Nullable Instant publishedAt, long files,
            List<GitRemark> notes, @Nullable Instant fetchedAt, boolean pending, @Nullable GitFailure failure,
            List<String> include, List<String> exclude, Boolean allOrNothing, Boolean tagsAndCommits) {
        this(url, branch, folder, searchPaths, pollInterval, edits, username, hasPassword, publicKey, hostKeys,
                hasWebhook, number, commit, publishedAt, files, notes, fetchedAt, pending, failure, include, exclude,
                allOrNothing, tagsAndCommits, null, null);
    }

    /** Without the fields that version 0.2.0 added. */
    public GitStatus(String url, String branch, String folder, List<String> searchPaths, Duration pollInterval,
            Edits edits, String username, boolean hasPassword, @Nullable String publicKey, List<String> hostKeys,
            boolean hasWebhook, long number, @Nullable GitCommit commit, @Nullable Instant publishedAt, long files,
            List<GitRemark> notes, @Nullable Instant fetchedAt, boolean pending, @Nullable GitFailure failure) {
        this(url, branch, folder, searchPaths, pollInterval, edits, username, hasPassword, publicKey, hostKeys,
                hasWebhook, number, commit, publishedAt, files, notes, fetchedAt, pending, failure, List.of(),
                List.of(), true, false);
    }

    public GitStatus {
        searchPaths = List.copyOf(searchPaths);
        hostKeys = List.copyOf(hostKeys);
        notes = List.copyOf(notes);
        // An older server sends none of these.
        include = include == null ? List.of() : List.copyOf(include);
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
        allOrNothing = allOrNothing == null || allOrNothing;
        tagsAndCommits = tagsAndCommits != null && tagsAndCommits;
    }

    /** What becomes of changes that are made in Roster. */
    public enum Edits {
        /** They are refused. */
        REFUSE,
        /** They are pushed to the branch, and then published. */
        COMMIT
    }
}
