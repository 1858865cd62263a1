package dev.roster.server.problem;

import org.jspecify.annotations.Nullable;

/** Ends a request with a problem that belongs to no feature, such as an invalid header. */
public final class ProblemException extends ReportedException {
    private static final long serialVersionUID = 1L;

    public ProblemException(ProblemReport report) {
        super(report.kind().code() + ": " + report.detail(), report);
    }

    /** Reports one invalid field. The value is null if it was absent or is secret. */
    public static ProblemException invalidArgument(String field, @Nullable Object value, String expected) {
        return new ProblemException(ProblemReport.invalidArgument(field, value, expected));
    }

}
