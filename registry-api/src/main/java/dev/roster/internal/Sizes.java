package dev.roster.internal;

import java.util.Locale;

/** Formats byte counts in human-readable form. */
public final class Sizes {
    private Sizes() {}

    public static String text(long bytes) {
        if (bytes < 1L << 20) {
            return (bytes + 1023) / 1024 + " KiB";
        }
        return bytes < 1L << 30
                ? (bytes >> 20) + " MiB"
                : String.format(Locale.ROOT, "%.1f GiB", bytes / (double) (1L << 30)).replace(".0 ", " ");
    }
}
