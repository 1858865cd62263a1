package dev.roster.server.store;

/** Encoded commands, results or state are corrupt, or of a version that this program does not support. */
public final class CorruptStateException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Takes a message that describes the corruption, with the byte offset if known. */
    public CorruptStateException(String message) {
        super(message);
    }
}
