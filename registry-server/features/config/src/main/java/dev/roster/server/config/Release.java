package dev.roster.server.config;

import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.SpringDocuments;
import org.jspecify.annotations.Nullable;

/**
 * One version of an item with its content.
 *
 * @param item which item
 * @param entry everything but the content
 * @param content the document with its secrets encrypted, empty for a deletion; {@link ConfigSecrets} shows it to
 *     callers
 * @param references the values of its references to secret stores; null if it has none, or was not read for delivery
 */
public record Release(ItemKey item, ReleaseEntry entry, String content, @Nullable ReferenceValues references) {

    public Release(ItemKey item, ReleaseEntry entry, String content) {
        this(item, entry, content, null);
    }

    /** Returns whether clients need the right to read secrets for it. */
    public boolean hasSecrets() {
        return references != null || SecretText.hasToken(content);
    }

    /** Returns the revision of the last rotation of its references since it was published, 0 if there was none. */
    public long rotation() {
        return references == null || references.rotated() <= entry.revision() ? 0 : references.rotated();
    }

    /** Returns a suffix for tags and cache keys that changes with each rotation. */
    public String rotationSuffix() {
        return rotation() == 0 ? "" : "-" + rotation();
    }

    /** Returns the document as Spring Boot reads it. */
    public SpringDocuments documents() {
        return SpringDocuments.load(entry.format(), content);
    }

    /** Returns the document with a mask in place of each secret and reference. */
    public String masked() {
        return SecretText.mask(references == null ? content : references.mask(entry.format(), content));
    }
}
