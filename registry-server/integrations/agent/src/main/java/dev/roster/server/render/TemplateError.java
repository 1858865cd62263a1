package dev.roster.server.render;

import freemarker.template.TemplateModelException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A template failure whose message quotes no value. */
final class TemplateError extends TemplateModelException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable String value;

    TemplateError(String message) {
        this(message, null);
    }

    TemplateError(String message, @Nullable String value) {
        super(message);
        this.value = value;
    }

    /** Returns the value that could not be written, if one is the reason. */
    Optional<String> value() {
        return Optional.ofNullable(value);
    }
}
