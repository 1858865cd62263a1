package dev.roster.server.environment;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.store.Store;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells access checks which environments are deleted, and notes which of them clients still ask for. Thread-safe. */
public final class DeletedEnvironments {
    private final Store store;
    private final Set<NamespaceName> asked = ConcurrentHashMap.newKeySet();

    public DeletedEnvironments(Store store) {
        this.store = store;
    }

    public boolean contains(NamespaceName name) {
        return Environment.isDeleted(store.view(), name);
    }

    /** Rejects a request for a deleted environment. Clients keep their last good data when they are denied. */
    public void requireNotDeleted(NamespaceName name) {
        Environment.Deleted deleted = contains(name)
                ? Environment.find(store.view(), name).map(Environment::deleted).orElse(null)
                : null;
        if (deleted != null) {
            asked.add(name);
            Instant until = deleted.restorableUntil();
            throw new ProblemException(ProblemReport.of(ProblemKind.FORBIDDEN, "Environment " + name
                    + " was deleted at " + deleted.at().truncatedTo(ChronoUnit.SECONDS) + ". An admin can "
                    + (until == null
                            ? ""
                            : "bring it back with 'env undelete' until " + until.truncatedTo(ChronoUnit.SECONDS)
                                    + ", or ")
                    + "start a new one with 'env create'"));
        }
    }

    /** Returns those for which this member has rejected a request since the last call. */
    public List<NamespaceName> takeAsked() {
        List<NamespaceName> names = List.copyOf(asked);
        names.forEach(asked::remove);
        return names;
    }
}
