package dev.roster.server.store.raft;

import java.lang.reflect.Field;

/** A private field of Atomix 3.1.12, which has few extension points, or of a Netty handler that it creates. */
public final class PrivateField {

    private final Field field;

    public PrivateField(Class<?> type, String name) {
        try {
            field = type.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this version of " + type.getName() + " has no field " + name, e);
        }
        field.setAccessible(true);
    }

    public Class<?> type() {
        return field.getType();
    }

    public Object get(Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("made accessible above", e);
        }
    }

    public void set(Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("made accessible above", e);
        }
    }
}
