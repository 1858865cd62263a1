package dev.roster.server.rollout.flags;

import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagProblem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds parts of targeting rules that are valid but cannot do what their author means. */
final class RuleWarnings {
    private static final int MAX_WARNINGS = 20;
    private static final Set<String> BUILT_IN = Set.of("$flagd.flagKey", "$flagd.timestamp");

    private final List<FlagProblem> found = new ArrayList<>();

    private RuleWarnings() {}

    /** @param set a valid flag set */
    static List<FlagProblem> of(FlagDocument set) {
        RuleWarnings warnings = new RuleWarnings();
        FlagJson.fields(set.fields().get("$evaluators")).forEach(
                (name, rule) -> warnings.visit("$evaluators." + name.substring(0, Math.min(name.length(), 128)), rule));
        set.flags().forEach(
                (key, flag) -> warnings.visit(set.pathOf(key) + ".targeting", FlagJson.fields(flag).get("targeting")));
        return warnings.found;
    }

    private void visit(String path, @Nullable Object rule) {
        if (rule instanceof List<?> operands) {
            for (int i = 0; i < operands.size(); i++) {
                visit(path + "[" + i + "]", operands.get(i));
            }
        }
        FlagJson.fields(rule).forEach((operator, argument) -> {
            check(path + "." + operator, operator,
                    argument instanceof List<?> list ? list : Collections.singletonList(argument));
            visit(path + "." + operator, argument);
        });
    }

    private void check(String path, String operator, List<?> operands) {
        Object first = operands.isEmpty() ? null : operands.getFirst();
        if (operator.equals("var") && first instanceof String name && name.startsWith("$flagd.")
                && !BUILT_IN.contains(name)) {
            warn(path, "found a property of $flagd that never has a value", "$flagd.flagKey or $flagd.timestamp");
        } else if (operator.equals("fractional") && !(first instanceof List || first instanceof Map)) {
            warn(path + "[0]", "found a fixed key, so all users get the same variant",
                    "an attribute, such as {\"var\": \"email\"}");
        } else if ((operator.equals("starts_with") || operator.equals("ends_with"))
                && !operands.stream().allMatch(one -> one instanceof String || one instanceof Map)) {
            warn(path, "found an operand that is no string, so this never matches", "a string in quotes");
        }
    }

    private void warn(String path, String problem, String expected) {
        if (found.size() < MAX_WARNINGS) {
            found.add(new FlagProblem(path, problem, expected));
        }
    }
}
