package dev.roster.console.routing;

import dev.roster.routing.InvalidRulesException;
import dev.roster.routing.RoutingRule;
import dev.roster.routing.RoutingRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A routing rule with at most one header, whose subsets are versions. */
record RuleForm(Fields fields) {
    private static final int MAX_ROWS = 10;

    /** A version without a percentage is left out of the rule. */
    record Row(String version, String percent) {}

    /** Empty if the form would not write the same rule again. */
    static Optional<RuleForm> of(RoutingRule rule) {
        Map<String, String> values = new HashMap<>(Map.of("name", Objects.toString(rule.name(), ""), "sticky",
                Objects.toString(rule.sticky(), ""), "callers", String.join(", ", rule.callers()), "strict",
                Boolean.toString(!rule.fallback())));
        rule.headers().forEach((name, any) -> values.putAll(Map.of("header", name, "values", String.join(", ", any))));
        for (int i = 0; i < rule.to().size(); i++) {
            values.put("version" + (i + 1), Objects.toString(rule.to().get(i).version(), ""));
            values.put("percent" + (i + 1), Fields.text(rule.to().get(i).percent()));
        }
        RuleForm form = new RuleForm(new Fields(values));
        try {
            return RoutingRules.read(Map.of("rules", form.rule())).rules().contains(rule)
                    ? Optional.of(form)
                    : Optional.empty();
        } catch (InvalidRulesException e) {
            return Optional.empty();
        }
    }

    /** The rows that are filled in, those of the other registered versions, and an empty one. */
    List<Row> rows(Collection<String> registered) {
        List<Row> rows = new ArrayList<>(typed().filter(row -> !(row.version + row.percent).isEmpty()).toList());
        registered.stream().filter(version -> typed().noneMatch(row -> row.version.equals(version)))
                .forEach(version -> rows.add(new Row(version, "")));
        rows.add(new Row("", ""));
        return rows.stream().limit(MAX_ROWS).toList();
    }

    Map<String, Object> rule() {
        Map<String, Object> when = new LinkedHashMap<>();
        if (!(fields.get("header") + fields.get("values")).isEmpty()) {
            when.put("headers", Map.of(fields.get("header"), fields.list("values")));
        }
        fields.copy(when, _ -> fields.list("callers"), "callers");
        Map<String, Object> rule = new LinkedHashMap<>();
        fields.copy(rule, text -> text, "name");
        if (!when.isEmpty()) {
            rule.put("when", when);
        }
        rule.put("to", typed().filter(row -> !row.percent.isEmpty()).map(RuleForm::subset).toList());
        fields.copy(rule, text -> text, "sticky");
        if (fields.get("strict").equals("true")) {
            rule.put("fallback", false);
        }
        return rule;
    }

    private static Map<String, Object> subset(Row row) {
        Map<String, Object> subset = new LinkedHashMap<>(Map.of("version", row.version));
        subset.put("percent", Fields.number(row.percent));
        return subset;
    }

    private Stream<Row> typed() {
        return IntStream.rangeClosed(1, MAX_ROWS)
                .mapToObj(n -> new Row(fields.get("version" + n), fields.get("percent" + n)));
    }
}
