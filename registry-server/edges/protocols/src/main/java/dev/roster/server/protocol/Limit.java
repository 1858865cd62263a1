package dev.roster.server.protocol;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException.AnswerTooLargeException;
import dev.roster.server.kv.KeyException.QuotaExceededException;
import dev.roster.server.kv.KeyException.TooManyWatchesException;
import dev.roster.server.problem.ProblemKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The kinds of limits by which a member rejects calls: the tag {@code limit} of {@code roster.protocol.rejected}. */
public enum Limit {
    REQUEST_SIZE, RESPONSE_SIZE, CALLS, WATCHES, CONNECTIONS, MEMORY, STORAGE;

    /** Returns its name in the metric and the log. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the limit that caused a failure, or null if it has another cause. */
    static @Nullable Limit causing(Throwable failure, ProblemKind kind) {
        return switch (failure) {
            case AnswerTooLargeException _ -> RESPONSE_SIZE;
            case TooManyWatchesException _ -> WATCHES;
            case QuotaExceededException _ -> STORAGE;
            case InvalidArgumentException e when e.expected().startsWith("at most ") -> REQUEST_SIZE;
            default -> switch (kind) {
                case BODY_TOO_LARGE -> REQUEST_SIZE;
                case TOO_MANY_REQUESTS, OVERLOADED -> CALLS;
                case STATE_FULL, DISK_FULL -> STORAGE;
                default -> null;
            };
        };
    }
}
