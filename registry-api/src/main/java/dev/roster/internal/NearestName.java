package dev.roster.internal;

import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;

/** Suggests the intended name for a misspelled one, by edit distance (Levenshtein 1966). */
public final class NearestName {

    /** Maximum edit distance of a suggestion. */
    private static final int MAX_DISTANCE = 2;
    private static final int TOO_FAR = MAX_DISTANCE + 1;

    private NearestName() {}

    /** Returns the closest name, the alphabetically first on a tie, or empty if none is close enough. */
    public static Optional<String> among(Collection<String> names, String given) {
        String best = null;
        int least = TOO_FAR;
        for (String name : names) {
            int distance = distance(name, given);
            if (distance < least || (distance == least && best != null && name.compareTo(best) < 0)) {
                least = distance;
                best = name;
            }
        }
        return Optional.ofNullable(best);
    }

    /** Returns the edit distance, capped at {@link #TOO_FAR}. Computes only the diagonal band (Ukkonen 1985). */
    private static int distance(String left, String right) {
        if (Math.abs(left.length() - right.length()) > MAX_DISTANCE) {
            return TOO_FAR;
        }
        // In row i, band[k] is column i + k - TOO_FAR. The first and the last cell lie outside the band.
        int[] band = new int[2 * TOO_FAR + 1];
        Arrays.setAll(band, k -> k < TOO_FAR ? TOO_FAR : k - TOO_FAR);
        for (int i = 1; i <= left.length(); i++) {
            int least = TOO_FAR;
            for (int k = 1; k < band.length - 1; k++) {
                int j = i + k - TOO_FAR;
                boolean same = j > 0 && j <= right.length() && left.charAt(i - 1) == right.charAt(j - 1);
                band[k] = Math.min(band[k] + (same ? 0 : 1), 1 + Math.min(band[k - 1], band[k + 1]));
                least = Math.min(least, band[k]);
            }
            if (least == TOO_FAR) {
                return TOO_FAR;
            }
        }
        return Math.min(TOO_FAR, band[right.length() - left.length() + TOO_FAR]);
    }
}
