package dev.roster.cli.command;

import dev.roster.api.Problem;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A failure of a command, with what to do about it. */
public class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;
    private final transient @Nullable Problem problem;

    public Refused(String message) {
        this(ExitCode.FAILED, message);
    }

    public Refused(ExitCode code, String message) {
        this(code, message, null);
    }

    public Refused(ExitCode code, String message, @Nullable Problem problem) {
        super(message);
        this.code = code;
        this.problem = problem;
    }

    public ExitCode code() {
        return code;
    }

    /** Returns the problem with which a server rejected the request, if that is the cause. */
    public Optional<Problem> problem() {
        return Optional.ofNullable(problem);
    }
}
