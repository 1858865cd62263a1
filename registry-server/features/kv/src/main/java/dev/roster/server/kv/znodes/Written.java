package dev.roster.server.kv.znodes;

import dev.roster.server.store.Revision;
import java.util.List;

/**
 * A committed write.
 *
 * @param steps the result of each change
 */
public record Written(long zxid, List<Step> steps) {

    /** A znode right after a change, or before its deletion. */
    public record Step(String path, Znode node) {}

    Written resolved(Revision revision) {
        return new Written(Zxid.resolve(zxid, revision),
                steps.stream().map(step -> new Step(step.path, step.node.resolved(revision))).toList());
    }
}
