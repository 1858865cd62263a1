package dev.roster.console.flags;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of the form: a test of one attribute, or membership in a segment.
 *
 * @param test one of {@link #TESTS}, or {@code segment:} and a name; {@code not-} before it negates it
 * @param type one of {@link #TYPES}
 */
record Condition(String attribute, String test, String operand, String type) {
    static final List<String> TESTS = Stream
            .of("in", "equals", "starts_with", "ends_with", "at_least", "above", "at_most", "below", "sem_ver")
            .flatMap(test -> Stream.of(test, "not-" + test)).toList();
    static final List<String> TYPES = List.of("auto", "string", "number", "boolean");
    static final Condition EMPTY = new Condition("", "in", "", "auto");

    private static final String NOT = "not-";
    private static final String SEGMENT = "segment:";
    private static final Map<String, String> OPERATORS = Map.of("equals", "==", "at_least", ">=", "above", ">",
            "at_most", "<=", "below", "<");

    boolean isBlank() {
        return attribute.isEmpty() && operand.isEmpty() && !test.contains(SEGMENT);
    }

    Object toLogic() {
        return test.startsWith(NOT) ? Map.of("!", logic(test.substring(NOT.length()))) : logic(test);
    }

    private Object logic(String plain) {
        if (plain.startsWith(SEGMENT)) {
            return Map.of("$ref", plain.substring(SEGMENT.length()));
        }
        if (attribute.isEmpty() || operand.isEmpty() || !TESTS.contains(test) || !TYPES.contains(type)
                || (plain.equals("in") && listed().isEmpty())) {
            throw new FormException("flags.flaw.condition", attribute.isEmpty() ? operand : attribute);
        }
        Object subject = Map.of("var", attribute);
        if (plain.equals("equals") && values(operand).size() > 1) {
            // == would round a long id that is passed as text, and does not take "true" for true.
            return Map.of("in", List.of(subject, values(operand)));
        }
        return Map.of(OPERATORS.getOrDefault(plain, plain), switch (plain) {
            case "in" -> List.of(subject, listed().stream().flatMap(text -> values(text).stream()).toList());
            case "equals" -> List.of(subject, values(operand).getFirst());
            case "sem_ver" -> List.of(subject, ">=", text());
            case "starts_with", "ends_with" -> List.of(subject, text());
            default -> List.of(subject, Values.parse(type.equals("auto") ? "number" : type, operand, attribute));
        });
    }

    private List<String> listed() {
        return Stream.of(operand.split("[,，]")).map(String::strip).filter(text -> !text.isEmpty()).toList();
    }

    private List<Object> values(String text) {
        return type.equals("auto") ? Values.readings(text) : List.of(Values.parse(type, text, attribute));
    }

    private String text() {
        if (type.equals("number") || type.equals("boolean")) {
            throw new FormException("flags.flaw.text-only", attribute);
        }
        return operand;
    }

    /** Returns the row that means exactly the same, if there is one. */
    static Optional<Condition> of(@Nullable Object logic) {
        Operation step = Operation.of(logic);
        if (step.is("!=")) {
            return of(new Operation("==", step.operands()), NOT);
        }
        return step.is("!") ? of(Operation.of(step.first()), NOT) : of(step, "");
    }

    private static Optional<Condition> of(Operation step, String prefix) {
        String test = step.is("$ref")
                ? SEGMENT + Values.line(step.first())
                : OPERATORS.entrySet().stream().filter(entry -> step.is(entry.getValue())).map(Map.Entry::getKey)
                        .findFirst().orElse(step.operator());
        String operand = step.last() instanceof List<?> values
                ? values.stream().map(Values::line).distinct().collect(Collectors.joining(", "))
                : Values.line(step.is("$ref") ? "" : step.last());
        String attribute = Values.line(Operation.of(step.first()).attribute());
        return TYPES.stream().map(type -> new Condition(attribute, prefix + test, operand, type))
                .filter(row -> row.writes(test, step)).findFirst();
    }

    private boolean writes(String plain, Operation step) {
        try {
            return Operation.of(logic(plain)).equals(step);
        } catch (FormException e) {
            return false;
        }
    }
}
