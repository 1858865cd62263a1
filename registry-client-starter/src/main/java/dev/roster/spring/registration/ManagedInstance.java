package dev.roster.spring.registration;

import dev.roster.api.registry.FailingIndicator;
import dev.roster.client.InstanceKeeper;
import dev.roster.client.RosterClient;
import dev.roster.client.UnhealthyInstanceKeeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an instance registered while the application is healthy and its status is not overridden. It drains before it
 * leaves. If its health indicators fail, it is listed as unhealthy instead, and the server decides whether callers get it. Thread-safe. A change blocks for up to a few seconds
 * on the server, and leaving also waits for the instance's callers.
 */
final class ManagedInstance {
    private final RosterClient client;
    private final RosterRegistration registration;
    private final Duration drainTimeout;
    private final boolean crashDetection;
    private final InstantSource clock;
    private boolean serving;
    private List<FailingIndicator> failing = List.of();
    private volatile @Nullable UnhealthyInstanceKeeper unhealthy;
    private boolean ended;
    private @Nullable String override;
    private volatile @Nullable InstanceKeeper keeper;
    private volatile String unserving = RosterServiceRegistry.OUT_OF_SERVICE;
    private @Nullable Instant goneAt;

    /**
     * Registers the instance, if it may be.
     *
     * @param serving whether the application is well, as far as is known
     * @param drainTimeout how long to wait for its callers when it is taken away; zero does not wait
     * @param crashDetection whether the client's stream stands for this instance
     */
    ManagedInstance(RosterClient client, RosterRegistration registration, boolean serving, Duration drainTimeout,
            boolean crashDetection, InstantSource clock) {
        this.crashDetection = crashDetection;
        this.client = client;
        this.registration = registration;
        this.drainTimeout = drainTimeout;
        this.clock = clock;
        this.serving = serving;
        settle();
    }

    RosterRegistration registration() {
        return registration;
    }

    /** Returns what keeps the instance registered, null while it is not to be. */
    @Nullable
    InstanceKeeper keeper() {
        return keeper;
    }

    /** Returns the keeper of the registration or unhealthy record that Roster has confirmed, else null. Never waits. */
    @Nullable
    AutoCloseable listing() {
        InstanceKeeper kept = keeper;
        if (kept != null) {
            return kept.state() == InstanceKeeper.State.REGISTERED ? kept : null;
        }
        UnhealthyInstanceKeeper record = unhealthy;
        return record != null && record.isListed() ? record : null;
    }

    /** Returns {@code UP}, {@code DOWN}, {@code OUT_OF_SERVICE}, or {@code UNKNOWN} while Roster has not confirmed. Never waits. */
    String status() {
        InstanceKeeper kept = keeper;
        if (kept == null) {
            return unserving;
        }
        return kept.state() == InstanceKeeper.State.REGISTERED
                ? RosterServiceRegistry.UP
                : RosterServiceRegistry.UNKNOWN;
    }

    /**
     * Sets the application's health.
     *
     * @param indicators those that keep it from serving; empty if it serves, or is only not ready
     */
    synchronized void health(boolean well, List<FailingIndicator> indicators) {
        serving = well;
        failing = indicators;
        settle();
    }

    /** Takes the instance out of service with this status, whatever its health; null ends that. */
    synchronized void override(@Nullable String status) {
        override = status;
        settle();
    }

    /** Passes a change of the registration on to Roster. */
    synchronized void registrationChanged() {
        InstanceKeeper kept = keeper;
        if (kept != null) {
            kept.update(registration.toRequest());
        }
    }

    synchronized void end() {
        ended = true;
        settle();
    }

    /** Returns how much is left of a time that begins when the instance is gone; nothing if Roster never had it. */
    synchronized Duration left(Duration sinceGone) {
        Instant gone = goneAt;
        return gone == null ? Duration.ZERO : sinceGone.minus(Duration.between(gone, clock.instant()));
    }

    private synchronized void settle() {
        String taken = override;
        unserving = taken == null ? RosterServiceRegistry.DOWN : taken;
        boolean wanted = !ended && serving && taken == null;
        boolean listed = !ended && !failing.isEmpty() && taken == null;
        UnhealthyInstanceKeeper record = unhealthy;
        if (record != null && !listed) {
            unhealthy = null;
            if (wanted) {
                record.release();
            } else if (record.drainAndClose(drainTimeout)) {
                goneAt = clock.instant();
            }
        }
        InstanceKeeper kept = keeper;
        if (wanted && kept == null) {
            goneAt = null;
            InstanceKeeper next = client.keep(registration.getServiceId(), registration.getInstanceId(),
                    registration.toRequest());
            if (crashDetection) {
                next.enableCrashDetection();
            }
            keeper = next;
        } else if (!wanted && kept != null) {
            keeper = null;
            boolean known = kept.state() == InstanceKeeper.State.REGISTERED;
            if (known && !listed && !drainTimeout.isZero()) {
                kept.drain(drainTimeout);
            }
            if (listed) {
                kept.release();
            } else {
                kept.close();
            }
            goneAt = known ? clock.instant() : goneAt;
        }
        if (listed && record != null) {
            record.update(failing);
        } else if (listed) {
            UnhealthyInstanceKeeper next = client.keepUnhealthy(registration.getServiceId(),
                    registration.getInstanceId(), registration.toRequest(), failing);
            if (crashDetection) {
                next.enableCrashDetection();
            }
            unhealthy = next;
        }
    }
}
