package dev.roster.server.protocol.consul.filter;

import com.google.re2j.Pattern;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.filter.Filter.Condition;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One comparison of an expression. As in Consul, a selector that leads through a list holds if it does for any element, also with a negated
 * operator. One that names a missing key of a map holds only with a negated operator, or with {@code is empty}.
 */
record Match(List<String> selector, Operator operator, boolean negated, String operand) {
    /** What reading a field costs, in the steps of a {@link Filter.Budget}. */
    private static final int FIELD_STEPS = 8;

    enum Operator {
        EQUALS, IS_EMPTY, CONTAINS, MATCHES
    }

    /** Returns the comparison for values of a type, or throws {@link InvalidArgumentException} if it does not fit. */
    Condition on(Type type) {
        return follow(type, 0);
    }

    private Condition follow(Type type, int step) {
        if (step == selector.size()) {
            Condition test = test(type);
            return (value, budget) -> test.holds(value, budget) != negated;
        }
        return switch (type) {
            case ParameterizedType list when list.getRawType().equals(List.class) ->
                anyElement(follow(list.getActualTypeArguments()[0], step));
            case ParameterizedType map -> entry(selector.get(step), follow(map.getActualTypeArguments()[1], step + 1));
            case Class<?> record when record.isRecord() -> field(record, step);
            default -> throw refused("a selector that ends before " + selector.get(step));
        };
    }

    private static Condition anyElement(Condition rest) {
        return (list, budget) -> ((List<?>) list).stream().anyMatch(element -> rest.holds(element, budget));
    }

    private Condition entry(String key, Condition rest) {
        boolean ifMissing = negated != (operator == Operator.IS_EMPTY);
        return (map, budget) -> {
            Object value = ((Map<?, ?>) map).get(key);
            return value == null ? ifMissing : rest.holds(value, budget);
        };
    }

    private Condition field(Class<?> record, int step) {
        Map<String, Method> fields = new LinkedHashMap<>();
        for (RecordComponent component : record.getRecordComponents()) {
            fields.put(Filter.fieldName(component.getName()), component.getAccessor());
        }
        Method accessor = fields.get(selector.get(step));
        if (accessor == null) {
            throw refused("one of " + String.join(", ", fields.keySet()) + " in place of " + selector.get(step));
        }
        accessor.setAccessible(true);
        Condition rest = follow(accessor.getGenericReturnType(), step + 1);
        return (value, budget) -> {
            budget.spend(FIELD_STEPS);
            try {
                return rest.holds(accessor.invoke(value), budget);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Cannot read " + accessor, e);
            }
        };
    }

    private Condition test(Type type) {
        if (type.equals(String.class)) {
            return ofText();
        }
        if (type instanceof ParameterizedType collection) {
            return ofCollection(collection.getActualTypeArguments()[0]);
        }
        if (!((Class<?>) type).isPrimitive()) {
            throw refused("a selector that goes on to one of its fields");
        }
        if (operator != Operator.EQUALS) {
            throw refused("== or !=");
        }
        String wanted = type.equals(boolean.class) ? truth() : number();
        return (value, _) -> value.toString().equals(wanted);
    }

    private Condition ofText() {
        return switch (operator) {
            case EQUALS -> (value, _) -> operand.equals(value);
            case IS_EMPTY -> (value, _) -> ((String) value).isEmpty();
            case CONTAINS -> (value, budget) -> {
                // At worst the whole operand is compared at each place.
                budget.spend(Math.max(0, ((String) value).length() - operand.length() + 1L) * operand.length());
                return ((String) value).contains(operand);
            };
            case MATCHES -> {
                Pattern pattern = BoundedRegex.compile(operand, this::refused);
                yield (value, budget) -> {
                    budget.spend((((String) value).length() + 1L) * pattern.programSize());
                    return pattern.matcher((String) value).find();
                };
            }
        };
    }

    private Condition ofCollection(Type element) {
        if (operator == Operator.IS_EMPTY) {
            return (value, _) -> elements(value).isEmpty();
        }
        if (operator != Operator.CONTAINS || !element.equals(String.class)) {
            throw refused("'is empty' for a list or map, or 'in' or 'contains' for one of texts");
        }
        return (value, budget) -> {
            budget.spend(elements(value).size());
            return elements(value).contains(operand);
        };
    }

    private static Collection<?> elements(Object value) {
        return value instanceof Map<?, ?> map ? map.keySet() : (List<?>) value;
    }

    private String truth() {
        return switch (operand) {
            case "1", "t", "T", "true", "True", "TRUE" -> "true";
            case "0", "f", "F", "false", "False", "FALSE" -> "false";
            default -> throw refused("true or false in place of " + operand);
        };
    }

    private String number() {
        try {
            return Long.decode(operand).toString();
        } catch (NumberFormatException e) {
            throw refused("a whole number in place of " + operand);
        }
    }

    private InvalidArgumentException refused(String expected) {
        return new InvalidArgumentException("filter", String.join(".", selector), expected);
    }
}
