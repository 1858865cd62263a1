package dev.roster.console.coordination;

import java.util.List;

/** A text by its key, with its arguments. */
record Sentence(String key, List<Object> arguments) {

    static Sentence of(String key, Object... arguments) {
        return new Sentence(key, List.of(arguments));
    }

    /** The arguments as message templates take them. */
    public Object[] array() {
        return arguments.toArray();
    }
}
