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
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Puts one value into a running bean, in one step. A collection or map is replaced, even in a final field, because a
 * reader could see a change in place halfway. Other objects that have kept the container get the new one too. Only if
 * they cannot, as with a view or a lambda, is it changed in place.
 */
final class FieldWrite {

    private static final Pattern VIEW = Pattern.compile("java\\.util\\..*\\$(Unmodifiable|Synchronized).*");
    private static final int SEARCH_DEPTH = 3;

    private final List<Consumer<@Nullable Object>> places = new ArrayList<>();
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
        if (owner != null && path.get(path.size() - 1).getDeclaringClass().isInstance(owner)) {
            addPlace(owner, path.get(path.size() - 1));
        }
        if (current != null && Containers.isMutable(current) && Containers.isContainer(value)) {
            Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            findHolders(current, bean, SEARCH_DEPTH, seen);
            users.forEach(user -> findHolders(current, user, SEARCH_DEPTH, seen));
            inPlace |= path.isEmpty();
        } else {
            inPlace = current != null && value != null && current.getClass() == value.getClass()
                    && (current instanceof AtomicReference<?> || current instanceof AtomicInteger
                            || current instanceof AtomicLong || current instanceof AtomicBoolean);
        }
        this.value = value;
        this.old = inPlace ? contentOf(Objects.requireNonNull(current)) : current;
        if (inPlace) {
            places.clear();
            places.add(content -> setContent(Objects.requireNonNull(current), Objects.requireNonNull(content)));
        }
    }

    private void addPlace(Object owner, Field field) {
        places.add(content -> {
            if (field.getType().isPrimitive() || content == null || field.getType().isInstance(content)) {
                ReflectionUtils.setField(field, owner, content);
            }
        });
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
                addPlace(owner, field);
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
        places.forEach(place -> place.accept(content));
    }
}
