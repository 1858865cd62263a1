package dev.roster.spring.config.rebind;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.text.Format;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/**
 * Copies what binding may change in a properties bean: its fields, containers and nested objects. Values, resources and
 * other beans are shared with the original. It runs no constructor of the bean.
 */
final class StateCopy {

    private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

    private final IdentityHashMap<Object, Object> copies;

    StateCopy() {
        this(new IdentityHashMap<>());
    }

    /** @param replacements by identity, the objects that are not copied, and what stands for each in the copy */
    StateCopy(IdentityHashMap<Object, Object> replacements) {
        this.copies = new IdentityHashMap<>(replacements);
    }

    static boolean canCopy(Object bean) {
        return Members.of(bean).writable || Containers.isMutable(bean);
    }

    /** Copies a bean for which {@link #canCopy} is true. */
    Object ofBean(Object bean) {
        return Containers.isContainer(bean) ? container(bean) : fields(bean);
    }

    @Nullable
    Object ofValue(@Nullable Object value) {
        return copy(value, true);
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // The copy must be one.
    private @Nullable Object copy(@Nullable Object value, boolean descend) {
        if (value == null || copies.containsKey(value)) {
            return copies.get(value);
        } else if (Containers.isContainer(value)) {
            return Containers.isMutable(value) ? container(value) : value;
        } else if (value.getClass().isArray()) {
            return array(value);
        } else if (value instanceof AtomicReference<?> atomic) {
            return new AtomicReference<>(ofValue(atomic.get()));
        } else if (value instanceof AtomicInteger atomic) {
            return new AtomicInteger(atomic.get());
        } else if (value instanceof AtomicLong atomic) {
            return new AtomicLong(atomic.get());
        } else if (value instanceof AtomicBoolean atomic) {
            return new AtomicBoolean(atomic.get());
        } else if (value instanceof StringBuilder text) {
            return new StringBuilder(text);
        } else if (value instanceof BitSet bits) {
            return bits.clone();
        } else if (value instanceof Format format) {
            return format.clone();
        }
        return descend && Members.of(value).nested ? fields(value) : value;
    }

    private Object fields(Object original) {
        Object copy = OBJENESIS.newInstance(original.getClass());
        copies.put(original, copy);
        Members members = Members.of(original);
        for (Field field : members.fields) {
            // A setter may also pass its value to an object that has no getter. That of a library could be huge.
            boolean descend = members.hasGetter(field) || members.hasSetter(field)
                    || MethodEffects.areOfOneProject(field.getType(), field.getDeclaringClass());
            ReflectionUtils.setField(field, copy, copy(ReflectionUtils.getField(field, original), descend));
        }
        return copy;
    }

    private Object container(Object original) {
        Object copy = Containers.emptyLike(original);
        copies.put(original, copy);
        // The outer object of an anonymous subclass.
        Members.of(original).fields.stream().filter(Field::isSynthetic).forEach(
                field -> ReflectionUtils.setField(field, copy, copy(ReflectionUtils.getField(field, original), false)));
        Containers.fill(copy, original, this::ofValue);
        return copy;
    }

    private Object array(Object original) {
        int length = Array.getLength(original);
        Object copy = Array.newInstance(Objects.requireNonNull(original.getClass().getComponentType()), length);
        copies.put(original, copy);
        System.arraycopy(original, 0, copy, 0, length);
        for (int i = 0; original instanceof Object[] && i < length; i++) {
            Array.set(copy, i, ofValue(Array.get(original, i)));
        }
        return copy;
    }
}
