package dev.roster.spring.config.binding;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.ConverterNotFoundException;
import org.springframework.core.env.Environment;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/** Extracts the invalid properties from the exception of a failed refresh. */
public final class BindingProblems {

    private BindingProblems() {}

    /** Returns the properties at fault, without values; none if the failure is not one of binding. */
    public static List<Problem> of(Throwable failure, Environment environment) {
        RosterConfigRejectedException rejected = find(failure, RosterConfigRejectedException.class);
        if (rejected != null) {
            return rejected.problems();
        }
        BindException binding = find(failure, BindException.class);
        if (binding == null) {
            return List.of();
        }
        ConfigurationPropertiesBindException ofBean = find(failure, ConfigurationPropertiesBindException.class);
        ConfigurationPropertyName bean = ofBean == null
                ? binding.getName()
                : PropertyNames.of(ofBean.getAnnotation().prefix());
        ValueMask mask = new ValueMask(environment, name -> PropertyNames.contains(bean, name));
        BindValidationException validation = find(binding, BindValidationException.class);
        if (validation != null) {
            ConfigurationPropertyName prefix = validation.getValidationErrors().getName();
            return validation.getValidationErrors().getAllErrors().stream().map(error -> problem(prefix, error, mask))
                    .toList();
        }
        UnboundConfigurationPropertiesException unbound = find(binding, UnboundConfigurationPropertiesException.class);
        if (unbound != null) {
            return unbound.getUnboundProperties().stream()
                    .map(left -> new Problem(left.getName().toString(), text(left.getOrigin()), "no such property"))
                    .toList();
        }
        ConfigurationProperty property = binding.getProperty();
        String name = property == null ? binding.getName().toString() : property.getName().toString();
        return List.of(new Problem(name, property == null ? null : text(property.getOrigin()), reason(binding, mask)));
    }

    private static Problem problem(ConfigurationPropertyName prefix, ObjectError error, ValueMask mask) {
        String name = error instanceof FieldError field
                ? prefix + "." + DataObjectPropertyName.toDashedForm(field.getField())
                : prefix.toString();
        return new Problem(name, text(Origin.from(error instanceof OriginProvider ? error : null)),
                mask.apply(Objects.requireNonNullElse(error.getDefaultMessage(), "not valid"),
                        error instanceof FieldError field ? field.getRejectedValue() : null));
    }

    private static String reason(BindException binding, ValueMask mask) {
        ConversionFailedException conversion = find(binding, ConversionFailedException.class);
        if (conversion != null) {
            return "expected " + conversion.getTargetType().getType().getSimpleName();
        }
        ConverterNotFoundException missing = find(binding, ConverterNotFoundException.class);
        if (missing != null) {
            return "expected " + missing.getTargetType().getType().getSimpleName();
        }
        Throwable root = binding;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        ConfigurationProperty property = binding.getProperty();
        return mask.apply(Objects.requireNonNullElse(root.getMessage(), root.toString()),
                property == null ? null : property.getValue());
    }

    private static @Nullable String text(@Nullable Origin origin) {
        return origin == null ? null : origin.toString();
    }

    public static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return type.cast(cause);
            }
        }
        return null;
    }
}
