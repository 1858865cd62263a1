package dev.roster.spring.config.load;

import dev.roster.spring.config.ItemName;
import org.jspecify.annotations.Nullable;

/** A property in which two versions of an item differ, with its values; null where it is not set. They may be secrets. */
public record PropertyChange(ItemName item, String name, @Nullable String before, @Nullable String after) {

    @Override
    public String toString() {
        return name;
    }
}
