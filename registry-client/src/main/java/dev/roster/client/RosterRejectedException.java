package dev.roster.client;

import dev.roster.api.Problem;

/** The server refused the call and changed nothing. */
public final class RosterRejectedException extends RosterException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    /** Makes the exception for what the server answered. */
    public RosterRejectedException(Problem problem) {
        this(problem, "");
    }

    /** Makes it with sentences that follow the server's own. */
    RosterRejectedException(Problem problem, String advice) {
        super(problem.code() + " (" + problem.status() + "): " + problem.detail() + advice, null);
        this.problem = problem;
    }

    /** Makes a copy with the stack of the present thread. */
    RosterRejectedException(RosterRejectedException original) {
        super(String.valueOf(original.getMessage()), null);
        this.problem = original.problem;
    }

    /** Returns what the server answered. An answer that is no problem document has the code {@code unexpected-answer}. */
    public Problem problem() {
        return problem;
    }

    /** Tells whether the problem is of a kind, such as {@code version-mismatch}. */
    public boolean is(String code) {
        return problem.code().equals(code);
    }
}
