package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.znodes.ZnodeException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;

/** Classifies znode errors for metrics and the audit log. */
final class ZnodeProblems implements ProblemMapping<ZnodeException> {

    @Override
    public Class<ZnodeException> family() {
        return ZnodeException.class;
    }

    @Override
    public ProblemReport report(ZnodeException exception) {
        return ProblemReport.of(switch (exception.reason()) {
            case BAD_ARGUMENTS, INVALID_ACL, NO_CHILDREN_FOR_EPHEMERALS -> ProblemKind.INVALID_ARGUMENT;
            case NO_NODE -> ProblemKind.KEY_NOT_FOUND;
            case NO_AUTH -> ProblemKind.FORBIDDEN;
            case BAD_VERSION, NODE_EXISTS -> ProblemKind.KEY_MISMATCH;
            case NOT_EMPTY, QUOTA_EXCEEDED -> ProblemKind.CONFLICT;
            case SESSION_EXPIRED, SESSION_MOVED -> ProblemKind.SESSION_NOT_FOUND;
            case NO_WATCHER -> ProblemKind.WATCH_NOT_FOUND;
        }, exception.getMessage());
    }
}
