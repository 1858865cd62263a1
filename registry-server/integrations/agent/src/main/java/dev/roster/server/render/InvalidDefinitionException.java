package dev.roster.server.render;

/** A definition or a template that can't be used. The message names the file, what is wrong in it and what is expected. */
public final class InvalidDefinitionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidDefinitionException(String message) {
        super(message);
    }
}
