package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Versions to delete permanently. The preview of a purge is also its request, and the result has the same form.
 *
 * @param deletedItems whether deleted items lose all their documents, so that they cannot be undeleted
 * @param items the largest first; required in a request
 * @param more in a preview, whether further items have such versions
 */
public record HistoryPurge(@Nullable Boolean deletedItems, @Nullable List<PurgedVersions> items,
        @Nullable Boolean more) {}
