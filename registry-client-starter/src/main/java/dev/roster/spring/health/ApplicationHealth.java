package dev.roster.spring.health;

import dev.roster.api.registry.FailingIndicator;
import dev.roster.api.registry.HealthTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the application can serve. May block; {@code roster.discovery.health.timeout} limits only the default, which
 * calls Actuator's indicators.
 */
@FunctionalInterface
public interface ApplicationHealth {

    /** The health state that the application reports. */
    enum State {
        /** The application can serve requests. */
        SERVING,
        /** The application reports that it is not ready, or no longer ready. This takes effect immediately. */
        NOT_READY,
        /** A dependency is failing, possibly only briefly. */
        ILL
    }

    /**
     * A health state with its reason.
     *
     * @param reason why the application does not serve, empty if it does
     * @param failing the health indicators that fail, which Roster shows; may be empty, then it shows the reason
     */
    record Answer(State state, String reason, List<FailingIndicator> failing) {
        /** The application can serve requests. */
        public static final Answer SERVING = new Answer(State.SERVING, "");
        /** The application reports that it is not ready. */
        public static final Answer NOT_READY = new Answer(State.NOT_READY, "it is not ready");

        public Answer {
            failing = List.copyOf(failing);
        }

        /** Creates a result without failing indicators. */
        public Answer(State state, String reason) {
            this(state, reason, List.of());
        }
    }

    /**
     * The result of a health check.
     *
     * @param tree all components, with reasons that are not yet masked; null if they are not known
     */
    record Result(Answer answer, @Nullable HealthTree tree) {}

    /** Checks the application's health. */
    Answer ask();

    /** Checks the health once, as {@link #ask} does, and also returns its components. */
    default Result check() {
        return new Result(ask(), null);
    }
}
