package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A promotion into a namespace that follows Git, as the files of a pull request.
 *
 * @param url of the repository
 * @param base the branch that the namespace follows
 * @param commit that of the new branch, null if none was asked for
 * @param files those that change, by path
 * @param neededSecrets for people: the secrets that the target still lacks
 */
public record GitProposal(String url, String base, @Nullable GitCommit commit, List<GitFile> files,
        List<String> neededSecrets) {
    public GitProposal {
        files = List.copyOf(files);
        neededSecrets = List.copyOf(neededSecrets);
    }
}
