package dev.roster.server.notification;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The types of event that receivers can subscribe to. */
public enum EventType {
    /** A service has had no healthy instance for a while. */
    SERVICE_UNHEALTHY("service.unhealthy"),
    /** Such a service has had one again for a while. */
    SERVICE_RECOVERED("service.recovered"),
    /** The requests of a service have been failing for a while. Sent once for all services with the same cause. */
    SERVICE_FAILING("service.failing"),
    /** A gray release was rolled back, automatically or by a user. */
    GRAY_RELEASE_ROLLED_BACK("gray_release.rolled_back"),
    /** A canary was rolled back, automatically or by a user. */
    CANARY_ROLLED_BACK("canary.rolled_back"),
    /** A step of a gray release or a canary is past its deadline. */
    ROLLOUT_STALLED("rollout.stalled"),
    /** A gray release or a canary has begun a step, or has been promoted. Sent only to receivers that name it. */
    ROLLOUT_PROGRESSED("rollout.progressed"),
    /** Requests began to fail after a publication. */
    CHANGE_REGRESSED("change.regressed"),
    /** Items were published, rolled back or deleted. Sent only to receivers that name it. */
    CONFIG_PUBLISHED("config.published"),

    /** A user requested the review of a change set. */
    REVIEW_REQUESTED("review.requested"),

    /** A user published, stopped or undid a change without review. */
    EMERGENCY_PUBLISHED("emergency.published"),

    /** The store is 80 % full. */
    STORE_FILLING("store.filling"),

    /** The store is full, or the disk of the leader nearly so. */
    STORE_FULL("store.full"),
    /** A secret that an item refers to has a new value. */
    SECRET_ROTATED("secret.rotated"),
    /** Secrets cannot be refreshed from their store, for a new reason. */
    SECRET_FAILING("secret.failing"),
    /** All secrets of a store are current again. */
    SECRET_RECOVERED("secret.recovered"),
    /** The credential of a secret store expires within a week. Sent again on its last day. */
    SECRET_CREDENTIAL_EXPIRING("secret.credential_expiring");

    private final String label;

    EventType(String label) {
        this.label = label;
    }

    /** Returns the name in settings and payloads. */
    public String label() {
        return label;
    }

    /** Returns the events of a receiver that names none: those that need attention. */
    public static Set<EventType> defaults() {
        return EnumSet.complementOf(EnumSet.of(CONFIG_PUBLISHED, ROLLOUT_PROGRESSED, SECRET_ROTATED));
    }

    /** Returns the type of a {@link #label}. */
    public static Optional<EventType> find(String label) {
        return Stream.of(values()).filter(type -> type.label.equals(label)).findFirst();
    }
}
