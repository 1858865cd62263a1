package dev.roster.console.changes;

import dev.roster.api.config.EditedText;
import dev.roster.api.config.ReplacementPreview;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The items of a namespace in which a value would be replaced: as many as one change set holds.
 *
 * @param similar how many more have it in another case, within a longer word, or outside values
 * @param rejected the items in which it cannot be replaced
 * @param next the item to go on behind, null if all were looked at
 * @param complete false if the search was given up before its end
 */
record Occurrences(List<Item> items, int similar, List<String> rejected, @Nullable String next, boolean complete) {
    /** An item that has the value, with its text after the replacement. */
    record Item(String name, long version, boolean editable, EditedText edited) {
        /** Names it in the form. */
        public String key() {
            return name + "@" + version;
        }
    }

    static Occurrences of(ReplacementPreview preview, Predicate<String> editable) {
        return new Occurrences(preview.items().stream()
                .map(one -> new Item(one.name(), one.version(), editable.test(one.name()), one.edited())).toList(),
                preview.similar(), preview.rejected(), preview.next(), preview.complete());
    }

    public long places() {
        return items.stream().mapToLong(item -> item.edited.replaced()).sum();
    }

    public boolean editable() {
        return items.stream().anyMatch(Item::editable);
    }
}
