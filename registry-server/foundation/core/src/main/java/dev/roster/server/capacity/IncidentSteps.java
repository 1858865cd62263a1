package dev.roster.server.capacity;

import dev.roster.server.security.AuditContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The actions that handle an incident, by their names in the audit log or for {@link AuditContext#asStep}. */
final class IncidentSteps {
    private static final Set<String> ACCESS = Set.of("console-session.open", "token.issue", "token.renew",
            "token.narrow",
            "token.revoke", "user.put", "user.delete", "grant.put", "grant.delete", "console-session.revoke",
            "account.store", "account.block", "account.unblock", "account.left", "account.groups-changed");
    private static final Set<String> MAKING_ROOM = Set.of("namespace.quota", "config.set-history-policy",
            "config.purge-history", "config.delete");
    private static final Set<String> OTHERS = Set.of(
            // Stopping and undoing
            "config.rollback", "config.undelete", "config.undo", "config.regression", "config.gray-release-action",
            "config.gray-release-rolled-back", "config.publish-emergency", "canary.roll-back", "canary.pause",
            "canary.rolled-back",
            // Traffic
            "instance.drain", "instance.override", "instance.release", "instance.bulk", "host.maintain", "host.release",
            // What applications do to free space
            "instance.deregister", "key.delete", "key.delete-prefix", "queue.remove", "queue.take",
            "zookeeper.connect");

    private IncidentSteps() {}

    static boolean includes(String action, Map<String, String> target) {
        return isKillSwitch(action, target) || ACCESS.contains(action) || MAKING_ROOM.contains(action)
                || OTHERS.contains(action) || target.containsKey(AuditContext.REVERTS);
    }

    /** Returns the name of the caller if this thread works for such a step, otherwise null. */
    static @Nullable String caller() {
        return current().map(act -> act.caller().name()).orElse(null);
    }

    /** Returns the tier of a write by this thread. */
    static Tier tier(long bytes) {
        return current().map(act -> tier(act.action(), act.target(), bytes)).orElse(Tier.of(bytes, false));
    }

    static Tier tier(String step, Map<String, String> target, long bytes) {
        if (isKillSwitch(step, target)) {
            return Tier.KILL_SWITCH;
        }
        if (bytes > Owner.SMALL_BYTES) {
            return Tier.LARGE_IN_INCIDENT;
        }
        if (ACCESS.contains(step)) {
            return Tier.ACCESS;
        }
        return MAKING_ROOM.contains(step) ? Tier.MAKING_ROOM : Tier.SMALL_IN_INCIDENT;
    }

    /** A switch that bypasses review is audited as an emergency publication. */
    private static boolean isKillSwitch(String action, Map<String, String> target) {
        return action.equals("flag.switch")
                || (action.equals("config.publish-emergency") && target.containsKey("flag"));
    }

    private static Optional<AuditContext.Act> current() {
        return AuditContext.enclosing().filter(act -> includes(act.action(), act.target()));
    }
}
