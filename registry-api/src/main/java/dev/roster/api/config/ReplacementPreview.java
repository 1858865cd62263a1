package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link ReplacementRequest}: as many items as one change set holds.
 *
 * @param items by name
 * @param similar how many more have the value in another case, within a longer word, or outside values
 * @param rejected the items in which it cannot be replaced
 * @param next the item to go on behind; null if all were looked at
 * @param complete false if the search was given up before its end
 * @param rejections the running clients that will reject a new text
 */
public record ReplacementPreview(List<ReplacedItem> items, int similar, List<String> rejected, @Nullable String next,
        boolean complete, List<ClientRejection> rejections) {

    public ReplacementPreview {
        items = List.copyOf(items);
        rejected = List.copyOf(rejected);
        rejections = List.copyOf(rejections);
    }
}
