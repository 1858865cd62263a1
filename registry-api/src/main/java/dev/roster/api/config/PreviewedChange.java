package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * The change of one item. Secrets are masked. In a large response, the later items lack their documents.
 *
 * @param name the item
 * @param baseVersion its current version; null if it does not exist
 * @param version its new version; null if a review comes first
 * @param deleted whether it is deleted
 * @param before its current document
 * @param after its new document; {@code (new)} follows the mask of a secret that is replaced
 * @param warning in English, if it brings back values that were rejected, failed or undone
 */
public record PreviewedChange(String name, @Nullable Long baseVersion, @Nullable Long version, boolean deleted,
        @Nullable String before, @Nullable String after, @Nullable String warning) {}
