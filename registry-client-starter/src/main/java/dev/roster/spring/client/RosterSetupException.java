package dev.roster.spring.client;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** The application is set up in a way that cannot work with Roster. Spring Boot shows it without a stack trace. */
public final class RosterSetupException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String cure;

    /** Creates the exception from two complete sentences. */
    public RosterSetupException(String problem, String cure) {
        super(problem + " " + cure);
        this.problem = problem;
        this.cure = cure;
    }

    static final class Analyzer extends AbstractFailureAnalyzer<RosterSetupException> {

        @Override
        protected FailureAnalysis analyze(Throwable rootFailure, RosterSetupException cause) {
            return new FailureAnalysis(cause.problem, cause.cure, cause);
        }
    }
}
