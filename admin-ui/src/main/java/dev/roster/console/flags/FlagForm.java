package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A flag as its form shows it. Rows and percentages cover the usual rules; any other rule is shown as JSON.
 *
 * @param targeting the rule as JSON; empty if the rows and percentages express it
 * @param metadata the entries that the form has fields for
 */
record FlagForm(List<Variant> variants, String defaultVariant, List<Condition> conditions, String targeting,
        Map<String, String> metadata) {

    /** Keeps the form within the server's limit on fields. */
    static final int MAX_ROWS = 50;

    /** In the metadata, unless the flag already has it as a field of its own. */
    private static final String DESCRIPTION = "description";
    private static final List<String> METADATA = List.of(DESCRIPTION, "owner", "expires", "permanent");

    /** @param value as JSON */
    record Variant(String name, String value, String percent) {}

    /** Returns the form of a new boolean flag. */
    static FlagForm blank() {
        return new FlagForm(List.of(new Variant("on", "true", ""), new Variant("off", "false", "")), "off", List.of(),
                "",
                Map.of());
    }

    static FlagForm of(Flag flag) {
        Map<String, @Nullable Object> rule = FlagJson.fields(flag.definition().get("targeting"));
        List<?> branches = rule.get("if") instanceof List<?> list && !list.isEmpty() ? list : List.of(rule);
        List<Condition> conditions = IntStream.range(0, Math.min(MAX_ROWS, branches.size() / 2))
                .mapToObj(i -> Condition.of(branches.get(2 * i), branches.get(2 * i + 1))).toList();
        Map<String, String> percents = new HashMap<>();
        if (FlagJson.fields(branches.getLast()).get("fractional") instanceof List<?> shares) {
            for (Object share : shares) {
                if (share instanceof List<?> pair && pair.size() == 2) {
                    percents.put(String.valueOf(pair.getFirst()), String.valueOf(pair.getLast()));
                }
            }
        }
        FlagForm rows = of(flag, percents, conditions, "");
        return rows.expresses(rule) ? rows : of(flag, Map.of(), List.of(), FlagJson.pretty(rule));
    }

    private static FlagForm of(Flag flag, Map<String, String> percents, List<Condition> conditions, String targeting) {
        List<Variant> variants = new ArrayList<>();
        FlagJson.fields(flag.definition().get("variants")).forEach(
                (name, value) -> variants
                        .add(new Variant(name, FlagJson.compact(value), percents.getOrDefault(name, ""))));
        Map<String, @Nullable Object> own = new HashMap<>(FlagJson.fields(flag.definition().get("metadata")));
        own.put(DESCRIPTION, flag.definition().getOrDefault(DESCRIPTION, own.get(DESCRIPTION)));
        return new FlagForm(variants, Condition.line(flag.defaultVariant()), conditions, targeting,
                METADATA.stream().collect(Collectors.toMap(name -> name, name -> Condition.line(own.get(name)))));
    }

    private boolean expresses(Object rule) {
        try {
            return rule.equals(rule());
        } catch (FormException e) {
            return false;
        }
    }

    /** Reads a submitted form. Rows without a name or attribute are dropped. */
    static FlagForm read(Map<String, String> fields) {
        UnaryOperator<String> field = name -> fields.getOrDefault(name, "").strip();
        return new FlagForm(
                IntStream.rangeClosed(0, MAX_ROWS)
                        .mapToObj(i -> new Variant(field.apply("variant" + i), field.apply("value" + i),
                                field.apply("percent" + i)))
                        .filter(row -> !row.name.isEmpty()).toList(),
                field.apply("defaultVariant"),
                IntStream.rangeClosed(0, MAX_ROWS)
                        .mapToObj(i -> new Condition(field.apply("attribute" + i), field.apply("test" + i),
                                field.apply("operand" + i), field.apply("serve" + i)))
                        .filter(row -> !row.attribute().isEmpty()).toList(),
                field.apply("targeting"), METADATA.stream().collect(Collectors.toMap(name -> name, field)));
    }

    public List<Variant> variantRows() {
        return Stream.concat(variants.stream(), Stream.of(new Variant("", "", ""))).limit(MAX_ROWS + 1).toList();
    }

    public List<Condition> conditionRows() {
        return Stream.concat(conditions.stream(), Stream.of(Condition.EMPTY)).limit(MAX_ROWS + 1).toList();
    }

    /** Returns a flag's definition with this form's changes. Its state and other metadata are kept. */
    Map<String, @Nullable Object> applyTo(Map<String, @Nullable Object> old) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (Variant variant : variants) {
            if (values.put(variant.name, FormException.json(variant.value)) != null) {
                throw new FormException("flags.flaw.twice", variant.name);
            }
        }
        Map<String, @Nullable Object> entries = new LinkedHashMap<>(FlagJson.fields(old.get("metadata")));
        Map<String, @Nullable Object> flag = new LinkedHashMap<>(old);
        for (String name : METADATA) {
            Map<String, @Nullable Object> place = name.equals(DESCRIPTION) && old.containsKey(name) ? flag : entries;
            String text = metadata.getOrDefault(name, "");
            if (text.isEmpty()) {
                place.remove(name);
            } else {
                place.put(name, name.equals("permanent") ? Boolean.valueOf(text) : text);
            }
        }
        flag.putIfAbsent("state", "ENABLED");
        flag.put("variants", values);
        flag.put("defaultVariant", defaultVariant.isEmpty() ? null : defaultVariant);
        flag.put("targeting", rule());
        flag.put("metadata", entries);
        flag.values().removeIf(Map.of()::equals);
        return flag;
    }

    private @Nullable Object rule() {
        List<Object> branches = new ArrayList<>();
        conditions.forEach(row -> branches.addAll(List.of(row.toRule(), row.variant())));
        split().ifPresent(branches::add);
        if (branches.isEmpty()) {
            return targeting.isEmpty() ? Map.of() : FormException.json(targeting);
        }
        if (!targeting.isEmpty()) {
            throw new FormException("flags.flaw.both", "");
        }
        return conditions.isEmpty() ? branches.getFirst() : Map.of("if", branches);
    }

    private Optional<Object> split() {
        List<Variant> shares = variants.stream().filter(row -> !row.percent.isEmpty()).toList();
        if (shares.isEmpty()) {
            return Optional.empty();
        }
        if (!shares.stream().allMatch(row -> row.percent.matches("\\d{1,3}"))
                || shares.stream().mapToInt(row -> Integer.parseInt(row.percent)).sum() != 100) {
            throw new FormException("flags.flaw.percent",
                    shares.stream().map(Variant::percent).collect(Collectors.joining(" + ")));
        }
        return Optional.of(Map.of("fractional",
                shares.stream().map(row -> List.of(row.name, Integer.parseInt(row.percent))).toList()));
    }
}
