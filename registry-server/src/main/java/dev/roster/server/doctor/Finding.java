package dev.roster.server.doctor;

import java.util.Locale;

/**
 * One thing that was looked at. Its texts are one line each, and hold no secret.
 *
 * @param check what was looked at, such as {@code disk-speed}; programs go by it
 * @param found what was measured, without a full stop
 * @param expected what would be good, to be read after "expected"; empty if nothing was measured
 * @param cure what to do, in whole sentences; empty if all is well
 */
public record Finding(Level level, String check, String found, String expected, String cure) {

    /** How it is, from the best to the worst. */
    public enum Level {
        /** It could not be looked at, which says nothing against it. */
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
        // Parts of them come from files, certificates and servers.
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

    /** Returns it as people read it. */
    String line() {
        return "%-8s %-12s %s%s.%s".formatted(level.label(), check, found,
                expected.isEmpty() ? "" : "; expected " + expected, cure.isEmpty() ? "" : " " + cure);
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cc}]+", " ").strip();
    }
}
