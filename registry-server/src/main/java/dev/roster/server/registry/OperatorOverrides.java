package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What people have decided about an instance.
 *
 * @param override what an operator says of it, null if nothing
 * @param maintenance set while its host is being worked on, otherwise null
 */
public record OperatorOverrides(@Nullable OperatorOverride override, @Nullable HostMaintenance maintenance) {

    /** Nothing was decided. */
    public static final OperatorOverrides NONE = new OperatorOverrides(null, null);

    /** Returns the same with maintenance of the host, null for none. */
    OperatorOverrides during(@Nullable HostMaintenance other) {
        return new OperatorOverrides(override, other);
    }

    /**
     * What an operator says of an instance, which counts instead of what the instance and its checks say. It stays when the
     * instance registers again, and goes with it when it is gone.
     *
     * @param status the status that counts, null to leave it to the instance
     * @param weight the weight that counts, null to leave it to the instance
     * @param metadata entries that count beside those of the instance, and instead of those of the same name
     * @param reason why, to {@value #MAX_REASON_CHARACTERS} characters, possibly empty
     * @param by name of the operator
     * @param at when, by the clock of the member that took the request
     */
    public record OperatorOverride(@Nullable InstanceStatus status, @Nullable Double weight,
            Map<String, String> metadata,
            String reason, String by, Instant at) {

        /** Longest reason: a sentence and the number of a ticket. */
        public static final int MAX_REASON_CHARACTERS = 200;

        /** Refuses what is out of range, and what says nothing, with {@link InvalidArgumentException}. */
        public OperatorOverride {
            if (status == null && weight == null && metadata.isEmpty()) {
                throw new InvalidArgumentException("status", null, "at least one of status, weight and metadata");
            }
            if (weight != null) {
                Traits.checkWeight(weight);
            }
            FreeText.checkMetadata(metadata);
            metadata = Map.copyOf(metadata);
            FreeText.checkText("reason", reason, MAX_REASON_CHARACTERS);
        }
    }

    /**
     * Says that a host is being worked on, so that nothing on it is to be called.
     *
     * @param host the host, as the instances on it name it
     * @param reason why, to {@value OperatorOverride#MAX_REASON_CHARACTERS} characters, possibly empty
     * @param by name of the operator
     * @param at since when, by the clock of the member that took the request
     */
    public record HostMaintenance(String host, String reason, String by, Instant at) {

        /** Refuses what is out of range with {@link InvalidArgumentException}. */
        public HostMaintenance {
            if (!HostName.isValid(host)) {
                throw new InvalidArgumentException("host", host, "an IP address or DNS name of 1 to 253 characters");
            }
            FreeText.checkText("reason", reason, OperatorOverride.MAX_REASON_CHARACTERS);
        }
    }
}
