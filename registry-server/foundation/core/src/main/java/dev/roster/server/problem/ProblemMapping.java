package dev.roster.server.problem;

/**
 * Maps the exceptions of one sealed family to problems, where they are no {@link ReportedException}. {@link #report} is a {@code switch} without {@code default}, so
 * a new exception does not compile until it has a problem. Families must not overlap.
 *
 * @param <E> the root of the family
 */
public interface ProblemMapping<E extends Exception> {

    Class<E> family();

    ProblemReport report(E exception);
}
