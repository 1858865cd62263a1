package dev.roster.server.lifecycle;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells the audit log who has come or gone, since members that join by themselves, and {@code shrink}, pass no edge. The leader tells what it
 * sees, so a change at the very moment at which it dies is not told. Used by one thread.
 */
public final class MemberChangeAudit {

    private static final Caller MEMBERS = new Caller("(members)", Role.ADMIN, Caller.Means.NONE, "local", null);
    private static final String NONE = "none";

    private final AuditLog audit;
    private @Nullable Map<String, String> seen;

    public MemberChangeAudit(AuditLog audit) {
        this.audit = audit;
    }

    /** Looks at the state of a member that has caught up. */
    public void look(ClusterState state) {
        Map<String, String> before = seen;
        Map<String, String> now = state.members().stream()
                .collect(Collectors.toMap(ClusterMember::id, member -> member.voter() ? "voter" : "learner"));
        seen = now;
        if (before == null || !state.isLedByMember()) {
            return;
        }
        TreeSet<String> members = new TreeSet<>(before.keySet());
        members.addAll(now.keySet());
        for (String member : members) {
            String was = before.getOrDefault(member, NONE);
            String is = now.getOrDefault(member, NONE);
            // A leader that is about to leave does not list itself, and may stay after all.
            if (!was.equals(is) && !member.equals(state.member())) {
                audit.record(MEMBERS, "member.change",
                        new TreeMap<>(Map.of("member", member, "before", was, "after", is)),
                        AuditLog.DONE);
            }
        }
    }
}
