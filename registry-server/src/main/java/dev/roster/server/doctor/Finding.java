package dev.roster.server.doctor;

import java.util.Locale;

/**
 * The result of one check. Its texts are one line each, and contain no secret.
 *
 * @param check the name of the check, such as {@code disk-speed}; programs rely on it
 * @param found what was measured, without a full stop
 * @param expected what would be good, to be read after "expected"; empty if nothing was measured
 * @param cure the fix, in whole sentences; empty for a good result
 */
public record Finding(Level level, String check, String found, String expected, String cure) {

    /** The severity, from best to worst. */
    public enum Level {
        /** The check could not run, which implies no problem. */
        SKIPPED,
        /** As expected. */
        GOOD,
        /** A member works, but worse than it could, or not for long. */
        WARNING,
        /** A member does not start, or does not do its work. */
        BAD;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Finding {
        // The texts include input from files, certificates and servers.
        found = oneLine(found).replaceFirst("\\.$", "");
        expected = oneLine(expected);
        cure = level == Level.GOOD ? "" : oneLine(cure);
    }

    static Finding good(String check, String found, String expected) {
        return new Finding(Level.GOOD, check, found, expected, "");
    }

    static Finding warning(String check, String found, String expected, String cure) {
        return new Finding(Level.WARNING, check, found, expected, cure);
    }

    static Finding bad(String check, String found, String expected, String cure) {
        return new Finding(Level.BAD, check, found, expected, cure);
    }

    static Finding skipped(String check, String why, String cure) {
        return new Finding(Level.SKIPPED, check, why, "", cure);
    }

    /** Formats it for display. */
    String line() {
        return "%-8s %-12s %s%s.%s".formatted(level.label(), check, found,
                expected.isEmpty() ? "" : "; expected " + expected, cure.isEmpty() ? "" : " " + cure);
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
    }
}
