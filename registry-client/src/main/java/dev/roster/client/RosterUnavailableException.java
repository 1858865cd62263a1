package dev.roster.client;

import dev.roster.api.Problem;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** No server executed the call before its deadline. The call is guaranteed to have changed nothing. */
public final class RosterUnavailableException extends RosterException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable Problem problem;
    private final @Nullable Duration retryAfter;

    /** Creates the exception for calls that got no response. */
    public RosterUnavailableException(String message, @Nullable Throwable cause) {
        this(message, cause, null, null);
    }

    /**
     * Creates the exception for a call whose last response was that it cannot be executed now.
     *
     * @param problem that response, null if the last attempt had none
     * @param retryAfter the retry delay that the server requested, null if none
     */
    public RosterUnavailableException(String message, @Nullable Throwable cause, @Nullable Problem problem,
            @Nullable Duration retryAfter) {
        super(message, cause);
        this.problem = problem;
        this.retryAfter = retryAfter;
    }

    /**
     * Returns the response to the last attempt, such as {@code too-many-requests} or {@code no-leader}, if there was
     * one.
     */
    public Optional<Problem> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns the retry delay that the server requested, if any. */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }
}
