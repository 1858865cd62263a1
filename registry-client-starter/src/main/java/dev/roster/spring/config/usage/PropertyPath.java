package dev.roster.spring.config.usage;

import dev.roster.spring.config.binding.DefinedBean;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/**
 * The path from a properties bean through its nested objects to a property, or to the map or list that contains it.
 *
 * @param inContainer whether it ends at such a map or list
 */
public record PropertyPath(List<Step> steps, boolean inContainer) {
    private static final Pattern NOT_ALPHANUMERIC = Pattern.compile("[^\\p{Alnum}]");
    private static final int MAX_DEPTH = 8;
    private static final int MAX_NAMES = 500;

    /** The properties of each class, by their uniform names. The references are soft, so that classes can be unloaded. */
    private static final Map<Class<?>, Map<String, Step>> STEPS = new ConcurrentReferenceHashMap<>();

    /** One property of a class, with its getters and setters. */
    record Step(Class<?> owner, Class<?> type, @Nullable Field field, List<Method> accessors) {}

    /** Returns null if the bean has no such property. */
    public static @Nullable PropertyPath of(DefinedBean bean, ConfigurationPropertyName property) {
        if (bean.prefix() == null || !bean.covers(property)) {
            return null;
        }
        List<Step> steps = new ArrayList<>();
        Class<?> type = bean.type();
        for (int i = bean.prefix().getNumberOfElements(); i < property.getNumberOfElements(); i++) {
            if (isContainer(type)) {
                return new PropertyPath(steps, true);
            }
            Step step = stepsOf(type).get(property.getElement(i, Form.UNIFORM));
            if (step == null) {
                return null;
            }
            steps.add(step);
            type = step.type();
        }
        return steps.isEmpty() ? null : new PropertyPath(steps, false);
    }

    private static boolean isContainer(Class<?> type) {
        return Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type) || type.isArray()
                || type == Object.class;
    }

    /** Returns names at or below which all properties of a bean lie. They tell apart beans that share a prefix. */
    static List<ConfigurationPropertyName> rootsOf(DefinedBean bean) {
        ConfigurationPropertyName prefix = bean.prefix();
        if (prefix == null) {
            return List.of();
        }
        try {
            return isContainer(bean.type())
                    ? List.of(prefix)
                    : stepsOf(bean.type()).keySet().stream().map(prefix::append).toList();
        } catch (RuntimeException | LinkageError e) {
            // Only the properties below its prefix are to fail, when their paths are asked for.
            return List.of(prefix);
        }
    }

    /** Returns the names of a bean's fields, and those of its nested objects, which binding skips while none is set. */
    static List<String> namesOf(DefinedBean bean) {
        List<String> names = new ArrayList<>();
        if (bean.prefix() != null && !bean.prefix().isEmpty()) {
            addNames(bean.prefix().toString(), bean.type(), 1, names);
        }
        return names;
    }

    private static void addNames(String prefix, Class<?> owner, int depth, List<String> names) {
        ReflectionUtils.doWithFields(owner, field -> {
            String name = prefix + "." + field.getName();
            Class<?> type = field.getType();
            boolean nested = type.getNestHost() == field.getDeclaringClass().getNestHost()
                    || field.isAnnotationPresent(NestedConfigurationProperty.class);
            if (nested && !type.isEnum() && depth < MAX_DEPTH) {
                addNames(name, type, depth + 1, names);
            } else {
                names.add(name);
            }
        }, field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && names.size() < MAX_NAMES);
    }

    private static Map<String, Step> stepsOf(Class<?> owner) {
        return BeanUtils.isSimpleValueType(owner) ? Map.of() : STEPS.computeIfAbsent(owner, PropertyPath::findSteps);
    }

    private static Map<String, Step> findSteps(Class<?> owner) {
        Map<String, Field> fields = new HashMap<>();
        ReflectionUtils.doWithFields(owner, field -> fields.putIfAbsent(uniform(field.isAnnotationPresent(Name.class)
                ? field.getAnnotation(Name.class).value()
                : field.getName()), field));
        Map<String, List<Method>> accessors = new HashMap<>();
        for (Method method : ReflectionUtils.getAllDeclaredMethods(owner)) {
            if (!method.isBridge() && method.getDeclaringClass() != Object.class) {
                String name = uniform(method.getName());
                for (String verb : method.getParameterCount() == 0 ? List.of("get", "is") : List.of("set")) {
                    if (name.startsWith(verb)) {
                        accessors.computeIfAbsent(name.substring(verb.length()), key -> new ArrayList<>()).add(method);
                    }
                }
            }
        }
        Map<String, Step> steps = new HashMap<>();
        Stream.concat(fields.keySet().stream(), accessors.keySet().stream()).forEach(name -> steps
                .computeIfAbsent(name, key -> step(fields.get(key), accessors.getOrDefault(key, List.of()))));
        return steps;
    }

    private static @Nullable Step step(@Nullable Field field, List<Method> accessors) {
        if (accessors.isEmpty()) {
            // Only a constructor can set it.
            return field != null && Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())
                    ? new Step(field.getDeclaringClass(), field.getType(), field, accessors)
                    : null;
        }
        Method first = accessors.stream().filter(method -> method.getParameterCount() == 0).findFirst()
                .orElse(accessors.get(0));
        return new Step(first.getDeclaringClass(),
                first.getParameterCount() == 0 ? first.getReturnType() : first.getParameterTypes()[0], field,
                accessors);
    }

    private static String uniform(String name) {
        return NOT_ALPHANUMERIC.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
