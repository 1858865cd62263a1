package dev.roster.api.manifest;

import dev.roster.api.deletion.Deletion;
import java.util.List;

/**
 * What applying manifests has changed, or would change.
 *
 * @param changes in the order in which they are made
 * @param unchanged how many declared objects already match
 * @param unowned how many declared objects are not part of the set, and so would never be pruned
 * @param obsolete the objects of the set that are no longer declared, and stay because pruning was not requested
 * @param undeclared the access to the declared namespaces that the files do not declare and that stays, as
 *     human-readable text
 * @param deletions those among the changes that need a confirmation
 */
public record ApplyResult(List<ManifestChange> changes, int unchanged, int unowned, List<String> obsolete,
        List<String> undeclared, List<Deletion> deletions) {

    public ApplyResult {
        changes = List.copyOf(changes);
        obsolete = List.copyOf(obsolete);
        undeclared = undeclared == null ? List.of() : List.copyOf(undeclared);
        deletions = deletions == null ? List.of() : List.copyOf(deletions);
    }
}
