package dev.roster.server.registry;

import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.instance.InstanceStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An operator action on an instance. */
public sealed interface InstanceAction {

    /** Returns the overrides after the action, empty if the instance is removed. */
    Optional<OperatorOverrides> applyTo(OperatorOverrides before);

    /**
     * Replaces the operator override.
     *
     * @param word the new override
     */
    record Overrule(OperatorOverride word) implements InstanceAction {
        @Override
        public Optional<OperatorOverrides> applyTo(OperatorOverrides before) {
            return Optional.of(new OperatorOverrides(word, before.maintenance()));
        }
    }

    /**
     * Merges into the existing override. Repeating values that already apply changes nothing, so the first reason
     * stays.
     *
     * @param word the values to merge
     */
    record Amend(OperatorOverride word) implements InstanceAction {

        /** Returns an action that sets the status to draining. */
        public static Amend drain(String reason, String by, Instant at) {
            return new Amend(new OperatorOverride(InstanceStatus.DRAINING, null, Map.of(), reason, by, at));
        }

        @Override
        public Optional<OperatorOverrides> applyTo(OperatorOverrides before) {
            OperatorOverride old = before.override();
            if (old == null) {
                return Optional.of(new OperatorOverrides(word, before.maintenance()));
            }
            Map<String, String> metadata = new HashMap<>(old.metadata());
            metadata.putAll(word.metadata());
            OperatorOverride both = new OperatorOverride(word.status() == null ? old.status() : word.status(),
                    word.weight() == null ? old.weight() : word.weight(), metadata, word.reason(), word.by(),
                    word.at());
            boolean said = both.status() == old.status() && Objects.equals(both.weight(), old.weight())
                    && both.metadata().equals(old.metadata());
            // A drain that an operator repeats is meant for the present process.
            return Optional.of(new OperatorOverrides(said ? old : both, before.maintenance(),
                    before.remembered() && word.status() == null));
        }
    }

    /** Removes the operator override, or a part of it. */
    record Release(Part part) implements InstanceAction {

        /** What to remove. */
        public enum Part {
            ALL, STATUS, WEIGHT
        }

        public Release() {
            this(Part.ALL);
        }

        @Override
        public Optional<OperatorOverrides> applyTo(OperatorOverrides before) {
            OperatorOverride old = before.override();
            return Optional.of(
                    new OperatorOverrides(old == null ? null : rest(old), before.maintenance(), before.remembered()));
        }

        @Nullable
        OperatorOverride rest(OperatorOverride old) {
            return switch (part) {
                case ALL -> null;
                case STATUS -> old.with(null, old.weight(), old.metadata());
                case WEIGHT -> old.with(old.status(), null, old.metadata());
            };
        }
    }

    /** Removes the instance. */
    record Remove() implements InstanceAction {
        @Override
        public Optional<OperatorOverrides> applyTo(OperatorOverrides before) {
            return Optional.empty();
        }
    }

    /**
     * Begins or ends the maintenance of the host.
     *
     * @param maintenance null for the end
     */
    record Maintain(@Nullable HostMaintenance maintenance) implements InstanceAction {
        @Override
        public Optional<OperatorOverrides> applyTo(OperatorOverrides before) {
            return Optional.of(before.during(maintenance));
        }
    }
}
