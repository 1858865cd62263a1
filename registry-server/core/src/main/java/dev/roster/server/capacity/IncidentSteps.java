package dev.roster.server.capacity;

import dev.roster.server.security.AuditContext;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The actions that handle an incident, by their names in the audit log or for {@link AuditContext#asStep}. */
final class IncidentSteps {
    private static final Set<String> ACTIONS = Set.of(
            // Access
            "console-session.open", "token.issue", "token.renew", "token.narrow", "token.revoke", "user.put",
            "user.delete", "grant.put", "grant.delete",
            // Stopping and undoing
            "flag.switch", "config.rollback", "config.undelete", "config.undo", "config.gray-release-action",
            "config.gray-release-rolled-back", "config.publish-emergency", "canary.roll-back",
            "canary.rolled-back", "config.publish-revert",
            // Traffic
            "instance.drain", "instance.override", "instance.release", "instance.bulk", "host.maintain", "host.release",
            // Making room
            "namespace.quota", "config.set-history-policy", "config.purge-history", "config.delete",
            "instance.deregister", "key.delete", "key.delete-prefix", "queue.remove", "queue.take",
            "zookeeper.connect");

    private IncidentSteps() {}

    static boolean includes(String action) {
        return ACTIONS.contains(action);
    }

    /** Returns the name of the caller if this thread works for such a step, otherwise null. */
    static @Nullable String caller() {
        return AuditContext.enclosing().filter(act -> includes(act.action())).map(act -> act.caller().name())
                .orElse(null);
    }
}
