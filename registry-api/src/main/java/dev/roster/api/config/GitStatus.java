package dev.roster.api.config;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A namespace's Git source and its synchronization status. Files, authors and messages are hidden from callers who may
 * read only some of its items.
 *
 * @param url of the repository
 * @param branch the tracked branch
 * @param folder the root folder, empty for that of the repository
 * @param searchPaths as Config server's {@code search-paths}
 * @param pollInterval from one fetch to the next when no webhook calls
 * @param edits how changes made in Roster are handled
 * @param username for HTTPS, possibly empty
 * @param hasPassword whether a password or token is stored
 * @param publicKey of the deploy key, null without SSH
 * @param hostKeys fingerprints of the keys that the host may present
 * @param hasWebhook whether the webhook has a secret
 * @param number incremented on each update of these settings; what {@code If-Match} names
 * @param commit the commit that the items come from, null before the first
 * @param publishedAt when that was published
 * @param files how many of its files are items
 * @param notes the first 100 warnings about files
 * @param fetchedAt when the last fetch ended, null before the first
 * @param pending whether a fetch was asked for since then
 * @param failure why the last fetch has not published everything, null if the namespace matched the branch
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

    public GitStatus {
        searchPaths = List.copyOf(searchPaths);
        hostKeys = List.copyOf(hostKeys);
        notes = List.copyOf(notes);
        include = List.copyOf(include);
        exclude = List.copyOf(exclude);
    }

    /** How changes made in Roster are handled. */
    public enum Edits {
        /** They are rejected. */
        REFUSE,
        /** They are pushed to the branch, and then published. */
        COMMIT
    }
}
