package dev.roster.api.registry;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What happened to an instance.
 *
 * @param at when; of one that left, when the responding member learned of it
 * @param id id of the instance
 * @param kind what happened; {@code registered} also when it came back with another version
 * @param before its status before, null if it was not registered
 * @param status its status afterwards; of one that left, its last
 * @param source the source of that status
 * @param weight the effective weight
 * @param version its application version, null if not reported
 * @param check the check that it does not pass, null if that is not the reason
 * @param detail the check's output or the operator's reason, possibly empty
 * @param by the operator who caused it, null if none did
 * @param revision store revision of the change
 * @param cause why it left or went down; null for other changes, or if that is not known
 */
public record InstanceChange(Instant at, String id, Kind kind, @Nullable InstanceStatus before, InstanceStatus status,
        StatusSource source, double weight, @Nullable String version, @Nullable String check, String detail,
        @Nullable String by, long revision, @Nullable Cause cause) {

    /** Why an instance left or went down; on the wire in lower case. */
    public enum Cause {
        /** It stopped gracefully, or was removed. */
        DEREGISTERED,
        /** Its heartbeats ended: it crashed, or cannot reach the server. */
        EXPIRED,
        /** It reports failing health indicators. */
        UNHEALTHY
    }
    /** What happened; on the wire in lower case. */
    public enum Kind {
        REGISTERED, STATUS, WEIGHT, LEFT
    }
}
