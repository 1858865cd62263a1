package dev.roster.client;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Describes the lock, leadership or permits to claim.
 *
 * @param kind the kind of resource
 * @param name its name: 1 to 128 letters, digits, dots, colons, hyphens and underscores
 * @param permits how many permits, 1 for locks and elections
 * @param limit the total number of permits with which a semaphore is created; null leaves that to other clients
 * @param value the value visible to other clients, possibly empty: at most 4,096 characters
 */
public record ClaimSpec(ClaimKind kind, String name, int permits, @Nullable Integer limit, String value) {

    /** Describes a claim on a lock. */
    public static ClaimSpec lock(String name) {
        return new ClaimSpec(ClaimKind.LOCK, name, 1, null, "");
    }

    /**
     * Describes a claim on the leadership of an election.
     *
     * @param value the value that the leader publishes, usually its address
     */
    public static ClaimSpec election(String name, String value) {
        return new ClaimSpec(ClaimKind.ELECTION, name, 1, null, value);
    }

    /**
     * Describes a claim on permits of a semaphore, all or none.
     *
     * @param limit the total number of permits; must match that of an existing semaphore
     */
    public static ClaimSpec permits(String name, int permits, int limit) {
        return new ClaimSpec(ClaimKind.SEMAPHORE, name, permits, limit, "");
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + ' ' + name;
    }
}
