package dev.roster.server.doctor;

import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.Locale;
import org.springframework.core.NestedExceptionUtils;

/** Formats measurements and failures for display. */
public final class ReportText {

    private ReportText() {}

    static String time(Duration time) {
        if (time.toHours() >= 48) {
            return time.toDays() + " days";
        }
        if (time.toMinutes() >= 120) {
            return time.toHours() + " hours";
        }
        if (time.toSeconds() >= 120) {
            return time.toMinutes() + " minutes";
        }
        double millis = time.toNanos() / 1e6;
        return (millis < 1000
                ? String.format(Locale.ROOT, "%.1f ms", millis)
                : String.format(Locale.ROOT, "%.1f s", millis / 1000)).replace(".0 ", " ");
    }

    /** Returns the root cause's message; its type if the message is only a file name. */
    static String reason(Throwable failure) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        String message = cause instanceof FileSystemException file ? file.getReason() : cause.getMessage();
        return message == null ? cause.getClass().getSimpleName() : message;
    }
}
