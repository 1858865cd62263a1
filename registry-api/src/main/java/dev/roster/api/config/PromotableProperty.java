package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A property that differs between two environments. A list counts as one property, with one line for each element.
 *
 * @param name its name
 * @param from its value in the source; null if it is not set, so that promoting removes it
 * @param to its value in the target, null if it is not set
 * @param items the target's items that promoting it changes
 * @param obstacle why it is not promoted together with all others, null if no obstacle is known
 * @param marks the marks that make it environment-specific
 * @param selectable whether the caller can promote it by naming it, which may also hold for the obstacle
 *     {@code secret}; null from servers that do not report it
 * @param targetName how the target spells it, if otherwise; promoting it gives it the source's spelling
 */
public record PromotableProperty(String name, @Nullable PropertyOrigin from, @Nullable PropertyOrigin to,
        List<String> items, @Nullable PromotionObstacle obstacle, List<PropertyMark> marks,
        @Nullable Boolean selectable, @Nullable String targetName) {

    public PromotableProperty {
        items = List.copyOf(items);
        marks = List.copyOf(marks);
    }
}
