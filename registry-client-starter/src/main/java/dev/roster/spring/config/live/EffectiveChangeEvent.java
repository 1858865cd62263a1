package dev.roster.spring.config.live;

import java.util.Set;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;

/** Names the properties whose values changed, including those that refer to a changed one by a placeholder. */
public final class EffectiveChangeEvent extends EnvironmentChangeEvent {
    private static final long serialVersionUID = 1L;

    private final boolean requested;

    public EffectiveChangeEvent(ApplicationContext context, Set<String> keys, boolean requested) {
        super(context, keys);
        this.requested = requested;
    }

    /**
     * Returns whether the refresh was asked for, as at {@code /actuator/refresh}. More may then have changed than the keys
     * show, such as a source that a library updates in place.
     */
    public boolean isRequested() {
        return requested;
    }
}
