package dev.roster.console.flags;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The users who pass some conditions.
 *
 * @param any whether one condition is enough
 * @param variant what they get; empty in a segment
 */
record Group(List<Condition> conditions, boolean any, String variant) {
    /** With the other limits of the form, this keeps it within the server's limit on fields. */
    private static final int MAX_CONDITIONS = 8;

    static final Group EMPTY = new Group(List.of(), false, "");

    /** Returns nothing if rows cannot express the logic. */
    static Optional<Group> of(@Nullable Object logic, String variant) {
        Operation step = Operation.of(logic);
        List<?> parts = step.is("and") || step.is("or") ? step.operands() : Collections.singletonList(logic);
        List<Condition> rows = parts.stream().limit(MAX_CONDITIONS).flatMap(one -> Condition.of(one).stream()).toList();
        return rows.isEmpty() || rows.size() < parts.size()
                ? Optional.empty()
                : Optional.of(new Group(rows, step.is("or"), variant));
    }

    /** Reads a group of a submitted form, without blank rows and the row whose Remove button was pressed. */
    static Group read(Map<String, String> fields, int index) {
        UnaryOperator<String> field = name -> fields.getOrDefault(name, "").strip();
        return new Group(IntStream.range(0, MAX_CONDITIONS).mapToObj(row -> index + "-" + row)
                .filter(id -> !id.equals(fields.get("drop")))
                .map(id -> new Condition(field.apply("attribute" + id), field.apply("test" + id),
                        field.apply("operand" + id), field.apply("type" + id)))
                .filter(row -> !row.isBlank()).toList(), field.apply("any" + index).equals("true"),
                field.apply("serve" + index));
    }

    /** Returns the rows that are always visible. */
    public List<Condition> rows() {
        return conditions.isEmpty() ? List.of(Condition.EMPTY) : conditions;
    }

    /** Returns the row for a further condition; null if the group is full. */
    public @Nullable Condition spare() {
        return conditions.size() < MAX_CONDITIONS ? Condition.EMPTY : null;
    }

    Object toLogic() {
        List<Object> parts = conditions.stream().map(Condition::toLogic).toList();
        return parts.size() == 1 ? parts.getFirst() : Map.of(any ? "or" : "and", parts);
    }
}
