package dev.roster.api.config;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Configures a namespace to track a branch of a Git repository. A secret that is left out stays as it is, and an empty
 * one is dropped. Password and key are dropped as well when the URL changes.
 *
 * @param url {@code https://host/path}, {@code ssh://user@host/path} or {@code user@host:path}; required
 * @param branch by default {@code main}
 * @param folder the root folder, by default that of the repository
 * @param searchPaths as Config server's {@code search-paths}
 * @param pollInterval 5 seconds to 1 day, by default 1 minute
 * @param edits how changes made in Roster are handled; by default they are rejected
 * @param username for HTTPS
 * @param password or token, for HTTPS
 * @param privateKey the deploy key for SSH, without a passphrase; the server generates one if there is none
 * @param hostKeys fingerprints or lines of {@code known_hosts}, for SSH
 * @param webhookSecret 16 characters or more; without one the webhook accepts no call
 * @param include patterns of the files to read, empty for all
 * @param exclude patterns of the files to leave out
 * @param allOrNothing whether any broken file rejects its whole commit; if left out it stays, and is false for a new source
 * @param tagsAndCommits whether Config clients may name any tag or commit as their label
 */
public record GitSourceRequest(@Nullable String url, @Nullable String branch, @Nullable String folder,
        @Nullable List<String> searchPaths,
        @Nullable Duration pollInterval, GitStatus.@Nullable Edits edits, @Nullable String username,
        @Nullable String password,
        @Nullable String privateKey, @Nullable List<String> hostKeys, @Nullable String webhookSecret,
        @Nullable List<String> include, @Nullable List<String> exclude, @Nullable Boolean allOrNothing,
        @Nullable Boolean tagsAndCommits) {

    /** Omits the secrets, and the URL, which may contain one. */
    @Override
    public String toString() {
        return "GitSourceRequest[branch=" + branch + ", folder=" + folder + "]";
    }
}
