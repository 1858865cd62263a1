package dev.roster.console.cluster;

import java.util.Locale;
import java.util.function.LongFunction;

/**
 * How much of something is used, for a bar with its numbers.
 *
 * @param percent 0 to 100
 * @param near whether somebody should make room
 */
record Level(String used, String limit, int percent, boolean near) {

    private static final int NEAR_PERCENT = 80;

    static Level of(long used, long limit, LongFunction<String> format) {
        int percent = limit <= 0 ? 0 : Math.clamp(Math.round(100.0 * used / limit), 0, 100);
        return new Level(format.apply(used), format.apply(limit), percent, percent >= NEAR_PERCENT);
    }

    static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    static String bytes(long bytes) {
        if (bytes >= 1L << 30) {
            return String.format(Locale.ROOT, "%,.1f GiB", bytes / (double) (1L << 30));
        }
        return bytes >= 1L << 20 ? (bytes >> 20) + " MiB" : Math.ceilDiv(bytes, 1024) + " KiB";
    }
}
