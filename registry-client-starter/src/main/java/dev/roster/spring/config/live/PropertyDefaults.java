package dev.roster.spring.config.live;

import java.beans.PropertyDescriptor;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.util.ClassUtils;

/**
 * Resets removed properties to their defaults: the values of a new object of the same class. Binding alone leaves the
 * old values, also those of a refresh that is rolled back. A list or map is reset as a whole; binding then fills it
 * again.
 */
public final class PropertyDefaults {

    private PropertyDefaults() {}

    /**
     * Resets properties of a bean; does nothing if its class cannot be instantiated without arguments.
     *
     * @param names whole names below the prefix
     */
    public static void restore(Object bean, ConfigurationPropertyName prefix, List<ConfigurationPropertyName> names) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (!names.isEmpty()
                && Arrays.stream(type.getDeclaredConstructors()).anyMatch(made -> made.getParameterCount() == 0)) {
            Object defaults = BeanUtils.instantiateClass(type);
            names.forEach(name -> restore(bean, defaults, name.subName(prefix.getNumberOfElements())));
        }
    }

    private static void restore(Object bean, Object defaults, ConfigurationPropertyName name) {
        BeanWrapper present = new BeanWrapperImpl(bean);
        BeanWrapper fresh = new BeanWrapperImpl(defaults);
        for (PropertyDescriptor descriptor : fresh.getPropertyDescriptors()) {
            String property = descriptor.getName();
            if (!property.equalsIgnoreCase(name.getElement(0, Form.UNIFORM)) || !present.isReadableProperty(property)) {
                continue;
            }
            Object value = present.getPropertyValue(property);
            Object initial = fresh.getPropertyValue(property);
            if (present.isWritableProperty(property)) {
                present.setPropertyValue(property, initial);
            } else if (value != null && initial != null && value != initial) {
                restoreInPlace(value, initial, name.subName(1));
            }
        }
    }

    // Both values come from the same getter.
    @SuppressWarnings("unchecked")
    private static void restoreInPlace(Object value, Object initial, ConfigurationPropertyName rest) {
        if (value instanceof Map<?, ?> map) {
            map.clear();
            ((Map<Object, Object>) map).putAll((Map<?, ?>) initial);
        } else if (value instanceof Collection<?> collection) {
            collection.clear();
            ((Collection<Object>) collection).addAll((Collection<?>) initial);
        } else if (!rest.isEmpty()) {
            restore(value, initial, rest);
        }
    }
}
