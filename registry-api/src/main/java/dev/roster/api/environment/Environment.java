package dev.roster.api.environment;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A namespace with its settings.
 *
 * @param order its place on the way of a change; lower comes first
 * @param production whether it is production, which no pattern of a grant matches
 * @param expiresAt when it deletes itself, null for never
 * @param copiesMayTake what every copy of it brings along
 * @param createdAt null if that is not known
 * @param createdBy null if that is not known
 * @param deletedAt null while it is in use
 * @param restorableUntil until when it can be undeleted; null while it is in use, and once its data is removed
 */
public record Environment(String name, int order, boolean production, @Nullable Instant expiresAt,
        List<Extra> copiesMayTake, @Nullable Instant createdAt, @Nullable String createdBy, @Nullable Instant deletedAt,
        @Nullable Instant restorableUntil) {
    /** Copies the list. */
    public Environment {
        copiesMayTake = List.copyOf(copiesMayTake);
    }

    /** What a copy brings only if an admin of its source allows it. */
    public enum Extra {
        /** The secrets in items, and those of Roster's own store. */
        SECRETS,
        /** The secret stores with their credentials. */
        SECRET_STORES,
        /** The Git source with its credentials. The copy never pushes. */
        GIT,
        /** The grants of users, groups and the applications of other environments. */
        GRANTS
    }
}
