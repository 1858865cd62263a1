package dev.roster.console.flags;

import dev.roster.client.flags.FlagJson;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row of the form's rules: contexts whose attribute passes a test get a variant. */
record Condition(String attribute, String test, String operand, String variant) {
    static final List<String> TESTS = List.of("in", "starts_with", "ends_with", "equals", "at_least", "below",
            "sem_ver");
    static final Condition EMPTY = new Condition("", "in", "", "");

    /** Returns its JsonLogic. */
    Object toRule() {
        if (operand.isEmpty() || variant.isEmpty() || !TESTS.contains(test)) {
            throw new FormException("flags.flaw.rule", attribute);
        }
        Object subject = Map.of("var", attribute);
        return switch (test) {
            case "in" -> Map.of(test, List.of(subject, Stream.of(operand.split(",")).map(String::strip).toList()));
            case "sem_ver" -> Map.of(test, List.of(subject, ">=", operand));
            case "equals" -> Map.of("==", Arrays.asList(subject, FormException.json(operand)));
            case "at_least" -> Map.of(">=", Arrays.asList(subject, FormException.json(operand)));
            case "below" -> Map.of("<", Arrays.asList(subject, FormException.json(operand)));
            default -> Map.of(test, List.of(subject, operand));
        };
    }

    /** Returns the row that is closest to a rule. The caller checks whether it means the same. */
    static Condition of(@Nullable Object rule, @Nullable Object variant) {
        Map<String, @Nullable Object> fields = FlagJson.fields(rule);
        String operator = fields.keySet().stream().findFirst().orElse("");
        if (!(fields.get(operator) instanceof List<?> operands) || operands.isEmpty()) {
            return EMPTY;
        }
        String test = Map.of("==", "equals", ">=", "at_least", "<", "below").getOrDefault(operator, operator);
        Object last = operands.getLast();
        String text = last instanceof List<?> values
                ? values.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : String.valueOf(last);
        return new Condition(line(FlagJson.fields(operands.getFirst()).get("var")), test,
                test.equals(operator) ? line(text) : FlagJson.compact(last), line(variant));
    }

    /** Returns a value as it comes back from a text field. */
    static String line(@Nullable Object value) {
        return Objects.toString(value, "").replaceAll("[\\r\\n]", "").strip();
    }
}
