package dev.roster.spring.config.binding;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.MethodParameter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A {@code @Value} field or setter, which can be injected again.
 *
 * @param property the one to blame if that fails
 */
public record ValueInjection(PlaceholderUse use, DependencyDescriptor target, String property) {

    /** Returns null for a use that cannot be injected again into this object. */
    public static @Nullable ValueInjection of(PlaceholderUse use, Object instance, String property) {
        DependencyDescriptor target;
        if (use.annotation().getType() != Value.class) {
            return null;
        } else if (use.element() instanceof Field field && !Modifier.isFinal(field.getModifiers())) {
            target = new DependencyDescriptor(field, true);
        } else if (use.element() instanceof Method setter && setter.getParameterCount() == 1
                && !setter.equals(use.bean().factoryMethod())
                && setter.equals(ClassUtils.getMostSpecificMethod(setter, use.bean().type()))) {
            target = new DependencyDescriptor(new MethodParameter(setter, 0), true);
        } else {
            return null;
        }
        target.setContainingClass(use.bean().type());
        return target.getMember().getDeclaringClass().isInstance(instance)
                ? new ValueInjection(use, target, property)
                : null;
    }

    /**
     * Returns the value that the environment gives it now.
     *
     * @throws RosterConfigRejectedException if there is none
     */
    public @Nullable Object resolve(ConfigurableListableBeanFactory beans) {
        try {
            return beans.resolveDependency(target, use.bean().name());
        } catch (RuntimeException e) {
            throw rejected("expected " + target.getDependencyType().getSimpleName() + " for " + use.place(), e);
        }
    }

    /**
     * Injects a value.
     *
     * @throws RosterConfigRejectedException if the setter throws
     */
    public void write(Object instance, @Nullable Object value) {
        try {
            if (use.element() instanceof Field field) {
                ReflectionUtils.makeAccessible(field);
                ReflectionUtils.setField(field, instance, value);
            } else if (use.element() instanceof Method setter) {
                ReflectionUtils.makeAccessible(setter);
                ReflectionUtils.invokeMethod(setter, instance, value);
            }
        } catch (RuntimeException e) {
            throw rejected(e.getClass().getSimpleName() + " from " + use.place() + ", see the log", e);
        }
    }

    // Not the message of the cause, which may quote a secret.
    private RuntimeException rejected(String reason, RuntimeException cause) {
        return new RosterConfigRejectedException(List.of(new Problem(property, null, reason)), cause);
    }
}
