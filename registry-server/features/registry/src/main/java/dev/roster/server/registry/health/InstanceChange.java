package dev.roster.server.registry.health;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.SuspectedInstances;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceKey;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event in the history of an instance.
 *
 * @param key which one
 * @param at when
 * @param kind what
 * @param before the previous status, null if it was not registered
 * @param status the new status, or the last one if it left
 * @param source what determines the status
 * @param weight the effective weight
 * @param version its version, null if not declared
 * @param check the failing check, null if no check is the reason
 * @param detail check output or operator reason, possibly empty
 * @param by the operator who caused it, null if none did
 * @param revision store revision of the change
 * @param cause why it left or went down; null for other events, or if that is not known
 */
public record InstanceChange(InstanceKey key, Instant at, Kind kind, @Nullable InstanceStatus before,
        InstanceStatus status, RegisteredInstance.StatusSource source, double weight, @Nullable String version,
        @Nullable String check,
        String detail, @Nullable String by, long revision, @Nullable Cause cause) {

    /** Tells a stop, a crash and bad health apart. */
    public enum Cause {
        DEREGISTERED, EXPIRED, UNHEALTHY
    }

    /** The type of event. Re-registering with another version also counts as {@code REGISTERED}. */
    public enum Kind {
        REGISTERED, STATUS, WEIGHT, LEFT
    }

    /**
     * Returns the history event for a write, if there is one.
     *
     * @param left why the instance left, if it did; null if that is not known
     * @param now used if the instance has no timestamp for the event
     */
    static Optional<InstanceChange> between(@Nullable RegisteredInstance before, @Nullable RegisteredInstance after,
            @Nullable Cause left, Instant now, long revision) {
        InstanceStatus was = before == null ? null : before.status();
        if (after == null) {
            return Optional.ofNullable(before).map(gone -> of(gone, now, Kind.LEFT, was, revision, left));
        }
        Cause cause = after.isUnhealthy() ? Cause.UNHEALTHY : null;
        if (before == null || !Objects.equals(versionOf(before), versionOf(after))) {
            return Optional.of(of(after, after.registeredAt(), Kind.REGISTERED, was, revision, cause));
        }
        if (was != after.status() || before.isUnhealthy() != after.isUnhealthy()) {
            return Optional.of(of(after, after.statusSince(), Kind.STATUS, was, revision, cause));
        }
        return before.weight() == after.weight()
                ? Optional.empty()
                : Optional.of(of(after, now, Kind.WEIGHT, was, revision, null));
    }

    /** Returns whether the instance lost its connection or stopped its heartbeats. */
    public boolean isCrash() {
        return cause == Cause.EXPIRED || SuspectedInstances.isSuspicion(check);
    }

    /** Returns whether another event has the same kind, cause, status, weight, version and operator. */
    public boolean isLike(InstanceChange other) {
        return kind == other.kind && cause == other.cause && status == other.status && weight == other.weight
                && Objects.equals(version, other.version) && Objects.equals(by, other.by);
    }

    private static InstanceChange of(RegisteredInstance instance, Instant at, Kind kind,
            @Nullable InstanceStatus before, long revision, @Nullable Cause cause) {
        HealthEvaluator.Reason reason = HealthEvaluator.reason(instance);
        return new InstanceChange(instance.key(), at, kind, before, instance.status(), instance.statusSource(),
                instance.weight(), versionOf(instance), reason.check(), reason.detail(), reason.by(), revision, cause);
    }

    private static @Nullable String versionOf(RegisteredInstance instance) {
        return instance.labels().version();
    }
}
