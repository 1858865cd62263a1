package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.FreeText;
import dev.roster.server.registry.name.HostName;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What operators have set for an instance.
 *
 * @param override the override, null if none
 * @param maintenance set while its host is in maintenance, otherwise null
 * @param remembered whether the override takes the instance out, and was set for an earlier registration or process
 */
public record OperatorOverrides(@Nullable OperatorOverride override, @Nullable HostMaintenance maintenance,
        boolean remembered) {

    public static final OperatorOverrides NONE = new OperatorOverrides(null, null);

    public OperatorOverrides {
        remembered = remembered && override != null && override.isDrain();
    }

    /** Creates overrides that an operator has set for the present registration. */
    public OperatorOverrides(@Nullable OperatorOverride override, @Nullable HostMaintenance maintenance) {
        this(override, maintenance, false);
    }

    /** Returns a copy with maintenance of the host, null for none. */
    OperatorOverrides during(@Nullable HostMaintenance other) {
        return new OperatorOverrides(override, other, remembered);
    }

    /**
     * Values that take precedence over the registration and its checks. They survive re-registration, and a drain or
     * weight is {@linkplain RememberedOverride remembered} beyond the end of the instance.
     *
     * @param status the forced status, null for no override
     * @param weight the forced weight, null for no override
     * @param metadata entries merged over those of the instance
     * @param reason why, to {@value #MAX_REASON_CHARACTERS} characters, possibly empty
     * @param by name of the operator
     * @param at when, by the receiving member's clock
     */
    public record OperatorOverride(@Nullable InstanceStatus status, @Nullable Double weight,
            Map<String, String> metadata,
            String reason, String by, Instant at) {

        /**
         * Limit (Service discovery): Characters of the reason for an override or maintenance.
         *
         * <p>A sentence and the number of a ticket.
         */
        public static final int MAX_REASON_CHARACTERS = 200;

        /** Rejects out-of-range values and empty overrides with {@link InvalidArgumentException}. */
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

        /** Returns whether it takes its instance out of traffic, by whichever status. */
        boolean isDrain() {
            return status != null && !status.isHealthy();
        }

        /** Returns a copy with other values; null if that would override nothing. */
        @Nullable
        OperatorOverride with(@Nullable InstanceStatus otherStatus, @Nullable Double otherWeight,
                Map<String, String> otherMetadata) {
            return otherStatus == null && otherWeight == null && otherMetadata.isEmpty()
                    ? null
                    : new OperatorOverride(otherStatus, otherWeight, otherMetadata, reason, by, at);
        }
    }

    /**
     * Marks a host as in maintenance, so that its instances get no traffic.
     *
     * @param host the host, as the instances on it name it
     * @param reason why, to {@value OperatorOverride#MAX_REASON_CHARACTERS} characters, possibly empty
     * @param by name of the operator
     * @param at since when, by the receiving member's clock
     */
    public record HostMaintenance(String host, String reason, String by, Instant at) {

        /** Rejects out-of-range values with {@link InvalidArgumentException}. */
        public HostMaintenance {
            checkHost(host);
            FreeText.checkText("reason", reason, OperatorOverride.MAX_REASON_CHARACTERS);
        }

        static void checkHost(String host) {
            if (!HostName.isValid(host)) {
                throw new InvalidArgumentException("host", host, "an IP address or DNS name of 1 to 253 characters");
            }
        }
    }
}
