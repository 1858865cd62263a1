package dev.roster.api.registry;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a bulk action or its preview.
 *
 * @param revision the store revision that shows it, or that a preview read
 * @param preview whether this is a preview, which changes nothing
 * @param changes ordered by service and id; instances that need no change are omitted
 */
public record BulkResult(long revision, boolean preview, List<Change> changes) {
    public BulkResult {
        changes = List.copyOf(changes);
    }

    /**
     * A change of an instance.
     *
     * @param before the instance before
     * @param after the instance after it, null when it is removed
     */
    public record Change(Instance before, @Nullable Instance after) {}
}
