package dev.roster.spring.config.live;

import dev.roster.api.config.PropertyState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies changed properties to running beans that a rebind does not reach. Called by one refresh at a time. */
public interface LiveProperties {

    /**
     * The effect of a property change on one bean. It replaces whatever else is concluded about that bean and property.
     *
     * @param property one of the changed names
     * @param bean name of the bean
     * @param reason shown to users, so without the value; null if the state needs no explanation
     * @param inEffectAfter the time after which the state becomes in effect by itself; null if it stays
     */
    public record Effect(String property, String bean, PropertyState state, @Nullable String reason,
            @Nullable Duration inEffectAfter) {

        public Effect(String property, String bean, PropertyState state, @Nullable String reason) {
            this(property, bean, state, reason, null);
        }

        /** Returns the effect as it is when its time has passed. */
        public Effect settled() {
            return inEffectAfter == null ? this : new Effect(property, bean, PropertyState.IN_EFFECT, null);
        }
    }

    /**
     * Returns whether it changes nothing before its {@link PendingChanges} are committed. It is then called during the
     * trial, and otherwise when the properties beans have their new values.
     */
    default boolean isPartOfTrial() {
        return false;
    }

    /**
     * Applies what the environment has now. A {@code RosterConfigRejectedException} or a failure to bind rejects the
     * version. Unless it is part of the trial, it is then called again with the same names and the old values.
     *
     * @param changed names of the properties whose value has changed
     */
    List<Effect> apply(Set<String> changed);

    /** Returns what a valid new value of each property would do. It changes nothing. */
    default List<Effect> forecast(Set<String> properties) {
        return List.of();
    }
}
