package dev.roster.api.deletion;

import java.time.Instant;
import java.util.List;

/**
 * An application that can be brought back.
 *
 * @param namespace where it was
 * @param name its name
 * @param retiredAt when it was retired, or its account was deleted
 * @param retiredBy by whom
 * @param restorableUntil until when it can be brought back
 * @param remaining what is still there, each with its reason and next step, in English
 */
public record RetiredApplication(String namespace, String name, Instant retiredAt, String retiredBy,
        Instant restorableUntil, List<String> remaining) {
    public RetiredApplication {
        remaining = List.copyOf(remaining);
    }
}
