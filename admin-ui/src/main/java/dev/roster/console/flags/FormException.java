package dev.roster.console.flags;

import dev.roster.client.flags.FlagJson;
import org.jspecify.annotations.Nullable;

/** A field of the flag form cannot be read. The message is the key of a text. */
final class FormException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String argument;

    FormException(String key, Object argument) {
        super(key);
        this.argument = argument.toString();
    }

    public String argument() {
        return argument;
    }

    /** Parses a field that holds JSON. */
    static @Nullable Object json(String text) {
        try {
            return FlagJson.read(text);
        } catch (IllegalArgumentException e) {
            throw new FormException("flags.flaw.json", text.length() > 80 ? text.substring(0, 80) + "…" : text);
        }
    }
}
