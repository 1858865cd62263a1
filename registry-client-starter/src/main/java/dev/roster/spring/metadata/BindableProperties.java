package dev.roster.spring.metadata;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Describes {@code @ConfigurationProperties} classes by reflection, as the configuration processor would have. It
 * takes accessors and the parameters of all constructors, which is more than Spring Boot binds but never less. The
 * server allows any name below a property whose type it does not know, so a nested class need not be expanded.
 */
final class BindableProperties {
    private static final Pattern ACCESSOR = Pattern.compile("(get|is|set)(.+)");
    private static final int MAX_DEPTH = 6;

    /** Beyond this many properties, nested classes are not expanded. */
    private static final int MAX_EXPANDED = 5_000;

    private final ParameterNameDiscoverer parameterNames = new DefaultParameterNameDiscoverer();
    private final Map<String, String> types = new HashMap<>();
    private final Set<String> names;
    private final Predicate<String> isOwn;

    /**
     * Creates an empty description.
     *
     * @param names receives the names of nested objects, which a converter may bind from one value
     * @param isOwn tells by its name whether a class is the application's, not a library's
     */
    BindableProperties(Set<String> names, Predicate<String> isOwn) {
        this.names = names;
        this.isOwn = isOwn;
    }

    /** Returns the Java type of each property. */
    Map<String, String> types() {
        return types;
    }

    void add(String prefix, Class<?> type) {
        if (Map.class.isAssignableFrom(type)) {
            names.add(prefix + Placeholders.ALL_BELOW);
        }
        add(prefix.isEmpty() ? "" : prefix + ".", type, new HashSet<>());
    }

    private void add(String start, Class<?> owner, Set<Class<?>> enclosing) {
        enclosing.add(owner);
        members(owner).forEach((member, type) -> {
            String name = start + member;
            if (isNested(type, owner) && !enclosing.contains(type) && enclosing.size() < MAX_DEPTH
                    && types.size() < MAX_EXPANDED) {
                names.add(name);
                add(name + ".", type, enclosing);
            } else {
                types.merge(name, type.getTypeName(), (one, other) -> one.equals(other) ? one : "java.lang.Object");
            }
        });
        enclosing.remove(owner);
    }

    private boolean isNested(Class<?> type, Class<?> owner) {
        return (isOwn.test(type.getName()) || type.getNestHost().equals(owner.getNestHost())) && !type.isEnum()
                && !Modifier.isAbstract(type.getModifiers()) && !Map.class.isAssignableFrom(type)
                && !Iterable.class.isAssignableFrom(type);
    }

    private Map<String, Class<?>> members(Class<?> owner) {
        Map<String, Class<?>> members = new TreeMap<>();
        BiConsumer<String, Class<?>> add = (name, type) -> members.merge(DataObjectPropertyName.toDashedForm(name),
                ClassUtils.resolvePrimitiveIfNecessary(type), (one, other) -> one.equals(other) ? one : Object.class);
        ReflectionUtils.doWithMethods(owner, method -> addAccessor(owner, method, add),
                ReflectionUtils.USER_DECLARED_METHODS);
        for (Constructor<?> constructor : owner.getDeclaredConstructors()) {
            var found = parameterNames.getParameterNames(constructor);
            if (found == null || constructor.isSynthetic()) {
                continue;
            }
            Parameter[] parameters = constructor.getParameters();
            for (int i = 0; i < Math.min(found.length, parameters.length); i++) {
                Name renamed = parameters[i].getAnnotation(Name.class);
                add.accept(renamed == null ? String.valueOf(found[i]) : renamed.value(), parameters[i].getType());
            }
        }
        return members;
    }

    private static void addAccessor(Class<?> owner, Method method, BiConsumer<String, Class<?>> add) {
        Matcher accessor = ACCESSOR.matcher(method.getName());
        if (!accessor.matches() || Modifier.isStatic(method.getModifiers())
                || Modifier.isPrivate(method.getModifiers())) {
            return;
        }
        boolean sets = accessor.group(1).equals("set");
        if (method.getParameterCount() == (sets ? 1 : 0)) {
            String name = StringUtils.uncapitalizeAsProperty(accessor.group(2));
            Field field = ReflectionUtils.findField(owner, name);
            Name renamed = field == null ? null : field.getAnnotation(Name.class);
            add.accept(renamed == null ? name : renamed.value(),
                    sets ? method.getParameterTypes()[0] : method.getReturnType());
        }
    }
}
