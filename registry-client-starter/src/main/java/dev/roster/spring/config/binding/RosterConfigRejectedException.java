package dev.roster.spring.config.binding;

import dev.roster.spring.config.RosterConfigEvent;
import java.util.List;

/** The application does not work with a version: its trial failed, or a refresh failed and was rolled back. */
public final class RosterConfigRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<RosterConfigEvent.Problem> problems;
    private final boolean external;

    public RosterConfigRejectedException(List<RosterConfigEvent.Problem> problems, RuntimeException cause) {
        this(problems, cause, false);
    }

    public RosterConfigRejectedException(List<RosterConfigEvent.Problem> problems, RuntimeException cause,
            boolean external) {
        super("the application does not work with it: "
                + (problems.isEmpty()
                        ? (cause instanceof MaskedFailure ? cause.getMessage() : cause)
                        : String.join("; ", problems.stream().map(RosterConfigEvent.Problem::toString).toList())),
                cause);
        this.problems = List.copyOf(problems);
        this.external = external;
    }

    /** Returns whether the cause is outside the application, and may clear without a new version. */
    public boolean isExternal() {
        return external;
    }

    /** Returns the properties at fault, where known. */
    public List<RosterConfigEvent.Problem> problems() {
        return problems;
    }
}
