package dev.roster.spring.config.rebind;

import java.lang.reflect.Field;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A field in which two states of a properties bean differ. States are compared by content, since properties classes
 * seldom have {@code equals}.
 *
 * @param path the fields that lead to it through nested objects; empty if the bean itself is a container
 */
record Difference(List<Field> path, @Nullable Object before, @Nullable Object after) {

    /** @param whole tells the nested objects that are one value, and so are not compared field by field */
    static List<Difference> between(Object before, Object after, Predicate<List<Field>> whole) {
        List<Difference> found = new ArrayList<>();
        if (!Containers.isContainer(before)) {
            new Comparison(false).addDifferences(List.of(), before, after, whole, found);
        } else if (!isSame(before, after)) {
            found.add(new Difference(List.of(), before, after));
        }
        return found;
    }

    /** Objects whose content cannot be seen, such as lambdas, are the same only if they are equal. */
    static boolean isSame(@Nullable Object one, @Nullable Object other) {
        return new Comparison(false).isSame(one, other);
    }

    /** As {@link #isSame}, but gives objects whose content cannot be seen the benefit of the doubt. */
    static boolean mayBeSame(@Nullable Object one, @Nullable Object other) {
        return new Comparison(true).isSame(one, other);
    }

    @SuppressWarnings("ReferenceEquality")
    static boolean isIdentical(@Nullable Object one, @Nullable Object other) {
        return one == other;
    }

    Field field() {
        return path.get(path.size() - 1);
    }

    /** Returns the object that has the field, in one of the two states. */
    Object ownerIn(Object state) {
        return Objects.requireNonNull(Members.read(state, path.subList(0, path.size() - 1)));
    }

    /** Returns whether a path leads to this field, or through it. */
    boolean encloses(List<Field> other) {
        return other.size() >= path.size() && other.subList(0, path.size()).equals(path);
    }

    boolean exists() {
        return !isSame(before, after);
    }

    boolean isOfContainers() {
        return Containers.isContainer(before) && Containers.isContainer(after);
    }

    private static final class Comparison {
        private final boolean lenient;
        /** The pairs that enclose the one being compared, since objects may refer back to them. */
        private final IdentityHashMap<Object, Object> open = new IdentityHashMap<>(4);

        Comparison(boolean lenient) {
            this.lenient = lenient;
        }

        void addDifferences(List<Field> parent, Object before, Object after, Predicate<List<Field>> whole,
                List<Difference> found) {
            open.put(before, after);
            for (Field field : Members.of(before).fields) {
                Object one = ReflectionUtils.getField(field, before);
                Object other = ReflectionUtils.getField(field, after);
                if (isSame(one, other)) {
                    continue;
                }
                List<Field> path = Stream.concat(parent.stream(), Stream.of(field)).toList();
                if (one != null && other != null && one.getClass() == other.getClass() && Members.of(one).nested
                        && !Containers.isContainer(one) && !whole.test(path)) {
                    addDifferences(path, one, other, whole, found);
                } else {
                    found.add(new Difference(path, one, other));
                }
            }
            open.remove(before);
        }

        boolean isSame(@Nullable Object one, @Nullable Object other) {
            if (one == null || other == null || isIdentical(one, other)) {
                return isIdentical(one, other);
            } else if (open.putIfAbsent(one, other) != null) {
                return true;
            }
            try {
                return haveSameContent(one, other);
            } finally {
                open.remove(one);
            }
        }

        private boolean haveSameContent(Object one, Object other) {
            if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> that) {
                return haveSameElements(map.keySet(), that.keySet(),
                        one instanceof LinkedHashMap<?, ?> && other instanceof LinkedHashMap<?, ?>)
                        && map.keySet().stream().allMatch(key -> isSame(map.get(key), that.get(key)));
            } else if (one instanceof Collection<?> elements && other instanceof Collection<?> those) {
                return haveSameElements(elements, those, !(one instanceof Set<?>)
                        || (one instanceof LinkedHashSet<?> && other instanceof LinkedHashSet<?>));
            } else if (one.getClass() != other.getClass()) {
                return false;
            } else if (one instanceof Object[] array && other instanceof Object[] that) {
                return array.length == that.length
                        && IntStream.range(0, array.length).allMatch(i -> isSame(array[i], that[i]));
            } else if (one instanceof AtomicReference<?> atomic) {
                return isSame(atomic.get(), ((AtomicReference<?>) other).get());
            } else if (one instanceof Number || one instanceof AtomicBoolean || one instanceof URL
                    || one instanceof Pattern || one instanceof StringBuilder) {
                // Most of these have no equals, and that of a URL resolves its host.
                return one.toString().equals(other.toString());
            } else if (Members.of(one).complete && !one.getClass().isHidden()) {
                return Members.of(one).fields.stream().allMatch(
                        field -> isSame(ReflectionUtils.getField(field, one), ReflectionUtils.getField(field, other)));
            }
            return Objects.deepEquals(one, other) || (lenient && !BeanUtils.isSimpleProperty(one.getClass()));
        }

        private boolean haveSameElements(Collection<?> one, Collection<?> other, boolean ordered) {
            if (ordered) {
                return haveSameContent(one.toArray(), other.toArray());
            }
            return one.size() == other.size() && one.stream().allMatch(
                    element -> (element != null && BeanUtils.isSimpleValueType(element.getClass())
                            && other.contains(element)) || other.stream().anyMatch(that -> isSame(element, that)));
        }
    }
}
