package dev.roster.server.config.secret;

import dev.roster.server.problem.ProblemKind;
import org.jspecify.annotations.Nullable;

/** This member has no master key, lacks the required one, or cannot reach the key provider. */
public final class MasterKeyUnavailableException extends SecretException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message which key, why, and what to do; must not contain key material
     * @param cause null if there is none
     */
    public MasterKeyUnavailableException(String message, @Nullable Throwable cause) {
        super(ProblemKind.SECRETS_UNAVAILABLE, message);
        if (cause != null) {
            initCause(cause);
        }
    }
}
