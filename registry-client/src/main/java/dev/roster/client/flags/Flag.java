package dev.roster.client.flags;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A compiled flag. Thread-safe; do not modify the maps and values that it returns. */
public final class Flag {
    private static final String NUMBER_AS_KEY = "The key of fractional is a number, so the default variant applies."
            + " To split by it, make it a string: put a targetingKey in quotes, or use {\"cat\": [{\"var\": \"name\"}]}";

    private final String key;
    private final Map<String, @Nullable Object> definition;
    private final Map<String, Object> variants;
    private final Map<String, Object> metadata;
    private final Map<String, FlagResult> matches = new HashMap<>();
    private final @Nullable Rule targeting;
    private final FlagResult fallback;
    private final int fingerprint;

    Flag(String key, Map<String, @Nullable Object> definition, Map<String, Object> variants,
            Map<String, Object> metadata, @Nullable Rule targeting, @Nullable FlagProblem problem, int fingerprint) {
        this.key = key;
        this.definition = definition;
        this.variants = variants;
        this.metadata = metadata;
        this.fingerprint = fingerprint;
        this.targeting = enabled() && problem == null ? targeting : null;
        variants.forEach((name, value) -> matches.put(name, FlagResult.of(value, name, "TARGETING_MATCH")));
        String name = defaultVariant();
        if (!enabled()) {
            fallback = FlagResult.of(null, null, "DISABLED");
        } else if (problem != null) {
            fallback = FlagResult.error("PARSE_ERROR", problem.toString());
        } else {
            fallback = FlagResult.of(variants.get(name), name,
                    targeting == null && name != null ? "STATIC" : "DEFAULT");
        }
    }

    /**
     * Evaluates the flag.
     *
     * @param context returns an attribute as a JSON value (string, number, boolean, list or map), or null
     * @param clock read only by rules that use {@code $flagd.timestamp}
     */
    public FlagResult evaluate(Function<String, @Nullable Object> context, InstantSource clock) {
        return targeting == null ? fallback : evaluate(context, clock, new StepBudget());
    }

    /** Evaluates the flag as one of many that share a budget. */
    public FlagResult evaluate(Function<String, @Nullable Object> context, InstantSource clock, StepBudget budget) {
        if (targeting == null) {
            return fallback;
        }
        long allowance = budget.allowance();
        Evaluation evaluation = new Evaluation(key, context, clock, allowance);
        Object chosen;
        try {
            chosen = targeting.apply(evaluation);
        } catch (Evaluation.TooManyStepsException e) {
            return FlagResult.error("GENERAL", "The rule of " + key + " takes over " + allowance + " steps");
        } finally {
            budget.spend(evaluation.steps());
        }
        if (chosen == null && evaluation.hadNumberAsKey()) {
            return new FlagResult(fallback.value(), fallback.variant(), fallback.reason(), null, NUMBER_AS_KEY);
        }
        FlagResult result = chosen == null ? fallback : matches.get(Coercion.text(chosen));
        return result != null
                ? result
                : FlagResult.error("GENERAL",
                        "The rule of " + key + " returned " + FlagProblem.describe(chosen) + ", which is no variant");
    }

    public String key() {
        return key;
    }

    public boolean enabled() {
        return !"DISABLED".equals(definition.get("state"));
    }

    /** Returns whether the result can depend on the context or the time. */
    public boolean targeted() {
        return targeting != null;
    }

    public Map<String, Object> variants() {
        return variants;
    }

    /** Returns {@code boolean}, {@code string}, {@code number} or {@code object}. */
    public String type() {
        return Coercion.type(variants.values().stream().findFirst().orElse(null));
    }

    /** Returns null if the caller's default applies when no rule matches. */
    public @Nullable String defaultVariant() {
        return definition.get("defaultVariant") instanceof String name ? name : null;
    }

    /** Returns the flag's metadata, merged over that of its set. */
    public Map<String, Object> metadata() {
        return metadata;
    }

    /** Returns the flag as it is written. */
    public Map<String, @Nullable Object> definition() {
        return definition;
    }

    /** Returns a hash of all that decides the result, including shared rules. It is stored, so keep it stable. */
    public int fingerprint() {
        return fingerprint;
    }
}
