package dev.roster.server.argument;

import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;

/** Suggests the intended name for a misspelled one, by edit distance (Levenshtein 1966). */
public final class NearestName {

    /** Maximum edit distance of a suggestion. */
    private static final int MAX_DISTANCE = 2;

    private NearestName() {}

    /** Returns the closest name, the alphabetically first on a tie, or empty if none is close enough. */
    public static Optional<String> among(Collection<String> names, String given) {
        String best = null;
        int least = MAX_DISTANCE + 1;
        for (String name : new TreeSet<>(names)) {
            int distance = Math.abs(name.length() - given.length()) >= least ? least : distance(name, given, least);
            if (distance < least) {
                least = distance;
                best = name;
            }
        }
        return Optional.ofNullable(best);
    }

    /** Returns the edit distance, capped at the limit; stops early once the limit is reached. */
    private static int distance(String left, String right, int limit) {
        int[] before = new int[right.length() + 1];
        for (int j = 0; j <= right.length(); j++) {
            before[j] = j;
        }
        for (int i = 1; i <= left.length(); i++) {
            int[] now = new int[right.length() + 1];
            now[0] = i;
            int least = i;
            for (int j = 1; j <= right.length(); j++) {
                int change = before[j - 1] + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
                now[j] = Math.min(change, 1 + Math.min(before[j], now[j - 1]));
                least = Math.min(least, now[j]);
            }
            if (least >= limit) {
                return limit;
            }
            before = now;
        }
        return Math.min(limit, before[right.length()]);
    }
}
