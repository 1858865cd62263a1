package dev.roster.spring.health;

import org.springframework.context.ApplicationEvent;

/**
 * Published when a health check finds a changed state, without waiting for further failures. Listeners run on the
 * thread that checks the health, and must not block.
 */
public final class ApplicationHealthChangedEvent extends ApplicationEvent {
    private static final long serialVersionUID = 1L;

    private final ApplicationHealth.State state;

    /** Creates the event. */
    public ApplicationHealthChangedEvent(Object source, ApplicationHealth.State state) {
        super(source);
        this.state = state;
    }

    /** Returns the new state. */
    public ApplicationHealth.State state() {
        return state;
    }
}
