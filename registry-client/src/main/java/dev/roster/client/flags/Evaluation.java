package dev.roster.client.flags;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state of one evaluation: the data that {@code var} reads, and the work done so far. */
final class Evaluation {

    /** Limit (Feature flags): Steps of one evaluation. Each operand, list element and 16 characters count as one. */
    static final int MAX_STEPS = 100_000;

    private final String flagKey;
    private final Function<String, @Nullable Object> context;
    private final InstantSource clock;
    private final long mostSteps;
    private long steps;
    private boolean numberAsKey;

    /** Inside {@code map}, {@code some} and the like, the current element replaces the context. */
    private int loops;
    private @Nullable Object element;

    Evaluation(String flagKey, Function<String, @Nullable Object> context, InstantSource clock, long mostSteps) {
        this.mostSteps = mostSteps;
        this.flagKey = flagKey;
        this.context = context;
        this.clock = clock;
    }

    /** Evaluates an operand, and charges for its size. */
    @Nullable
    Object value(Rule operand) {
        return charged(operand.apply(this));
    }

    @Nullable
    Object charged(@Nullable Object value) {
        if (value instanceof String text) {
            charge(1L + text.length() / 16);
        } else if (value instanceof Boolean || value instanceof Number) {
            charge(1);
        } else {
            charge(value instanceof List<?> list ? 1L + list.size() : 1);
        }
        return value;
    }

    /** Notes that {@code fractional} has chosen nothing because its key is a number. */
    void noteNumberAsKey() {
        numberAsKey = true;
    }

    boolean hadNumberAsKey() {
        return numberAsKey;
    }

    long steps() {
        return steps;
    }

    void charge(long count) {
        steps += count;
        if (steps > mostSteps) {
            throw new TooManyStepsException();
        }
    }

    @Nullable
    Object valueFor(@Nullable Object current, Rule body) {
        Object outer = element;
        element = current;
        loops++;
        Object result = value(body);
        loops--;
        element = outer;
        return result;
    }

    /** Returns what {@code fractional} hashes unless it is given an expression; null without a targeting key. */
    @Nullable
    Object defaultBucketKey() {
        Object given = context.apply("targetingKey");
        numberAsKey |= given instanceof Number;
        return given instanceof String key && !key.isEmpty() ? charged(flagKey + key) : null;
    }

    static String[] path(@Nullable Object name) {
        String text = Coercion.text(name);
        return text.isEmpty() ? new String[0] : text.split("\\.", -1);
    }

    @Nullable
    Object read(String[] path) {
        Object value = element;
        int next = 0;
        if (loops == 0 && path.length > 0) {
            value = path[0].equals("$flagd")
                    ? Map.of("flagKey", flagKey, "timestamp", clock.instant().getEpochSecond())
                    : context.apply(path[0]);
            next = 1;
        }
        while (next < path.length && value != null) {
            value = child(value, charged(path[next++]));
        }
        return value;
    }

    private static @Nullable Object child(Object parent, @Nullable Object name) {
        if (parent instanceof Map<?, ?> map) {
            return map.get(name);
        }
        double index = Coercion.number(name);
        return parent instanceof List<?> list && index >= 0 && index < list.size() ? list.get((int) index) : null;
    }

    static final class TooManyStepsException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooManyStepsException() {
            super(null, null, false, false);
        }
    }
}
