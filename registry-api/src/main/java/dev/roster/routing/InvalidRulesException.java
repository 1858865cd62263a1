package dev.roster.routing;

/** An error in a document of routing rules. */
public final class InvalidRulesException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String path;
    private final String problem;
    private final String expected;

    /**
     * Creates it.
     *
     * @param path the field, such as {@code rules[0].to[1].percent}; empty for the whole document
     */
    public InvalidRulesException(String path, String problem, String expected) {
        super(problem + "; expected " + expected);
        this.path = path;
        this.problem = problem;
        this.expected = expected;
    }

    public String path() {
        return path;
    }

    public String problem() {
        return problem;
    }

    public String expected() {
        return expected;
    }
}
