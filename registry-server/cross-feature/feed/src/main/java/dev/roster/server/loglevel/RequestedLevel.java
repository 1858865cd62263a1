package dev.roster.server.loglevel;

import dev.roster.api.logging.LogLevelRequest;
import dev.roster.server.argument.InvalidArgumentException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A validated request for a temporary log level.
 *
 * @param logger a logger, a logger group or {@code ROOT}
 * @param level in upper case
 * @param reason possibly empty
 */
record RequestedLevel(String logger, String level, Duration duration, String reason) {
    static final int MAX_TEXT_CHARACTERS = 200;

    private static final Duration DEFAULT_DURATION = Duration.ofMinutes(15);
    private static final Pattern LOGGER = Pattern.compile("[A-Za-z0-9_$][A-Za-z0-9_$.-]{0,255}");

    /** Control characters would forge lines in a log, and half of a surrogate pair cannot be stored. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

    /** Rejects an invalid request with {@link InvalidArgumentException}. */
    static RequestedLevel of(LogLevelRequest sent) {
        String logger = logger(sent.logger());
        String level = Objects.requireNonNullElse(sent.level(), "").toUpperCase(Locale.ROOT);
        if (!LogLevelRequest.LEVELS.contains(level)) {
            throw new InvalidArgumentException("level", sent.level(),
                    "one of " + String.join(", ", LogLevelRequest.LEVELS));
        }
        Duration duration = Objects.requireNonNullElse(sent.duration(), DEFAULT_DURATION);
        if (duration.toSeconds() < 1 || duration.compareTo(LogLevelRequest.MAX_DURATION) > 0) {
            throw new InvalidArgumentException("duration", duration, "PT1S to " + LogLevelRequest.MAX_DURATION);
        }
        String reason = Objects.requireNonNullElse(sent.reason(), "");
        if (reason.length() > MAX_TEXT_CHARACTERS || UNPRINTABLE.matcher(reason).find()) {
            throw new InvalidArgumentException("reason", reason,
                    "at most " + MAX_TEXT_CHARACTERS + " characters, without control characters");
        }
        return new RequestedLevel(logger, level, duration, reason);
    }

    /** Validates the name of a logger. Spring Boot accepts {@code root} in any case. */
    static String logger(@Nullable String name) {
        if (name == null || !LOGGER.matcher(name).matches() || name.endsWith(".") || name.contains("..")) {
            throw new InvalidArgumentException("logger", name, "a package or class such as com.shop, a logger group,"
                    + " or ROOT: at most 256 letters, digits and _ $ -, in parts separated by dots");
        }
        return name.equalsIgnoreCase("ROOT") ? "ROOT" : name;
    }

    /** Makes an instance's error message fit for storage. */
    static String error(String reported) {
        return UNPRINTABLE.matcher(reported.substring(0, Math.min(reported.length(), MAX_TEXT_CHARACTERS)))
                .replaceAll(" ");
    }

    @Override
    public String toString() {
        return level + " for " + duration + (reason.isEmpty() ? "" : ", reason: " + reason);
    }
}
