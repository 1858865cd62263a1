package dev.roster.api.security;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a holder's grants in a namespace.
 *
 * @param grants all of them, 1 to 200
 * @param revision the expected revision of the grants, 0 if there were none; they are not replaced if it differs. Null
 *     replaces them unconditionally
 */
public record GrantsRequest(@Nullable List<Grant> grants, @Nullable Long revision) {}
