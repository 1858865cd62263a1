package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What has become of a commit in a namespace.
 *
 * @param inBranch whether it is among the latest commits of the branch
 * @param failure why it is not published completely, null if it is
 * @param undone the files that it changed, and that a later commit has changed back
 * @param versions by item, the latest versions of the items that it changed
 */
public record GitOutcome(boolean inBranch, @Nullable GitFailure failure, List<String> undone,
        List<GitItemVersion> versions) {
    public GitOutcome {
        undone = List.copyOf(undone);
        versions = List.copyOf(versions);
    }
}
