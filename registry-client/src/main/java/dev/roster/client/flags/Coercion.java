package dev.roster.client.flags;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * JsonLogic's conversions between JSON values. Its implementations disagree on missing attributes. As in flagd's Java
 * provider, null is no number here, so {@code age < 18} does not match a context without an age.
 */
final class Coercion {
    private static final Pattern NUMBER = Pattern
            .compile("[+-]?(\\d{1,40}+\\.?\\d{0,40}+|\\.\\d{1,40}+)([eE][+-]?\\d{1,3})?");

    private static final Pattern CODE = Pattern.compile("[0+]\\d+");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+0");
    private static final Set<String> COMPARE_CODES = Set.of("in", "==", "!=", "===", "!==", "<", "<=", ">", ">=",
            "starts_with", "ends_with");
    /** Not the strict operators, for which 9.90 as a text would no longer equal the number. */
    private static final Set<String> COMPARE_VERSIONS = Set.of("sem_ver", "==", "!=", "starts_with", "ends_with");

    private Coercion() {}

    /** Returns whether an unquoted operand is a code or a version that would change as a number, as 01234 and 1.10 do. */
    static boolean staysText(String operator, String written) {
        return (COMPARE_CODES.contains(operator) && CODE.matcher(written).matches())
                || (COMPARE_VERSIONS.contains(operator) && VERSION.matcher(written).matches());
    }

    static String type(@Nullable Object value) {
        if (value instanceof Boolean) {
            return "boolean";
        }
        return value instanceof String ? "string" : value instanceof Number ? "number" : "object";
    }

    static boolean truthy(@Nullable Object value) {
        if (value instanceof Boolean flag) {
            return flag;
        }
        if (value instanceof Number number) {
            return Math.abs(number.doubleValue()) > 0;
        }
        return value instanceof List<?> list ? !list.isEmpty() : value != null && !"".equals(value);
    }

    /** Returns NaN for what is no number. */
    static double number(@Nullable Object value) {
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        return value instanceof String text && NUMBER.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
    }

    /** Returns the text of a scalar, with 1.0 as {@code 1}; empty for anything else. */
    static String text(@Nullable Object value) {
        if (value instanceof String text) {
            return text;
        }
        if (value instanceof Double number && number % 1 == 0 && Math.abs(number) < 1e18) {
            return Long.toString(number.longValue());
        }
        return value instanceof Number || value instanceof Boolean ? value.toString() : "";
    }

    static List<?> list(@Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    /** Lists and objects equal nothing. Two 64-bit ids are compared exactly. */
    static boolean strictlyEqual(@Nullable Object left, @Nullable Object right) {
        if (left instanceof String || left instanceof Boolean || (left instanceof Long && right instanceof Long)) {
            return left.equals(right);
        }
        return (left instanceof Number a && right instanceof Number b)
                ? a.doubleValue() == b.doubleValue()
                : left == null && right == null;
    }

    static boolean looselyEqual(@Nullable Object left, @Nullable Object right) {
        return type(left).equals(type(right)) ? strictlyEqual(left, right) : looseNumber(left) == looseNumber(right);
    }

    private static double looseNumber(@Nullable Object value) {
        return value instanceof Boolean || "".equals(value) ? (truthy(value) ? 1 : 0) : number(value);
    }

    /** Returns a number with the sign of {@code left - right}; NaN if they have no order. */
    static double compare(@Nullable Object left, @Nullable Object right) {
        double difference = number(left) - number(right);
        return Double.isNaN(difference) && left instanceof String a && right instanceof String b
                ? a.compareTo(b)
                : difference;
    }
}
