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
 * Audits membership changes that pass through no API: members that join by themselves, and {@code shrink}. The leader
 * records what it observes, so a change just as it fails is missed. Not thread-safe.
 */
public final class MemberChangeAudit {

    private static final Caller MEMBERS = new Caller("(members)", Role.ADMIN, Caller.Means.NONE, "local", null);
    private static final String NONE = "none";

    private final AuditLog audit;
    private @Nullable Map<String, String> seen;

    public MemberChangeAudit(AuditLog audit) {
        this.audit = audit;
    }

    /** Compares the state of a member that has caught up with the previous one. */
    public void look(ClusterState state) {
        Map<String, String> before = seen;
        Map<String, String> now = state.members().stream()
                .collect(Collectors.toMap(ClusterMember::id, ClusterMember::role));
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
