package dev.roster.client.flags;

import static dev.roster.client.flags.Coercion.list;
import static dev.roster.client.flags.Coercion.number;
import static dev.roster.client.flags.Coercion.text;
import static dev.roster.client.flags.Coercion.truthy;

import dev.roster.client.flags.Rule.Constant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The operators of JsonLogic and flagd. An operand of the wrong type gives null or false, never an error. */
final class Operators {
    static final Map<String, Operator> ALL = new LinkedHashMap<>();

    private static final int MANY = Integer.MAX_VALUE;

    /**
     * An operator with the number of operands that it takes.
     *
     * @param test whether it returns a boolean
     */
    record Operator(int least, int most, boolean test, Function<Rule[], Rule> compiler) {
        String arity() {
            return "a list of " + least + (most == least ? "" : most == MANY ? " or more" : " or " + most);
        }
    }

    static {
        define("var", 1, 2, Operators::variable);
        define("missing", 1, MANY, args -> e -> missing(merge(args, e), e));
        define("missing_some", 2, 2, args -> e -> missingSome(args, e));
        define("if", 1, MANY, args -> e -> choose(args, e));
        define("and", 1, MANY, args -> e -> firstThatIs(false, args, e));
        define("or", 1, MANY, args -> e -> firstThatIs(true, args, e));
        test("!", 1, args -> e -> !truthy(e.value(args[0])));
        test("!!", 1, args -> e -> truthy(e.value(args[0])));
        test("==", 2, args -> e -> Coercion.looselyEqual(e.value(args[0]), e.value(args[1])));
        test("!=", 2, args -> e -> !Coercion.looselyEqual(e.value(args[0]), e.value(args[1])));
        test("===", 2, args -> e -> Coercion.strictlyEqual(e.value(args[0]), e.value(args[1])));
        test("!==", 2, args -> e -> !Coercion.strictlyEqual(e.value(args[0]), e.value(args[1])));
        order("<", 3, sign -> sign < 0);
        order("<=", 3, sign -> sign <= 0);
        order(">", 2, sign -> sign > 0);
        order(">=", 2, sign -> sign >= 0);
        test("in", 2, Operators::in);
        strings("starts_with", String::startsWith);
        strings("ends_with", String::endsWith);
        test("sem_ver", 3, SemanticVersion::comparison);
        define("+", 1, MANY, args -> fold(args, Double::sum));
        define("-", 1, 2,
                args -> fold(args.length == 2 ? args : new Rule[]{new Constant(0), args[0]}, (a, b) -> a - b));
        define("*", 1, MANY, args -> fold(args, (a, b) -> a * b));
        define("/", 2, 2, args -> fold(args, (a, b) -> a / b));
        define("%", 2, 2, args -> fold(args, (a, b) -> a % b));
        define("min", 1, MANY, args -> fold(args, Math::min));
        define("max", 1, MANY, args -> fold(args, Math::max));
        define("cat", 1, MANY, args -> e -> concatenate(args, e));
        define("substr", 2, 3, args -> e -> substring(args, e));
        define("merge", 1, MANY, args -> e -> merge(args, e));
        define("map", 2, 2, args -> e -> map(args, e));
        define("filter", 2, 2,
                args -> e -> list(e.value(args[0])).stream().filter(one -> truthy(e.valueFor(one, args[1]))).toList());
        define("reduce", 3, 3, args -> e -> reduce(args, e));
        test("some", 2, args -> e -> map(args, e).stream().anyMatch(Coercion::truthy));
        test("none", 2, args -> e -> map(args, e).stream().noneMatch(Coercion::truthy));
        test("all", 2,
                args -> e -> map(args, e).stream().map(Coercion::truthy).reduce(Boolean::logicalAnd).orElse(false));
    }

    private Operators() {}

    private static void define(String name, int least, int most, Function<Rule[], Rule> compiler) {
        ALL.put(name, new Operator(least, most, false, compiler));
    }

    private static void test(String name, int operands, Function<Rule[], Rule> compiler) {
        ALL.put(name, new Operator(operands, operands, true, compiler));
    }

    private static void order(String name, int most, DoublePredicate holds) {
        ALL.put(name, new Operator(2, most, true, args -> e -> {
            Object middle = e.value(args[1]);
            return holds.test(Coercion.compare(e.value(args[0]), middle))
                    && (args.length == 2 || holds.test(Coercion.compare(middle, e.value(args[2]))));
        }));
    }

