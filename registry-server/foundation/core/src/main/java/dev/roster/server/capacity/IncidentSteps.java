package dev.roster.server.capacity;

import dev.roster.server.security.AuditContext;
import dev.roster.server.security.WritePriority;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the tier of a write from the {@link WritePriority} of its operation. */
final class IncidentSteps {
    private IncidentSteps() {}

    /** Returns the name of the caller if this thread works for an operation above the ordinary, otherwise null. */
    static @Nullable String caller() {
        return current().map(act -> act.caller().name()).orElse(null);
    }

    /** Returns the tier of a write by this thread. */
    static Tier tier(long bytes) {
        return current().map(act -> tier(act.priority(), bytes)).orElse(Tier.of(bytes, false));
    }

    static Tier tier(WritePriority priority, long bytes) {
        boolean large = bytes > Owner.SMALL_BYTES;
        return switch (priority) {
            case ORDINARY, INCIDENT -> Tier.of(bytes, priority == WritePriority.INCIDENT);
            case KILL_SWITCH -> Tier.KILL_SWITCH;
            case ACCESS -> large ? Tier.LARGE_IN_INCIDENT : Tier.ACCESS;
            case MAKING_ROOM -> large ? Tier.LARGE_IN_INCIDENT : Tier.MAKING_ROOM;
        };
    }

    private static Optional<AuditContext.Act> current() {
        return AuditContext.enclosing().filter(act -> act.priority() != WritePriority.ORDINARY);
    }
}
