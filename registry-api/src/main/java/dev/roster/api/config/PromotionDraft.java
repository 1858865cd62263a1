package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a promotion changes in one item of the target.
 *
 * @param item its name
 * @param baseVersion its current version, null if it is created
 * @param before its current document, null likewise
 * @param after its new document, null if it is deleted; {@code (new)} follows the mask of a secret that is replaced
 * @param properties the properties that change, and those that a whole item keeps; at most 1,000
 * @param complete whether all of them are listed
 */
public record PromotionDraft(String item, @Nullable Long baseVersion, @Nullable String before, @Nullable String after,
        List<PromotedProperty> properties, boolean complete) {

    public PromotionDraft {
        properties = List.copyOf(properties);
    }
}
