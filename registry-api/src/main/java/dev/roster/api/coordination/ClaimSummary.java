package dev.roster.api.coordination;

import java.util.List;
import org.jspecify.annotations.Nullable;
/**
 * A lock, an election or a semaphore as a list shows it.
 *
 * @param namespace its namespace
 * @param name its name
 * @param limit how many permits there are in all, 1 for locks and elections
 * @param held how many are held
 * @param waiting how many claims wait
 * @param claims the first five claims, those that are held first
 */
public record ClaimSummary(String namespace, String name, int limit, int held, int waiting,
        @Nullable List<Claim> claims) {
    public ClaimSummary {
        claims = claims == null ? null : List.copyOf(claims);
    }
}
