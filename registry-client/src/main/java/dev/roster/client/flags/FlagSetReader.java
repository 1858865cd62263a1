package dev.roster.client.flags;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates and compiles the document of a flag set. */
final class FlagSetReader {

    /** Limit (Feature flags): Metadata entries of a flag or a set. */
    private static final int MAX_METADATA = 32;

    /** Limit (Feature flags): Characters of a metadata entry, key and value together. */
    private static final int MAX_METADATA_CHARACTERS = 500;

    /** Every flag repeats the metadata of its set in a bulk evaluation. */
    private static final int MAX_INHERITED_CHARACTERS = 1_000_000;
    private static final int MAX_PROBLEMS = 20;

    private final List<FlagProblem> problems = new ArrayList<>();

    private FlagSetReader() {}

    static FlagSet read(String text) {
        FlagDocument document;
        try {
            document = FlagDocument.read(text);
        } catch (IllegalArgumentException e) {
            return unreadable(new FlagProblem("", "found " + e.getMessage(), "one flag set in flagd's format"));
        }
        Map<String, @Nullable Object> root = document.fields();
        if (!(root.get("flags") instanceof Map<?, ?> flags)) {
            return unreadable(FlagProblem.found("flags", root.get("flags"), "an object or a list of flags"));
        }
        return flags.size() > FlagSet.MAX_FLAGS
                ? unreadable(
                        new FlagProblem("flags", "found " + flags.size() + " flags", "at most " + FlagSet.MAX_FLAGS))
                : new FlagSetReader().set(document);
    }

    private static FlagSet unreadable(FlagProblem problem) {
        return new FlagSet(Map.of(), List.of(problem), false);
    }

    private FlagSet set(FlagDocument document) {
        Map<String, @Nullable Object> root = document.fields();
        checkFields("", root, List.of("$schema", "$evaluators", "flags", "metadata"));
        Map<String, Object> shared = metadata("metadata", root.get("metadata"));
        long inherited = (long) shared.toString().length() * document.flags().size();
        if (inherited > MAX_INHERITED_CHARACTERS) {
            problems.add(new FlagProblem("metadata", "found " + inherited + " characters, counted once for each flag",
                    "at most " + MAX_INHERITED_CHARACTERS));
        }
        RuleCompiler compiler = new RuleCompiler(object("$evaluators", root.get("$evaluators")), problems);
        Map<String, Flag> flags = new LinkedHashMap<>();
        document.flags().forEach((key, value) -> {
            String path = document.pathOf(key);
            if (FlagSet.isKey(key)) {
                flags.put(key, flag(path + ".", key, object(path, value), shared, compiler));
            } else {
                reject(path, key, "a key of " + FlagSet.NAME_FORM + "; / or : may separate its parts");
            }
        });
        return new FlagSet(Collections.unmodifiableMap(flags), problems.stream().limit(MAX_PROBLEMS).toList(), true);
    }

    private Flag flag(String path, String key, Map<String, @Nullable Object> fields, Map<String, Object> shared,
            RuleCompiler compiler) {
        checkFields(path, fields,
                List.of("state", "variants", "defaultVariant", "targeting", "metadata", "description"));
        Object description = fields.get("description");
        if (description != null && !(description instanceof String)) {
            reject(path + "description", description, "a string");
        }
        Map<String, Object> metadata = new LinkedHashMap<>(shared);
        metadata.putAll(metadata(path + "metadata", fields.get("metadata")));

        // The problems so far do not stop evaluation, so that a later version can add fields.
        int harmless = problems.size();
        Object state = fields.get("state");
        if (!"ENABLED".equals(state) && !"DISABLED".equals(state)) {
            reject(path + "state", state, "ENABLED or DISABLED");
        }
        Map<String, Object> variants = variants(path + "variants", fields.get("variants"));
        Object fallback = fields.get("defaultVariant");
        if (fallback != null && !variants.containsKey(fallback)) {
            reject(path + "defaultVariant", fallback, RuleCompiler.oneOf(variants.keySet()));
        }
        Map<String, @Nullable Object> targeting = object(path + "targeting", fields.get("targeting"));
        Rule rule = targeting.isEmpty() ? null : compiler.compile(path + "targeting", targeting, variants.keySet());
        return new Flag(key, fields, variants, metadata, rule,
                problems.size() > harmless ? problems.get(harmless) : null,
                (state + " " + variants + fallback + compiler.fingerprint(targeting)).hashCode());
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private Map<String, Object> variants(String path, @Nullable Object given) {
        Map<String, @Nullable Object> fields = FlagJson.fields(given);
        if (fields.isEmpty()) {
            reject(path, given, "an object with at least one variant");
            return Map.of();
        }
        String type = Coercion.type(fields.values().iterator().next());
        // Some OFREP providers reject 1 where they expect a floating-point number.
        boolean floating = fields.values().stream().anyMatch(Double.class::isInstance);
        Map<String, Object> variants = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            if (name.isEmpty() || name.length() > 128) {
                reject(path, name, "a variant name of 1 to 128 characters");
            } else if (value == null || value instanceof List) {
                reject(path + "." + name, value, "a boolean, a string, a number or an object");
            } else {
                if (!Coercion.type(value).equals(type)) {
                    reject(path + "." + name, value, "the type of the first variant: " + type);
                } else if (value instanceof Number number && !Double.isFinite(number.doubleValue())) {
                    reject(path + "." + name, value, "a finite number");
                }
                variants.put(name, floating && value instanceof Number number ? (Object) number.doubleValue() : value);
            }
        });
        return variants;
    }

    private Map<String, Object> metadata(String path, @Nullable Object given) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        object(path, given).forEach((name, value) -> {
            String place = path + "." + name;
            if (value == null || value instanceof Map || value instanceof List) {
                reject(place, value, "a boolean, a string or a number");
            } else if (metadata.size() == MAX_METADATA || (name + value).length() > MAX_METADATA_CHARACTERS) {
                reject(place, value,
                        "at most " + MAX_METADATA + " entries of " + MAX_METADATA_CHARACTERS + " characters");
            } else if (name.equals("expires") && !isDate(value.toString())) {
                reject(place, value, "a date such as 2030-01-31");
            } else if (name.equals("permanent") && !(value instanceof Boolean)) {
                reject(place, value, "true or false");
            } else {
                metadata.put(name, value);
            }
        });
        return metadata;
    }

    private static boolean isDate(String text) {
        try {
            return LocalDate.parse(text).getYear() > 0;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    private Map<String, @Nullable Object> object(String path, @Nullable Object value) {
        if (value != null && !(value instanceof Map)) {
            reject(path, value, "an object");
        }
        return FlagJson.fields(value);
    }

    private void checkFields(String prefix, Map<String, @Nullable Object> fields, List<String> known) {
        fields.keySet().stream().filter(name -> !known.contains(name))
                .forEach(name -> reject(prefix + name, name, "one of the fields " + String.join(", ", known)));
    }

    private void reject(String path, @Nullable Object value, String expected) {
        problems.add(FlagProblem.found(path, value, expected));
    }
}
