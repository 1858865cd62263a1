package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.kv.etcd2.NodeException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;

/** Classifies tree errors for metrics and the audit log, so that a missing key does not count as a server failure. */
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
