package dev.roster.server.config.check;

import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressionFactory;
import dev.roster.server.argument.InvalidArgumentException;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Regular expressions of a schema with a matching budget per document, against catastrophic backtracking as in
 * {@code (a+)+$}. Uses Java's syntax, not ECMA 262. Not thread-safe.
 */
final class SchemaPattern implements RegularExpressionFactory {
    /** Limit (Configuration): Characters of a pattern in a JSON Schema. */
    private static final int MAX_CHARACTERS = 1000;

    /** Maximum character reads for one value: a few milliseconds. */
    private static final int MAX_STEPS = 1_000_000;

    /** Maximum character reads for all values and patterns together: about a second. */
    private static final long MAX_ALL_STEPS = 100_000_000;

    private long allSteps;

    /** Aborts a match that exceeds the budget. */
    static final class TooCostlyException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooCostlyException(String pattern) {
            super("the pattern " + pattern + " takes too long for a value", null, false, false);
        }
    }

    @Override
    public RegularExpression getRegularExpression(String regex) {
        if (regex.length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException("schema", regex,
                    "patterns of at most " + MAX_CHARACTERS + " characters");
        }
        try {
            Pattern pattern = Pattern.compile(regex);
            return text -> finds(pattern, text);
        } catch (PatternSyntaxException e) {
            throw new InvalidArgumentException("schema", regex,
                    "patterns that Java understands: " + e.getDescription());
        }
    }

    private boolean finds(Pattern pattern, String text) {
        if (allSteps > MAX_ALL_STEPS) {
            throw new TooCostlyException(pattern.pattern());
        }
        Steps steps = new Steps();
        try {
            return pattern.matcher(new Counted(text, steps, pattern.pattern())).find();
        } catch (StackOverflowError e) {
            // Java's regex engine recurses for some repetitions. The stack has unwound by now.
            throw new TooCostlyException(pattern.pattern());
        } finally {
            allSteps += steps.count;
        }
    }

    private static final class Steps {
        private int count;
    }

    /** A text that counts character reads. */
    private record Counted(CharSequence text, Steps steps, String pattern) implements CharSequence {
        @Override
        public char charAt(int index) {
            if (++steps.count > MAX_STEPS) {
                throw new TooCostlyException(pattern);
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return new Counted(text.subSequence(start, end), steps, pattern);
        }

        @Override
        public String toString() {
            return text.toString();
        }
    }
}
