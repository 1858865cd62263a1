package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A flag as its form shows it. What the user does not change stays as it is written.
 *
 * @param flag what is edited
 * @param percent the position of the slider, if the flag has one
 * @param discard whether to remove targeting that the form cannot show
 * @param metadata the entries that the form has fields for
 */
record FlagForm(Flag flag, List<Variant> variants, String defaultVariant, List<Group> groups, String percent,
        boolean discard, Map<String, String> metadata) {

    static final List<String> TYPES = List.of("boolean", "string", "number", "object");

    /** Keeps the form within the server's limit on fields. */
    private static final int MAX_VARIANTS = 50;

    /** In the metadata, unless the flag already has it as a field of its own. */
    private static final String DESCRIPTION = "description";
    private static final List<String> METADATA = List.of(DESCRIPTION, "owner", "expires", "permanent");

    record Variant(String name, String value, String percent) {}

    /** Returns the flag that a new one of a type starts from. */
    static Flag template(String type) {
        String variants = switch (type) {
            case "string" -> "{'new': '', 'standard': ''}, 'defaultVariant': 'standard'";
            case "number" -> "{'new': 1, 'standard': 0}, 'defaultVariant': 'standard'";
            case "object" -> "{'new': {}, 'standard': {}}, 'defaultVariant': 'standard'";
            default -> "{'on': true, 'off': false}, 'defaultVariant': 'off'";
        };
        String set = "{'flags': {'new': {'state': 'ENABLED', 'variants': " + variants + "}}}";
        return FlagSet.parse(set.replace('\'', '"')).flags().values().iterator().next();
    }

    static FlagForm of(Flag flag) {
        Targeting shown = shown(flag);
        List<Variant> variants = new ArrayList<>();
        written(flag).forEach((name, value) -> variants.add(new Variant(name, Values.line(value),
                Values.line(name.equals(shown.fallback()) && shown.percentOf(name) % 100 != 0
                        ? null
                        : shown.split().get(name)))));
        Map<String, @Nullable Object> notes = FlagSentences.notes(flag);
        return new FlagForm(flag, variants, shown.fallback(), shown.groups(),
                OnOff.of(flag).map(names -> Integer.toString(shown.percentOf(names.on()))).orElse(""), false,
                METADATA.stream().collect(Collectors.toMap(name -> name, name -> Values.line(notes.get(name)))));
    }

    /** Reads a submitted form. Blank rows are dropped. */
    static FlagForm read(Flag flag, Map<String, String> fields) {
        UnaryOperator<String> field = name -> fields.getOrDefault(name, "").strip();
        return new FlagForm(flag,
                IntStream.range(0, MAX_VARIANTS)
                        .mapToObj(i -> new Variant(field.apply("variant" + i), field.apply("value" + i),
                                field.apply("percent" + i)))
                        .filter(row -> !(row.name + row.value).isEmpty()).toList(),
                field.apply("defaultVariant"),
                IntStream.range(0, Targeting.MAX_GROUPS).mapToObj(i -> Group.read(fields, i))
                        .filter(group -> !group.conditions().isEmpty()).toList(),
                field.apply("percent"), fields.containsKey("discard"),
                METADATA.stream().collect(Collectors.toMap(name -> name, field)));
    }

    private static Targeting shown(Flag flag) {
        return Targeting.of(flag)
                .orElseGet(() -> new Targeting(List.of(), Map.of(), Values.line(flag.defaultVariant())));
    }

    private static Map<String, @Nullable Object> written(Flag flag) {
        return FlagJson.fields(flag.definition().get("variants"));
    }

    /** Returns whether the form can hold the variants. */
    public boolean fits() {
        return flag.variants().size() <= MAX_VARIANTS
                && flag.variants().keySet().stream().allMatch(name -> name.equals(Values.line(name)));
    }

    /** Returns whether the flag has targeting that the form cannot show. */
    public boolean custom() {
        return Targeting.of(flag).isEmpty();
    }

    /** Returns the ends of the slider; null if the flag needs the table of variants instead. */
    public @Nullable OnOff slider() {
        return custom() || shown(flag).fallback().isEmpty() ? null : OnOff.of(flag).orElse(null);
    }

    public List<Variant> variantRows() {
        return Stream.concat(variants.stream(), Stream.of(new Variant("", "", ""))).limit(MAX_VARIANTS).toList();
    }

    public List<Group> groupRows() {
        return Stream.concat(groups.stream(), Stream.of(Group.EMPTY)).limit(Targeting.MAX_GROUPS).toList();
    }

    /** Returns the flag's definition with this form's changes. */
    Map<String, @Nullable Object> definition() {
        Map<String, @Nullable Object> definition = new LinkedHashMap<>(flag.definition());
        OnOff slider = slider();
        Map<String, @Nullable Object> values = slider == null ? values() : written(flag);
        definition.put("variants", values);
        Targeting old = shown(flag);
        Targeting wanted = slider == null ? new Targeting(groups, split(), defaultVariant) : slid(slider, old);
        Stream.concat(groups.stream().map(Group::variant), Stream.of(wanted.fallback()).filter(one -> !one.isEmpty()))
                .filter(name -> !values.containsKey(name)).findFirst().ifPresent(name -> {
                    throw new FormException("flags.flaw.variant", name, String.join(", ", values.keySet()));
                });
        if (!wanted.equals(old) || discard) {
            definition.put("defaultVariant", wanted.fallback().isEmpty() ? null : wanted.fallback());
            if (!custom() || discard) {
                definition.put("targeting", wanted.toLogic(old));
                definition.remove("targeting", Map.of());
            }
        }
        putMetadata(definition);
        return definition;
    }

    private Map<String, @Nullable Object> values() {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (Variant row : variants) {
            if (row.name.isEmpty() || values.containsKey(row.name)) {
                throw new FormException("flags.flaw.variant-name", row.value);
            }
            Object old = written(flag).get(row.name);
            values.put(row.name, old != null && Values.line(old).equals(row.value)
                    ? old
                    : Values.parse(flag.type(), row.value, row.name));
        }
        return values;
    }

    private void putMetadata(Map<String, @Nullable Object> definition) {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>(FlagJson.fields(definition.get("metadata")));
        for (String name : METADATA) {
            var place = name.equals(DESCRIPTION) && definition.containsKey(name) ? definition : entries;
            String text = metadata.getOrDefault(name, "");
            boolean checkbox = name.equals("permanent");
            if (text.equals(checkbox && Boolean.FALSE.equals(place.get(name)) ? "" : Values.line(place.get(name)))) {
                continue;
            }
            if (text.isEmpty()) {
                place.remove(name);
            } else {
                place.put(name, checkbox ? Boolean.valueOf(text) : text);
            }
            definition.put("metadata", entries);
            definition.remove("metadata", Map.of());
        }
    }

    private Targeting slid(OnOff names, Targeting old) {
        int on = percentage(percent);
        if (on == old.percentOf(names.on())) {
            return new Targeting(groups, old.split(), old.fallback());
        }
        if (on == 0 || on == 100) {
            return new Targeting(groups, Map.of(), on == 0 ? names.off() : names.on());
        }
        Map<String, Integer> split = new LinkedHashMap<>();
        split.put(names.on(), on);
        split.put(names.off(), 100 - on);
        return new Targeting(groups, split, old.split().isEmpty() ? names.off() : old.fallback());
    }

    /** The default variant gets the rest, unless it has a percentage of its own. */
    private Map<String, Integer> split() {
        Map<String, Integer> split = new LinkedHashMap<>();
        variants.stream().filter(row -> !row.percent.isEmpty())
                .forEach(row -> split.put(row.name, percentage(row.percent)));
        if (!split.isEmpty() && !defaultVariant.isEmpty() && Targeting.sum(split) < 100) {
            split.putIfAbsent(defaultVariant, 100 - (int) Targeting.sum(split));
        }
        if (!split.isEmpty() && Targeting.sum(split) != 100) {
            throw new FormException("flags.flaw.sum",
                    split.values().stream().map(String::valueOf).collect(Collectors.joining(" + ")));
        }
        return split;
    }

    private static int percentage(String text) {
        if (!text.matches("\\d{1,2}|100")) {
            throw new FormException("flags.flaw.percent", text);
        }
        return Integer.parseInt(text);
    }
}
