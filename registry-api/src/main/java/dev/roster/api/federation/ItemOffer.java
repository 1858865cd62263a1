package dev.roster.api.federation;

import org.jspecify.annotations.Nullable;

/**
 * A version of an item, for another data center.
 *
 * @param version its number where it was published
 * @param format how it is written, such as {@code yaml}
 * @param content the document, with a mask in place of each secret
 * @param comment why it was published, null if not specified
 * @param publishedBy name of the user who published it
 */
public record ItemOffer(long version, String format, String content, @Nullable String comment, String publishedBy) {}
