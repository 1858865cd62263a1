package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one item in a {@link HistoryPurge}.
 *
 * @param item its name; required in a request
 * @param versions oldest first; required in a request
 * @param bytes the memory that they take; ignored in a request
 */
public record PurgedVersions(@Nullable String item, @Nullable List<Long> versions, @Nullable Long bytes) {}
