package dev.roster.spring.discovery;

/**
 * Beans of this type are notified of each change to a service that the application has looked up, before the
 * {@code HeartbeatEvent} is published. Called by the client's listener thread, so it must not block.
 */
@FunctionalInterface
public interface ServiceChangeListener {

    /** Called when the instances of a service have changed. */
    void changed(String service);
}
