package dev.roster.server.notification;

import java.util.Optional;
import java.util.stream.Stream;

/** What receivers can be told of. */
public enum EventType {
    /** A service has had no healthy instance for a while. */
    SERVICE_UNHEALTHY("service.unhealthy"),
    /** Such a service has had one again for a while. */
    SERVICE_RECOVERED("service.recovered"),
    /** A gray release was taken back, by itself or by somebody. */
    GRAY_RELEASE_ROLLED_BACK("gray_release.rolled_back"),
    /** Somebody asks for the review of a change set. */
    REVIEW_REQUESTED("review.requested");

    private final String label;

    EventType(String label) {
        this.label = label;
    }

    /** Returns the name in settings and payloads. */
    public String label() {
        return label;
    }

    /** Returns the type of a {@link #label}. */
    public static Optional<EventType> find(String label) {
        return Stream.of(values()).filter(type -> type.label.equals(label)).findFirst();
    }
}
