package dev.roster.console.git;

import dev.roster.api.config.GitSourceRequest;
import dev.roster.api.config.GitStatus;
import dev.roster.console.layout.Forms;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields that set up a repository. No page shows a secret, so an empty field keeps the stored one.
 *
 * @param hostKeys one on each line
 * @param drop names of the secrets that are to go
 * @param number of the settings that the user has seen
 */
record GitForm(@Nullable String url, @Nullable String branch, @Nullable String folder, @Nullable String searchPaths,
        @Nullable Integer seconds, GitStatus.@Nullable Edits edits, @Nullable String username,
        @Nullable String password,
        @Nullable String privateKey, @Nullable String hostKeys, @Nullable String webhookSecret,
        @Nullable List<String> drop, @Nullable Long number, @Nullable String include, @Nullable String exclude,
        @Nullable Boolean allOrNothing, @Nullable Boolean tagsAndCommits) {
    static final GitForm NEW = new GitForm("", "main", "", "", 60, GitStatus.Edits.REFUSE, "", null, null, "", null,
            null, null, "", "", false, false);

    static GitForm of(GitStatus git) {
        return new GitForm(git.url(), git.branch(), git.folder(), String.join(", ", git.searchPaths()),
                (int) git.pollInterval().toSeconds(),
                git.edits(), git.username(), null, null, String.join("\n", git.hostKeys()), null, null, git.number(),
                String.join(", ", git.include()), String.join(", ", git.exclude()), git.allOrNothing(),
                git.tagsAndCommits());
    }

    GitSourceRequest request() {
        return new GitSourceRequest(Forms.textOrNull(url), Forms.textOrNull(branch), Forms.textOrNull(folder),
                lines(searchPaths),
                seconds == null ? null : Duration.ofSeconds(seconds), edits, Forms.textOrNull(username),
                secret("password", password),
                secret("privateKey", privateKey), lines(hostKeys), secret("webhookSecret", webhookSecret),
                lines(include), lines(exclude), Boolean.TRUE.equals(allOrNothing), tagsAndCommits);
    }

    /** Whether a secret was typed, which is gone when the form comes back. */
    public boolean hasSecret() {
        return Stream.of(password, privateKey, webhookSecret).anyMatch(secret -> secret != null && !secret.isBlank());
    }

    public boolean drops(String secret) {
        return drop != null && drop.contains(secret);
    }

    private @Nullable String secret(String name, @Nullable String typed) {
        if (typed != null && !typed.isBlank()) {
            return typed;
        }
        return drops(name) ? "" : null;
    }

    /** What {@code ssh-keyscan} prints has comments. */
    private static List<String> lines(@Nullable String text) {
        return text == null
                ? List.of()
                : text.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
    }

    @Override
    public String toString() {
        return request().toString();
    }
}
