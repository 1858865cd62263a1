package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;

/** A failure to get tokens from the identity provider. Unchecked, since it passes through the client's threads. */
final class ProviderFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String error;

    /** A failure that may pass, such as an outage. */
    ProviderFailure(String message) {
        this(message, "");
    }

    /** A rejection with an OAuth error code. */
    ProviderFailure(String message, String error) {
        super(message);
        this.error = error;
    }

    String error() {
        return error;
    }

    boolean isRejection() {
        return !error.isEmpty();
    }

    Refused refused() {
        return new Refused(String.valueOf(getMessage()));
    }
}
