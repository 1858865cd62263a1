package dev.roster.internal;

import org.jspecify.annotations.Nullable;

/** Bytes that {@link DecodedText} cannot decode. The message is meant to follow the name of the file. */
public final class MalformedTextException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String problem;
    private final @Nullable Integer line;
    private final @Nullable Integer column;

    MalformedTextException(String problem, @Nullable Integer line, @Nullable Integer column) {
        super(problem + (line == null ? "" : " at line " + line + ", column " + column) + ". Save it as UTF-8");
        this.problem = problem;
        this.line = line;
        this.column = column;
    }

    /** Returns the cause without place and fix, such as "is not UTF-8: found the byte FC". */
    public String problem() {
        return problem;
    }

    /** Returns the line of the first invalid byte, from 1; null if the text as a whole looks like UTF-16. */
    public @Nullable Integer line() {
        return line;
    }

    /** Returns its column, from 1; null if the line is. */
    public @Nullable Integer column() {
        return column;
    }
}
