package dev.roster.server.config.promotion;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ItemName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a caller wants to promote.
 *
 * @param revision the store revision of the comparison that the caller saw; null only for a preview
 * @param properties names of properties or lists, in any spelling
 * @param items whole items
 * @param enableFlags whether flags that are disabled in the target may be enabled
 * @param includeSecrets whether whole items replace, add and remove secrets and their logins
 */
public record Selection(@Nullable Long revision, List<String> properties, List<ItemName> items, boolean enableFlags,
        boolean includeSecrets) {
    /** Limit (Configuration): Properties in a promotion. */
    public static final int MAX_PROPERTIES = 1000;

    /** Creates a selection that enables no disabled flag, and selects no secret of a whole item. */
    public Selection(@Nullable Long revision, List<String> properties, List<ItemName> items) {
        this(revision, properties, items, false, false);
    }

    /** Rejects an empty or too large selection with {@link InvalidArgumentException}. */
    public Selection {
        properties = properties.stream().distinct().toList();
        items = items.stream().distinct().toList();
        if (properties.isEmpty() && items.isEmpty()) {
            throw new InvalidArgumentException("properties", null, "at least one property or item");
        }
        if (properties.size() > MAX_PROPERTIES) {
            throw new InvalidArgumentException("properties", properties.size() + " properties",
                    "at most " + MAX_PROPERTIES + ": promote whole items instead");
        }
        if (items.size() > ChangePlan.MAX_CHANGES) {
            throw new InvalidArgumentException("items", items.size() + " items",
                    "at most " + ChangePlan.MAX_CHANGES + " items in a change set");
        }
    }
}
