package dev.roster.server.protocol.consul.filter;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.roster.server.argument.InvalidArgumentException;
import java.util.function.Function;

/** Compiles the regular expressions of callers, in Go's syntax and with a bounded size. */
public final class BoundedRegex {
    /** Maximum instructions of a compiled regular expression. */
    private static final int MAX_PROGRAM_SIZE = 1000;

    /** Maximum pattern length times all repeat counts. The library expands repetitions before it can report a size. */
    private static final int MAX_EXPANSION = 100_000;

    private static final Pattern COUNT = Pattern.compile("(\\d{1,9}),?\\}");

    private BoundedRegex() {}

    /** Compiles the value of a field, or throws an {@link InvalidArgumentException} that names it. */
    public static Pattern compile(String field, String expression) {
        return compile(expression, expected -> new InvalidArgumentException(field, expression, expected));
    }

    static Pattern compile(String expression, Function<String, InvalidArgumentException> rejection) {
        double expansion = expression.length();
        for (Matcher count = COUNT.matcher(expression); count.find();) {
            expansion *= Math.max(1, Integer.parseInt(count.group(1)));
        }
        try {
            boolean large = expression.length() > MAX_PROGRAM_SIZE || expansion > MAX_EXPANSION;
            Pattern pattern = large ? null : Pattern.compile(expression);
            if (pattern == null || pattern.programSize() > MAX_PROGRAM_SIZE) {
                throw rejection.apply("a shorter regular expression, or one with lower counts");
            }
            return pattern;
        } catch (PatternSyntaxException e) {
            throw rejection.apply("a regular expression of RE2 (" + e.getDescription() + ")");
        }
    }
}
