package dev.roster.spring.flags;

import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.Metadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.Reason;
import dev.openfeature.sdk.Value;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * The provider while Roster is disabled. A flag has the value of its property, converted to the type that the caller asks
 * for, or else the default in the code.
 */
final class PropertyFlagProvider implements FeatureProvider {
    private static final String PREFIX = "roster.flags.test-values";

    private final Map<String, String> values;

    PropertyFlagProvider(Environment environment) {
        this.values = Binder.get(environment).bind(PREFIX, Bindable.mapOf(String.class, String.class))
                .orElseGet(Map::of);
    }

    @Override
    public Metadata getMetadata() {
        return () -> "Roster (disabled)";
    }

    @Override
    public ProviderEvaluation<Boolean> getBooleanEvaluation(String key, Boolean fallback, EvaluationContext context) {
        return evaluate(key, fallback, as(Boolean.class));
    }

    @Override
    public ProviderEvaluation<String> getStringEvaluation(String key, String fallback, EvaluationContext context) {
        return evaluate(key, fallback, as(String.class));
    }

    @Override
    public ProviderEvaluation<Integer> getIntegerEvaluation(String key, Integer fallback, EvaluationContext context) {
        return evaluate(key, fallback, as(Integer.class));
    }

    @Override
    public ProviderEvaluation<Double> getDoubleEvaluation(String key, Double fallback, EvaluationContext context) {
        return evaluate(key, fallback, as(Double.class));
    }

    @Override
    public ProviderEvaluation<Value> getObjectEvaluation(String key, Value fallback, EvaluationContext context) {
        return evaluate(key, fallback,
                text -> ProvidedFlag.fromJson(new Yaml(new SafeConstructor(new LoaderOptions())).load(text)));
    }

    private static <T> Function<String, @Nullable T> as(Class<T> type) {
        return text -> DefaultConversionService.getSharedInstance().convert(text, type);
    }

    private <T> ProviderEvaluation<T> evaluate(String key, T fallback, Function<String, @Nullable T> conversion) {
        var result = ProviderEvaluation.<T>builder().value(fallback);
        String text = values.get(key);
        try {
            T value = text == null ? null : conversion.apply(text);
            return value == null
                    ? result.reason(Reason.DEFAULT.name()).build()
                    : result.value(value).reason(Reason.STATIC.name()).build();
        } catch (ConversionException | YAMLException e) {
            return result.reason(Reason.ERROR.name()).errorCode(ErrorCode.TYPE_MISMATCH)
                    .errorMessage(PREFIX + "." + key + ": " + e.getMessage()).build();
        }
    }
}
