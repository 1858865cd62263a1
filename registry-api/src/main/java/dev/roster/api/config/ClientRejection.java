package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Running clients that will reject a document, and keep their previous version.
 *
 * @param item the item
 * @param application null for clients that name none
 * @param clients how many
 * @param reason why, as a sentence
 * @param missing the required property that the change removes; null for other reasons
 * @param secrets true if the reason is that their token may not read secrets; else null
 */
public record ClientRejection(String item, @Nullable String application, int clients, String reason,
        @Nullable String missing, @Nullable Boolean secrets) {}
