package dev.roster.server.security;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Receives audit records. Must not block. */
@FunctionalInterface
public interface AuditSink {

    void add(Deed deed);

    /**
     * An action or an attempt.
     *
     * @param caller the caller; null if not authenticated
     * @param claimed the claimed name; null if authenticated
     * @param address the client address
     * @param action object and verb, such as {@code config.publish}
     * @param target what it was done to, by name
     * @param outcome {@code done}, or the code of the problem
     * @param changes the changes that were noted
     * @param requestId id of the request, null outside of one
     * @param allowedBy the role or grant that authorized it; null if it was denied or no access check ran
     */
    record Deed(@Nullable Caller caller, @Nullable String claimed, String address, String action,
            Map<String, String> target, String outcome, List<AuditChange> changes, @Nullable String requestId,
            @Nullable String allowedBy) {
        /** Masks tokens that a caller has sent in place of a name or an id. */
        public Deed {
            claimed = claimed == null ? null : AuditLog.withoutTokens(claimed);
            target = new LinkedHashMap<>(target);
            target.replaceAll((_, value) -> AuditLog.withoutTokens(value));
        }

        /** Combines an action with its outcome. */
        public static Deed of(AuditContext.Act act, String outcome) {
            Caller caller = act.caller();
            return new Deed(caller, null, caller.address(), act.action(), act.target(), outcome, act.changes(),
                    act.requestId(), outcome.equals(AuditLog.FORBIDDEN) ? null : act.allowedBy());
        }
    }

    /**
     * The change of one resource.
     *
     * @param what the resource name
     * @param before its previous state, briefly
     * @param after its new state
     */
    record AuditChange(String what, String before, String after) {}
}
