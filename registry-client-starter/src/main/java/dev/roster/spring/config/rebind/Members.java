package dev.roster.spring.config.rebind;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ReflectionUtils;

/** The instance fields and accessors of a class, apart from those that it inherits from the JDK. */
final class Members {

    private static final Map<Class<?>, Members> KNOWN = new ConcurrentReferenceHashMap<>();
    private static final List<Class<?>> RESOURCES = List.of(AutoCloseable.class, Executor.class, Lifecycle.class,
            BeanFactory.class, PropertyResolver.class, org.slf4j.Logger.class);

    final List<Field> fields = new ArrayList<>();
    /** By {@link #key} of the property. */
    final Map<String, Method> setters = new HashMap<>();
    /** Whether the fields are the whole state of an object. */
    final boolean complete;
    /** Whether an object can be rebuilt by writing the fields. */
    final boolean writable;
    /** Whether its objects are nested properties that binding changes in place, as opposed to values and resources. */
    final boolean nested;
    private final Set<String> getters = new HashSet<>();

    private Members(Class<?> type) {
        Class<?> next = type;
        boolean accessible = true;
        for (; next != null && !isOfJdk(next); next = next.getSuperclass()) {
            for (Field field : next.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    accessible &= field.trySetAccessible() && fields.add(field);
                }
            }
            Stream.of(ReflectionUtils.getDeclaredMethods(next)).forEach(this::addAccessor);
        }
        complete = accessible && next != type && (next == Object.class || next == Record.class);
        writable = complete && !type.isRecord() && !type.isHidden() && !SpringProxy.class.isAssignableFrom(type);
        nested = writable && RESOURCES.stream().noneMatch(resource -> resource.isAssignableFrom(type))
                && (!setters.isEmpty() || groupsOthers(type));
    }

    static Members of(Object object) {
        return KNOWN.computeIfAbsent(object.getClass(), Members::new);
    }

    @SuppressWarnings("ReferenceEquality")
    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    private void addAccessor(Method method) {
        String name = method.getName();
        if (Modifier.isStatic(method.getModifiers()) || Modifier.isPrivate(method.getModifiers())
                || method.isBridge()) {
            return;
        }
        if (name.startsWith("set") && method.getParameterCount() == 1) {
            setters.putIfAbsent(key(name.substring(3)), method);
        } else if (name.startsWith("get") && method.getParameterCount() == 0) {
            getters.add(key(name.substring(3)));
        }
    }

    /** A class needs no setter if all that it has are lists, maps and further nested objects. */
    private boolean groupsOthers(Class<?> type) {
        return Stream.of(type.getDeclaredConstructors())
                .anyMatch(made -> made.getParameterCount() == (type.isMemberClass()
                        && !Modifier.isStatic(type.getModifiers()) ? 1 : 0))
                && fields.stream().anyMatch(field -> hasGetter(field) && (Containers.isContainer(field.getType())
                        || !(isOfJdk(field.getType()) || field.getType().isEnum())));
    }

    /** Returns what all spellings of a name have in common. */
    static String key(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    boolean hasGetter(Field field) {
        return getters.contains(key(field.getName()));
    }

    boolean hasSetter(Field field) {
        return setters.containsKey(key(field.getName()));
    }

    @Nullable
    Field field(String key) {
        return fields.stream().filter(field -> key(field.getName()).equals(key)).findFirst().orElse(null);
    }

    static @Nullable Object read(@Nullable Object root, List<Field> path) {
        Object value = root;
        for (Field field : path) {
            value = field.getDeclaringClass().isInstance(value) ? ReflectionUtils.getField(field, value) : null;
        }
        return value;
    }
}
