package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.kv.etcd2.NodeException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;

/** Names the refusals of the tree in metrics and the audit log, where a missing key is not to look like a failure of the server. */
public final class NodeProblems implements ProblemMapping<NodeException> {

    @Override
    public Class<NodeException> family() {
        return NodeException.class;
    }

    @Override
    public ProblemReport report(NodeException refusal) {
        return ProblemReport.of(switch (refusal.reason()) {
            case NOT_FOUND -> ProblemKind.NOT_FOUND;
            case COMPARE_FAILED -> ProblemKind.VERSION_MISMATCH;
            case NOT_A_FILE, NOT_A_DIRECTORY, EXISTS, ROOT_IS_READ_ONLY, NOT_EMPTY, TREE_FULL -> ProblemKind.CONFLICT;
            case HISTORY_CLEARED -> ProblemKind.REVISION_COMPACTED;
        }, null);
    }
}
