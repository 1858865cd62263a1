package dev.roster.console.flags;

import dev.roster.client.flags.FlagJson;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.ModelAndView;

/** A field of the flag form cannot be read. The message is the key of a text. */
final class FormException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String[] arguments;

    FormException(String key, Object... arguments) {
        super(key);
        this.arguments = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    }

    public Object[] arguments() {
        return arguments.clone();
    }

    /** Parses a field that holds JSON. */
    static @Nullable Object json(String text) {
        try {
            return FlagJson.read(text);
        } catch (IllegalArgumentException e) {
            throw new FormException("flags.flaw.json", text.length() > 80 ? text.substring(0, 80) + "…" : text);
        }
    }

    ModelAndView showOn(ModelAndView form, HttpStatus status) {
        form.setStatus(status);
        return form.addObject("flaw", this);
    }
}
