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
 * @param obstacle why the caller cannot promote it, null if no obstacle is known
 * @param marks the marks that make it environment-specific
 */
public record PromotableProperty(String name, @Nullable PropertyOrigin from, @Nullable PropertyOrigin to,
        List<String> items, @Nullable PromotionObstacle obstacle, List<PropertyMark> marks) {

    public PromotableProperty {
        items = List.copyOf(items);
        marks = List.copyOf(marks);
    }
}
