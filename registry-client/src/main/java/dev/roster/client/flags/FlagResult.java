package dev.roster.client.flags;

import org.jspecify.annotations.Nullable;

/**
 * The result of evaluating a flag. Reasons and error codes are OpenFeature's.
 *
 * @param value null if the caller's own default applies
 * @param variant the name of the value
 * @param errorCode null unless the reason is {@code ERROR}
 * @param errorMessage without a code, a warning about a valid result
 */
public record FlagResult(@Nullable Object value, @Nullable String variant, String reason, @Nullable String errorCode,
        @Nullable String errorMessage) {

    static FlagResult of(@Nullable Object value, @Nullable String variant, String reason) {
        return new FlagResult(value, variant, reason, null, null);
    }

    /** Returns a failed evaluation. */
    public static FlagResult error(String code, String message) {
        return new FlagResult(null, null, "ERROR", code, message);
    }
}