    private static void strings(String name, BiPredicate<String, String> holds) {
        test(name, 2, args -> e -> (e.value(args[0]) instanceof String whole && e.value(args[1]) instanceof String part)
                ? holds.test(whole, part)
                : null);
    }

    static List<@Nullable Object> values(Rule[] args, Evaluation e) {
        List<@Nullable Object> values = new ArrayList<>(args.length);
        for (Rule arg : args) {
            values.add(e.value(arg));
        }
        return values;
    }

    private static Rule variable(Rule[] args) {
        String[] fixed = args[0] instanceof Constant name ? Evaluation.path(name.value()) : null;
        return e -> {
            Object value = e.read(fixed != null ? fixed : Evaluation.path(e.value(args[0])));
            return value == null && args.length == 2 ? e.value(args[1]) : value;
        };
    }

    private static List<?> missing(List<?> names, Evaluation e) {
        return names.stream().filter(name -> {
            Object value = e.read(Evaluation.path(e.charged(name)));
            return value == null || value.equals("");
        }).toList();
    }

    private static List<?> missingSome(Rule[] args, Evaluation e) {
        List<?> names = list(e.value(args[1]));
        List<?> missing = missing(names, e);
        return names.size() - missing.size() >= number(e.value(args[0])) ? List.of() : missing;
    }

    private static @Nullable Object choose(Rule[] args, Evaluation e) {
        for (int i = 0; i + 1 < args.length; i += 2) {
            if (truthy(e.value(args[i]))) {
                return e.value(args[i + 1]);
            }
        }
        return args.length % 2 == 1 ? e.value(args[args.length - 1]) : null;
    }

    private static @Nullable Object firstThatIs(boolean wanted, Rule[] args, Evaluation e) {
        Object value = e.value(args[0]);
        for (int i = 1; i < args.length && truthy(value) != wanted; i++) {
            value = e.value(args[i]);
        }
        return value;
    }

    private static Rule in(Rule[] args) {
        if (args[1] instanceof Constant fixed && fixed.value() instanceof List<?> names
                && names.stream().allMatch(String.class::isInstance)) {
            Set<?> members = new HashSet<>(names);
            return e -> e.value(args[0]) instanceof String name && members.contains(name);
        }
        return e -> {
            Object part = e.value(args[0]);
            Object whole = e.value(args[1]);
            if (whole instanceof String string) {
                e.charge((long) string.length() * text(part).length() / 256);
                return (part instanceof String || part instanceof Number) && string.contains(text(part));
            }
            return list(whole).stream().anyMatch(one -> Coercion.strictlyEqual(part, e.charged(one)));
        };
    }

    private static Rule fold(Rule[] args, DoubleBinaryOperator step) {
        return e -> {
            double result = number(e.value(args[0]));
            for (int i = 1; i < args.length; i++) {
                result = step.applyAsDouble(result, number(e.value(args[i])));
            }
            return Double.isNaN(result) ? null : result;
        };
    }

    private static String concatenate(Rule[] args, Evaluation e) {
        StringBuilder joined = new StringBuilder();
        for (Rule arg : args) {
            joined.append(text(e.value(arg)));
        }
        return joined.toString();
    }

    private static String substring(Rule[] args, Evaluation e) {
        String whole = text(e.value(args[0]));
        String rest = whole.substring(position(whole, e.value(args[1])));
        return args.length == 2 ? rest : rest.substring(0, position(rest, e.value(args[2])));
    }

    /** A negative index counts from the end. */
    private static int position(String text, @Nullable Object index) {
        int at = (int) number(index);
        return at < 0 ? Math.max(0, text.length() + at) : Math.min(at, text.length());
    }

    private static List<?> merge(Rule[] args, Evaluation e) {
        List<@Nullable Object> merged = new ArrayList<>();
        for (Object value : values(args, e)) {
            if (value instanceof List<?> elements) {
                merged.addAll(elements);
            } else {
                merged.add(value);
            }
        }
        return merged;
    }

    private static List<?> map(Rule[] args, Evaluation e) {
        List<@Nullable Object> mapped = new ArrayList<>();
        for (Object element : list(e.value(args[0]))) {
            mapped.add(e.valueFor(element, args[1]));
        }
        return mapped;
    }

    private static @Nullable Object reduce(Rule[] args, Evaluation e) {
        Object result = e.value(args[2]);
        for (Object element : list(e.value(args[0]))) {
            Map<String, @Nullable Object> data = new HashMap<>();
            data.put("accumulator", result);
            data.put("current", element);
            result = e.valueFor(data, args[1]);
        }
        return result;
    }
}
