package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One step of JsonLogic. The operator is empty for a value that is no operation. */
record Operation(String operator, List<?> operands) {

    static Operation of(@Nullable Object logic) {
        Map<String, @Nullable Object> fields = FlagJson.fields(logic);
        if (fields.size() != 1) {
            return new Operation("", List.of());
        }
        String operator = fields.keySet().iterator().next();
        Object argument = fields.get(operator);
        return new Operation(operator, argument instanceof List<?> list ? list : Collections.singletonList(argument));
    }

    /** Returns a flag's targeting as pairs of condition and result, possibly followed by the result for all others. */
    static List<?> branches(Flag flag) {
        Map<String, @Nullable Object> targeting = FlagJson.fields(flag.definition().get("targeting"));
        Operation top = of(targeting);
        return targeting.isEmpty() || top.is("if") ? top.operands : List.of(targeting);
    }

    boolean is(String name) {
        return operator.equals(name);
    }

    @Nullable
    Object first() {
        return operands.isEmpty() ? null : operands.getFirst();
    }

    @Nullable
    Object last() {
        return operands.isEmpty() ? null : operands.getLast();
    }

    /** Returns the attribute that it reads; empty if it does anything else. */
    String attribute() {
        return is("var") && operands.size() == 1 && first() instanceof String name ? name : "";
    }

    /** Returns the weights by variant, in order; none unless it splits by targeting key with fixed weights. */
    Map<String, Integer> weights() {
        Map<String, Integer> weights = new LinkedHashMap<>();
        for (Object share : operands) {
            if (share instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof String variant
                    && pair.getLast() instanceof Integer weight && weight >= 0) {
                weights.put(variant, weight);
            }
        }
        return is("fractional") && weights.size() == operands.size() ? weights : Map.of();
    }
}
