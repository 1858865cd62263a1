package dev.roster.spring.config.rebind;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Puts one value into a running bean, in one step. A collection or map is replaced, even in a final field, because a
 * reader could see a change in place halfway. Other objects that have kept the container get the new one too. Only if
 * they cannot, as with a view or a lambda, is it changed in place.
 */
final class FieldWrite {

    private static final Pattern VIEW = Pattern.compile("java\\.util\\..*\\$(Unmodifiable|Synchronized).*");
    private static final int SEARCH_DEPTH = 3;

    private final List<Place> places = new ArrayList<>();
    private final @Nullable Object current;
    private final @Nullable Object old;
    private final @Nullable Object value;
    private boolean inPlace;

    /**
     * Prepares the write, and changes nothing.
     *
     * @param users the beans that may have kept a container of this one
     */
    FieldWrite(Object bean, List<Field> path, @Nullable Object value, List<Object> users) {
        Object current = Members.read(bean, path);
        Object owner = path.isEmpty() ? null : Members.read(bean, path.subList(0, path.size() - 1));
        Place own = owner == null ? null : new Place(owner, path.get(path.size() - 1));
        if (current != null && Containers.isMutable(current) && Containers.isContainer(value)) {
            Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            findHolders(current, bean, SEARCH_DEPTH, seen);
            if (places.removeIf(place -> !place.isSame(own))) {
                // The bean has it in a second field, whose value need not change.
                inPlace = false;
            } else {
                users.forEach(user -> findHolders(current, user, SEARCH_DEPTH, seen));
            }
            inPlace |= path.isEmpty();
        } else {
            inPlace = current != null && value != null && current.getClass() == value.getClass()
                    && (current instanceof AtomicReference<?> || current instanceof AtomicInteger
                            || current instanceof AtomicLong || current instanceof AtomicBoolean);
        }
        Stream.ofNullable(own).forEach(places::add);
        this.current = current;
        this.value = value;
        this.old = inPlace ? contentOf(Objects.requireNonNull(current)) : current;
    }

    private record Place(Object owner, Field field) {
        boolean isSame(@Nullable Place other) {
            return other != null && Difference.isIdentical(owner, other.owner) && field.equals(other.field);
        }

        void set(@Nullable Object content) {
            // Other code may have put an object of another class on the way, or declared a narrower type.
            if (field.getDeclaringClass().isInstance(owner) && ClassUtils.isAssignableValue(field.getType(), content)) {
                ReflectionUtils.setField(field, owner, content);
            }
        }
    }

    private void findHolders(Object container, Object owner, int depth, Set<Object> seen) {
        if (depth == 0 || owner instanceof BeanFactory || !seen.add(owner)) {
            return;
        }
        Members members;
        try {
            members = Members.of(owner);
        } catch (LinkageError e) {
            // It names a class of an absent library.
            return;
        }
        for (Field field : members.fields) {
            Object held = ReflectionUtils.getField(field, owner);
            if (Difference.isIdentical(held, container)) {
                inPlace |= owner.getClass().isRecord() || owner.getClass().isHidden();
                places.add(new Place(owner, field));
            } else if (held != null && VIEW.matcher(held.getClass().getName()).matches()) {
                inPlace |= held.equals(container);
            } else if (held != null && !Members.isOfJdk(held.getClass()) && !(held instanceof Map<?, ?>)) {
                findHolders(container, held, depth - 1, seen);
            }
        }
    }

    private static Object contentOf(Object holder) {
        if (!Containers.isContainer(holder)) {
            return Objects.requireNonNull(new StateCopy().ofValue(holder));
        }
        Object content = Containers.emptyLike(holder);
        Containers.fill(content, holder, element -> element);
        return content;
    }

    @SuppressWarnings("unchecked") // Both come from the same field.
    private static void setContent(Object holder, Object content) {
        if (content instanceof AtomicReference<?> atomic) {
            ((AtomicReference<@Nullable Object>) holder).set(atomic.get());
        } else if (content instanceof AtomicInteger atomic) {
            ((AtomicInteger) holder).set(atomic.get());
        } else if (content instanceof AtomicLong atomic) {
            ((AtomicLong) holder).set(atomic.get());
        } else if (content instanceof AtomicBoolean atomic) {
            ((AtomicBoolean) holder).set(atomic.get());
        } else {
            Containers.update(holder, content);
        }
    }

    void apply() {
        write(value);
    }

    void undo() {
        write(old);
    }

    private void write(@Nullable Object content) {
        // The field need not be volatile, and a reader must not see a new object before its content.
        VarHandle.fullFence();
        if (inPlace) {
            setContent(Objects.requireNonNull(current), Objects.requireNonNull(content));
        } else {
            places.forEach(place -> place.set(content));
        }
    }
}
