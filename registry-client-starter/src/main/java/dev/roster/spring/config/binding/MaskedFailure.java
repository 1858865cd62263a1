package dev.roster.spring.config.binding;

import dev.roster.spring.config.load.ItemSources;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * A copy of an exception and its causes for the log, without the values of items. The starter cannot tell which of them
 * are secrets.
 */
public final class MaskedFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 30;

    private MaskedFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Copies a failure. The environment must still have the values that caused it. */
    public static RuntimeException of(Throwable failure, ConfigurableEnvironment environment) {
        Set<ConfigurationPropertyName> names = new HashSet<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source.getName().startsWith(ItemSources.PREFIX) && source instanceof EnumerablePropertySource<?> item) {
                Stream.of(item.getPropertyNames()).map(PropertyNames::of).forEach(names::add);
            }
        }
        ValueMask mask = new ValueMask(environment, names::contains);
        return copy(failure, message -> mask.apply(message, null), MAX_CAUSES);
    }

    /** Copies the failure of code that was given a document, which need not be in the environment. */
    public static RuntimeException ofDocument(Throwable failure, String document) {
        return copy(failure, message -> ValueMask.withoutPartsOf(document, message), MAX_CAUSES);
    }

    /** Without a mask, only types and stack traces are copied. */
    private static RuntimeException copy(Throwable failure, @Nullable UnaryOperator<String> mask, int causes) {
        if (failure instanceof MaskedFailure masked) {
            return masked;
        }
        // Converters trim, split and join a value before they quote it, so no search would find it.
        boolean quotesConverter = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES)
                .anyMatch(cause -> isOfConverter(cause)
                        && failure.toString().contains(String.valueOf(cause.getMessage())));
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        MaskedFailure copy = new MaskedFailure(
                failure.getClass().getName()
                        + (message == null || mask == null || quotesConverter ? "" : ": " + mask.apply(message)),
                cause == null || causes == 0 ? null : copy(cause, isOfConverter(failure) ? null : mask, causes - 1));
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }

    private static boolean isOfConverter(Throwable failure) {
        return failure instanceof ConversionException || failure instanceof TypeMismatchException;
    }
}
