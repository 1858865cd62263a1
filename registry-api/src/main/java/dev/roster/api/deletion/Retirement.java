package dev.roster.api.deletion;

import java.util.List;

/**
 * What the retirement of an application removes, or would remove.
 *
 * @param deletion what goes, and what depends on it
 * @param remaining what stays, each with its reason and next step, in English
 */
public record Retirement(Deletion deletion, List<String> remaining) {
    public Retirement {
        remaining = List.copyOf(remaining);
    }
}
