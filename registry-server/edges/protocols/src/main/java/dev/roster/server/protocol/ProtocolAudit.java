package dev.roster.server.protocol;

import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Summarizes the writes of foreign protocols in the audit log. Their clients write thousands of times a second, which
 * would push everything else out of the log. Thread-safe.
 */
public final class ProtocolAudit {

    /** Bounds the summaries to a few megabytes; further writes get an entry each. */
    private static final int MAX_SUMS = 10_000;

    /**
     * Limit (Protocols): Compactions or range deletions of a caller that are audited individually per minute.
     *
     * <p>Audited calls per caller, action and period; further ones, as from a script in a loop, are summarized.
     */
    static final int MAX_ALIKE = 60;

    private final AuditLog log;
    private final AuditDetail detail;
    private final Map<Alike, Sum> sums = new ConcurrentHashMap<>();

    /** How many audited calls there were since the last sum, by caller and action. */
    private final Map<List<String>, Integer> entries = new ConcurrentHashMap<>();

    /** Not by address or token, of which one application may have thousands. */
    private record Alike(CallPipeline gate, String caller, String action, String outcome) {}

    private record Sum(Caller last, long untold) {}

    public ProtocolAudit(AuditLog log, AuditDetail detail) {
        this.log = log;
        this.detail = detail;
    }

    /** Writes the counts since the last run, and forgets idle callers. */
    public void sumUp() {
        entries.clear();
        for (Alike alike : sums.keySet()) {
            sums.computeIfPresent(alike, (_, sum) -> {
                if (sum.untold == 0) {
                    return null;
                }
                log.record(sum.last, alike.action, alike.gate.target(Map.of("count", Long.toString(sum.untold))),
                        alike.outcome);
                return new Sum(sum.last, 0);
            });
        }
    }

    boolean hasOwnEntry(Caller caller, Operation operation) {
        return switch (operation.trace()) {
            case READ, UNAUDITED -> false;
            case WRITE -> detail == AuditDetail.EVERY;
            case AUDITED -> detail == AuditDetail.EVERY || operation.role() == Role.ADMIN || entries.size() >= MAX_SUMS
                    || entries.merge(List.of(caller.name(), operation.action()), 1, Integer::sum) <= MAX_ALIKE;
        };
    }

    void count(CallPipeline gate, Caller caller, String action, Supplier<Map<String, String>> target, String outcome) {
        Sum sum = sums.compute(new Alike(gate, caller.name(), action, outcome), (_, before) -> {
            if (before != null) {
                return new Sum(caller, before.untold + 1);
            }
            return sums.size() < MAX_SUMS ? new Sum(caller, 0) : null;
        });
        if (sum == null || sum.untold == 0) {
            log.record(caller, action, gate.target(target.get()), outcome);
        }
    }
}
