package dev.roster.server.agent.services;

/** An invalid definition. The message says what is wrong and what is expected. */
final class DefinitionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int line;

    /** @param line the one-based line number */
    DefinitionException(int line, String message) {
        super(message);
        this.line = line;
    }

    int line() {
        return line;
    }
}
