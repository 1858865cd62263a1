package dev.roster.server.admission;

/**
 * An additional rule for the calls of every edge. Declare it as a bean. It runs after the role check, possibly on an
 * event loop, so it must not block. It runs twice for a request that a shortcut hands on to the servlets.
 */
@FunctionalInterface
public interface AdmissionCheck {

    /** Rejects a call by throwing, usually a {@link dev.roster.server.problem.ProblemException}. */
    void check(Call call);
}
