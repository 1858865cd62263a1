package dev.roster.spring.flags;

import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableMetadata;
import dev.openfeature.sdk.ImmutableStructure;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagResult;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Evaluates a flag with OpenFeature's types, and remembers that it was used. Thread-safe. */
final class ProvidedFlag {
    private static final Logger LOG = LoggerFactory.getLogger(ProvidedFlag.class);

    private final Flag flag;
    private final ImmutableMetadata metadata;
    private final AtomicBoolean used;
    private volatile boolean warned;

    /** @param previous the same flag in the set's previous version, whose use may not be reported yet */
    ProvidedFlag(Flag flag, @Nullable ProvidedFlag previous) {
        this.flag = flag;
        this.used = previous == null ? new AtomicBoolean() : previous.used;
        var builder = ImmutableMetadata.builder();
        flag.metadata().forEach((name, value) -> {
            if (value instanceof Boolean truth) {
                builder.addBoolean(name, truth);
            } else if (value instanceof Integer number) {
                builder.addInteger(name, number);
            } else if (value instanceof Long number) {
                builder.addLong(name, number);
            } else if (value instanceof Double number) {
                builder.addDouble(name, number);
            } else {
                builder.addString(name, value.toString());
            }
        });
        this.metadata = builder.build();
    }

    String key() {
        return flag.key();
    }

    AtomicBoolean used() {
        return used;
    }

    boolean isSameAs(@Nullable ProvidedFlag other) {
        return other != null && flag.fingerprint() == other.flag.fingerprint()
                && flag.definition().equals(other.flag.definition());
    }

    <T> ProviderEvaluation<T> evaluate(Class<T> type, T fallback, @Nullable EvaluationContext context,
            InstantSource clock) {
        // Reading first keeps the cache line shared between cores.
        if (!used.get()) {
            used.set(true);
        }
        FlagResult result = flag.evaluate(name -> context == null ? null : toJson(context.getValue(name)), clock);
        if (result.errorMessage() != null && result.errorCode() == null && !warned) {
            warned = true;
            LOG.warn("Flag '{}': {}", flag.key(), result.errorMessage());
        }
        Object value = result.value();
        if (value == null) {
            return new ProviderEvaluation<>(fallback, null, result.reason(),
                    result.errorCode() == null ? null : ErrorCode.valueOf(result.errorCode()), result.errorMessage(),
                    metadata);
        }
        Object typed = type.isInstance(value) ? value : convert(value, type);
        return typed == null
                ? mismatch(type, fallback)
                : new ProviderEvaluation<>(type.cast(typed), result.variant(), result.reason(), null, null, metadata);
    }

    private <T> ProviderEvaluation<T> mismatch(Class<T> type, T fallback) {
        return new ProviderEvaluation<>(fallback, null, "ERROR", ErrorCode.TYPE_MISMATCH,
                "The " + flag.type() + " of flag " + flag.key() + " cannot be read as " + type.getSimpleName(),
                metadata);
    }

    private static @Nullable Object convert(Object value, Class<?> type) {
        if (value instanceof Number number && type == Double.class) {
            return number.doubleValue();
        }
        if (value instanceof Number number && type == Integer.class && number.intValue() == number.doubleValue()) {
            return number.intValue();
        }
        return type == Value.class ? fromJson(value) : null;
    }

    static Value fromJson(@Nullable Object json) {
        if (json instanceof Map<?, ?> map) {
            Map<String, Value> fields = new HashMap<>();
            map.forEach((name, field) -> fields.put(String.valueOf(name), fromJson(field)));
            return new Value(new ImmutableStructure(fields));
        }
        if (json instanceof List<?> list) {
            return new Value(list.stream().map(ProvidedFlag::fromJson).toList());
        }
        // Not every version of the SDK converts other numbers.
        return json instanceof Number number && !(json instanceof Integer)
                ? new Value(number.doubleValue())
                : Value.objectToValue(json);
    }

    /** An instant becomes ISO 8601 text, as over OFREP. */
    private static @Nullable Object toJson(@Nullable Value value) {
        Object content = value == null ? null : value.asObject();
        if (content == null || content instanceof String || content instanceof Number || content instanceof Boolean) {
            return content;
        }
        if (content instanceof Structure structure) {
            Map<String, @Nullable Object> fields = new HashMap<>();
            structure.keySet().forEach(name -> fields.put(name, toJson(structure.getValue(name))));
            return fields;
        }
        if (content instanceof List<?> list) {
            List<@Nullable Object> elements = new ArrayList<>();
            list.forEach(element -> elements.add(toJson((Value) element)));
            return elements;
        }
        return content.toString();
    }
}
