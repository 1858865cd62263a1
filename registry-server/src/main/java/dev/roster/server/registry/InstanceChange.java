package dev.roster.server.registry;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
/**
 * What happened to an instance.
 *
 * @param key which one
 * @param at when
 * @param kind what
 * @param before its status before, null if it was not there
 * @param status its status afterwards; of one that left, its last
 * @param source who says so
 * @param weight the weight that counts
 * @param version what it runs, null if it does not say
 * @param check the check that it does not pass, null if that is not the reason
 * @param detail what the check or the operator said, possibly empty
 * @param by the operator who has decided so, null if nobody has
 * @param revision store revision of the change
 */
public record InstanceChange(InstanceKey key, Instant at, Kind kind, @Nullable InstanceStatus before,
        InstanceStatus status, RegisteredInstance.StatusSource source, double weight, @Nullable String version,
        @Nullable String check,
        String detail, @Nullable String by, long revision) {

    /** What happened. One that comes back with another version is {@code REGISTERED} too. */
    public enum Kind {
        REGISTERED, STATUS, WEIGHT, LEFT
    }

    /**
     * Tells what is worth remembering of a write, if anything.
     *
     * @param now taken where the instance itself does not tell when it happened
     */
    static Optional<InstanceChange> between(@Nullable RegisteredInstance before, @Nullable RegisteredInstance after,
            Instant now, long revision) {
        InstanceStatus was = before == null ? null : before.status();
        if (after == null) {
            return Optional.ofNullable(before).map(gone -> of(gone, now, Kind.LEFT, was, revision));
        }
        if (before == null || !Objects.equals(versionOf(before), versionOf(after))) {
            return Optional.of(of(after, after.registeredAt(), Kind.REGISTERED, was, revision));
        }
        if (was != after.status()) {
            return Optional.of(of(after, after.statusSince(), Kind.STATUS, was, revision));
        }
        return before.weight() == after.weight()
                ? Optional.empty()
                : Optional.of(of(after, now, Kind.WEIGHT, was, revision));
    }

    /** Tells whether the same happened to another instance of the service, or to this one again. */
    public boolean isLike(InstanceChange other) {
        return kind == other.kind && status == other.status && weight == other.weight
                && Objects.equals(version, other.version) && Objects.equals(by, other.by);
    }

    private static InstanceChange of(RegisteredInstance instance, Instant at, Kind kind,
            @Nullable InstanceStatus before, long revision) {
        HealthEvaluator.Reason reason = HealthEvaluator.reason(instance);
        return new InstanceChange(instance.key(), at, kind, before, instance.status(), instance.statusSource(),
                instance.weight(), versionOf(instance), reason.check(), reason.detail(), reason.by(), revision);
    }

    private static @Nullable String versionOf(RegisteredInstance instance) {
        return instance.registration().traits().version();
    }
}
