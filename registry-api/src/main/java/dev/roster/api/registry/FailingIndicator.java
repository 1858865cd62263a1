package dev.roster.api.registry;

import org.jspecify.annotations.Nullable;

/**
 * A health indicator of an application that does not pass.
 *
 * @param name 1 to 128 characters, such as {@code db}; visible to the service's readers
 * @param message why it fails; null if it gives no reason, or if the caller is not an editor of the service
 */
public record FailingIndicator(String name, @Nullable String message) {

    /** Limit (Service discovery): Failing health indicators reported for an instance. */
    public static final int MAX_INDICATORS = 10;

    /** Limit (Service discovery): Characters of a health indicator's name. */
    public static final int MAX_NAME_CHARACTERS = 128;

    /** Limit (Service discovery): Characters kept of a health indicator's message. */
    public static final int MAX_MESSAGE_CHARACTERS = 500;

    /** Returns a copy whose name and message are single lines within their limits, with credentials masked. */
    public FailingIndicator masked() {
        String text = message == null ? "" : CredentialMask.apply(message, MAX_MESSAGE_CHARACTERS);
        return new FailingIndicator(CredentialMask.apply(name, MAX_NAME_CHARACTERS), text.isEmpty() ? null : text);
    }
}
