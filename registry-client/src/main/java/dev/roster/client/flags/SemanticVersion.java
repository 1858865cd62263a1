package dev.roster.client.flags;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A version for {@code sem_ver}, ordered as in SemVer 2.0.0. Like flagd, it accepts {@code v1.2} for {@code 1.2.0}. */
record SemanticVersion(long major, long minor, long patch, List<String> preRelease) {
    static final List<String> RELATIONS = List.of("=", "!=", "<", "<=", ">", ">=", "^", "~");

    private static final String NUMBER = "(0|[1-9]\\d{0,17})";
    private static final Pattern FORM = Pattern.compile("[vV]?" + NUMBER + "(?:\\." + NUMBER + "(?:\\." + NUMBER
            + "(?:-([0-9A-Za-z.-]{1,256}))?(?:\\+[0-9A-Za-z.-]+)?)?)?");

    static @Nullable SemanticVersion parse(@Nullable Object value) {
        Matcher parts = FORM.matcher(Coercion.text(value));
        return parts.matches()
                ? new SemanticVersion(number(parts.group(1)), number(parts.group(2)), number(parts.group(3)),
                        parts.group(4) == null ? List.of() : List.of(parts.group(4).split("\\.", -1)))
                : null;
    }

    private static long number(@Nullable String digits) {
        return digits == null ? 0 : Long.parseLong(digits);
    }

    static Rule comparison(Rule[] args) {
        SemanticVersion fixed = args[2] instanceof Rule.Constant constant ? parse(constant.value()) : null;
        return evaluation -> {
            SemanticVersion left = parse(evaluation.value(args[0]));
            SemanticVersion right = fixed != null ? fixed : parse(evaluation.value(args[2]));
            return (left == null || right == null) ? null : left.is(Coercion.text(evaluation.value(args[1])), right);
        };
    }

    private boolean is(String relation, SemanticVersion other) {
        return switch (relation) {
            case "^" -> major == other.major;
            case "~" -> major == other.major && minor == other.minor;
            case "<" -> order(other) < 0;
            case "<=" -> order(other) <= 0;
            case ">" -> order(other) > 0;
            case ">=" -> order(other) >= 0;
            case "!=" -> order(other) != 0;
            default -> order(other) == 0;
        };
    }

    private int order(SemanticVersion other) {
        int order = Arrays.compare(new long[]{major, minor, patch, preRelease.isEmpty() ? 1 : 0},
                new long[]{other.major, other.minor, other.patch, other.preRelease.isEmpty() ? 1 : 0});
        return order != 0
                ? order
                : Arrays.compare(preRelease.toArray(String[]::new), other.preRelease.toArray(String[]::new),
                        Comparator.comparingInt(SemanticVersion::rank).thenComparing(Comparator.naturalOrder()));
    }

    /** Short numbers sort before long ones, and all numbers before words. */
    private static int rank(String identifier) {
        return identifier.chars().allMatch(Character::isDigit) ? identifier.length() : Integer.MAX_VALUE;
    }
}
