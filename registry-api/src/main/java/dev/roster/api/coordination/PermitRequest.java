package dev.roster.api.coordination;

import org.jspecify.annotations.Nullable;

/**
 * Asks for permits of a semaphore.
 *
 * @param session id of the session that is to hold them; required
 * @param queue whether to queue if too few are available; null means true
 * @param permits how many, all or none, 1 to 10,000; null means 1
 * @param limit the total number of permits with which a new semaphore is created; null leaves that to other clients.
 *     Must match that of an existing semaphore
 * @param value the value visible to other clients: at most 4,096 characters; null means none
 */
public record PermitRequest(@Nullable String session, @Nullable Boolean queue, @Nullable Integer permits,
        @Nullable Integer limit, @Nullable String value) {}
