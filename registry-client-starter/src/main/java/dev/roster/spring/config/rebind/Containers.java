package dev.roster.spring.config.rebind;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.CollectionFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Builds and merges the collections and maps of properties beans. */
@SuppressWarnings("unchecked") // Elements only move between containers of the same field.
final class Containers {

    private static final Pattern IMMUTABLE = Pattern
            .compile("(java\\.util|kotlin|com\\.google)\\..*(Immutable|Unmodifiable|Empty|Singleton|Arrays\\$).*");

    private Containers() {}

    static boolean isContainer(Class<?> type) {
        return Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
    }

    static boolean isContainer(@Nullable Object value) {
        return value instanceof Map<?, ?> || value instanceof Collection<?>;
    }

    static boolean isMutable(@Nullable Object value) {
        return value != null && isContainer(value) && !IMMUTABLE.matcher(value.getClass().getName()).matches();
    }

    /** Returns an empty container of the same class, and with the same comparator if it has one. */
    static Object emptyLike(Object model) {
        Method clone = ClassUtils.getMethodIfAvailable(model.getClass(), "clone");
        if (clone != null) {
            ReflectionUtils.makeAccessible(clone);
            Object empty = Objects.requireNonNull(ReflectionUtils.invokeMethod(clone, model));
            (empty instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) empty).removeIf(element -> true);
            return empty;
        }
        if (ClassUtils.hasConstructor(model.getClass())) {
            return BeanUtils.instantiateClass(model.getClass());
        }
        if (model instanceof ConcurrentHashMap.KeySetView<?, ?>) {
            return ConcurrentHashMap.newKeySet();
        }
        // Those that are left are mostly synchronized wrappers.
        if (model instanceof Map<?, ?>) {
            return Collections.synchronizedMap(CollectionFactory.createApproximateMap(model, 0));
        }
        Collection<Object> plain = CollectionFactory.createApproximateCollection(model, 0);
        return plain instanceof List<Object> list
                ? Collections.synchronizedList(list)
                : Collections.synchronizedSet((Set<Object>) plain);
    }

    /** Adds the converted elements or values of one container to another. */
    static void fill(Object target, Object source, UnaryOperator<@Nullable Object> converted) {
        if (source instanceof Map<?, ?> map) {
            map.forEach((key, value) -> ((Map<Object, Object>) target).put(key, converted.apply(value)));
        } else {
            ((Collection<Object>) target).addAll(((Collection<Object>) source).stream().map(converted).toList());
        }
    }

    /**
     * Repeats in a new container what the application's code has added to the running one, or removed from it.
     *
     * @param before what the previous binding gave
     * @param after what this binding gives, in a container that may be changed
     */
    static void keepChangesOfCode(Object live, Object before, Object after) {
        if (live instanceof Map<?, ?> running && before instanceof Map<?, ?> old && after instanceof Map<?, ?>) {
            Map<Object, Object> merged = (Map<Object, Object>) after;
            List<Object> untouched = merged.keySet().stream()
                    .filter(key -> old.containsKey(key) && Difference.isSame(old.get(key), merged.get(key))).toList();
            untouched.stream().filter(key -> !running.containsKey(key)).forEach(merged::remove);
            untouched.stream().filter(running::containsKey).forEach(key -> merged.put(key, running.get(key)));
            new LinkedHashMap<>(running).forEach((key, value) -> {
                if (!old.containsKey(key)) {
                    merged.putIfAbsent(key, value);
                }
            });
        } else if (live instanceof Collection<?> running && before instanceof Collection<?> old
                && after instanceof Collection<?> && running.size() != old.size()) {
            Collection<Object> merged = (Collection<Object>) after;
            List<Object> added = without(running, old);
            List<Object> removed = without(old, running);
            // With both, an element may just have changed inside, and must not outlive its removal.
            if (removed.isEmpty()) {
                merged.addAll(without(added, merged));
            } else if (added.isEmpty()) {
                merged.removeIf(element -> removed.stream().anyMatch(gone -> Difference.isSame(gone, element)));
            }
        }
    }

    /** Puts back the entries that code has added during the start, and that a property has replaced until now. */
    static void uncoverEntriesOfCode(Difference atStart, Object before, Object after) {
        if (atStart.before() instanceof Map<?, ?> bound && atStart.after() instanceof Map<?, ?> ready
                && before instanceof Map<?, ?> old && after instanceof Map<?, ?>) {
            ready.forEach((key, value) -> {
                if (!bound.containsKey(key) && old.containsKey(key)) {
                    ((Map<Object, Object>) after).putIfAbsent(key, value);
                }
            });
        }
    }

    /** Returns whether a collection or an array has an element that its successor lacks. */
    static boolean losesElements(@Nullable Object before, @Nullable Object after) {
        return !without(elementsOf(before), elementsOf(after)).isEmpty();
    }

    private static Collection<?> elementsOf(@Nullable Object value) {
        if (value instanceof Object[] array) {
            return Arrays.asList(array);
        }
        return value instanceof Collection<?> elements ? elements : List.of();
    }

    private static List<Object> without(Collection<?> elements, Collection<?> others) {
        Set<Object> equal = new HashSet<>(others);
        List<Object> rest = new ArrayList<>(elements);
        rest.removeIf(element -> equal.contains(element)
                || others.stream().anyMatch(other -> Difference.isSame(element, other)));
        return rest;
    }

    /** Changes a container that cannot be replaced. An element that stays is never missing, unless it has moved. */
    static void update(Object target, Object content) {
        if (content instanceof Map<?, ?> wanted) {
            Map<Object, Object> map = (Map<Object, Object>) target;
            map.putAll(wanted);
            map.keySet().retainAll(wanted.keySet());
            if (!Difference.isSame(map, wanted)) {
                wanted.forEach((key, value) -> {
                    map.remove(key);
                    map.put(key, value);
                });
            }
        } else if (target instanceof List<?> list) {
            int old = list.size();
            ((List<Object>) list).addAll((Collection<?>) content);
            list.subList(0, old).clear();
        } else {
            ((Collection<Object>) target).addAll((Collection<?>) content);
            ((Collection<Object>) target).retainAll((Collection<?>) content);
        }
    }
}
