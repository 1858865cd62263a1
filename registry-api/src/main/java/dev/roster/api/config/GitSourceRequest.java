package dev.roster.api.config;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Has a namespace follow a branch of a Git repository. A secret that is left out stays as it is, and an empty one is dropped. Password and
 * key are dropped as well when the URL changes.
 *
 * @param url {@code https://host/path}, {@code ssh://user@host/path} or {@code user@host:path}; needed
 * @param branch by default {@code main}
 * @param folder what is taken as the top, by default that of the repository
 * @param searchPaths as Config server's {@code search-paths}
 * @param pollInterval 5 seconds to 1 day, by default 1 minute
 * @param edits what becomes of changes that are made in Roster; by default they are refused
 * @param username for HTTPS
 * @param password or token, for HTTPS
 * @param privateKey the deploy key for SSH, without a passphrase; the server makes one if there is none
 * @param hostKeys fingerprints or lines of {@code known_hosts}, for SSH
 * @param webhookSecret 16 characters or more; without one the webhook takes no call
 */
public record GitSourceRequest(@Nullable String url, @Nullable String branch, @Nullable String folder,
        @Nullable List<String> searchPaths,
        @Nullable Duration pollInterval, GitStatus.@Nullable Edits edits, @Nullable String username,
        @Nullable String password,
        @Nullable String privateKey, @Nullable List<String> hostKeys, @Nullable String webhookSecret) {

    /** Tells no secret, and no URL, into which somebody may have written one. */
    @Override
    public String toString() {
        return "GitSourceRequest[branch=" + branch + ", folder=" + folder + "]";
    }
}
