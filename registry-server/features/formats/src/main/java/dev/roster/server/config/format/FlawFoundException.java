package dev.roster.server.config.format;

/** Aborts parsing at the first error; never leaves this package. */
final class FlawFoundException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int offset;
    private final String problem;

    /** Takes the character offset of the error and a human-readable description. */
    FlawFoundException(int offset, String problem) {
        super(problem, null, false, false);
        this.offset = offset;
        this.problem = problem;
    }

    /** Returns the error with its line and column. */
    DocumentError in(String text, String expected) {
        return DocumentError.at(text, offset, problem, expected);
    }
}
