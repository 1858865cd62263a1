package dev.roster.spring.config;

import java.util.List;

/** The application does not work with a version: its trial failed, or a refresh failed and was taken back. */
final class RosterConfigRejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<RosterConfigEvent.Problem> problems;
    private final boolean external;

    RosterConfigRejectedException(List<RosterConfigEvent.Problem> problems, RuntimeException cause) {
        this(problems, cause, false);
    }

    RosterConfigRejectedException(List<RosterConfigEvent.Problem> problems, RuntimeException cause, boolean external) {
        super("the application does not work with it: "
                + (problems.isEmpty()
                        ? cause
                        : String.join("; ", problems.stream().map(RosterConfigEvent.Problem::toString).toList())),
                cause);
        this.problems = List.copyOf(problems);
        this.external = external;
    }

    /** Returns whether the cause is outside the application, and may pass without a new version. */
    boolean isExternal() {
        return external;
    }

    /** Returns the properties at fault, as far as they are known. */
    List<RosterConfigEvent.Problem> problems() {
        return problems;
    }
}
