package dev.roster.api.overview;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a version has changed in its item.
 *
 * @param previousVersion the version that it replaced; null if there was none
 * @param count how many properties differ; 0 also if the documents are too large, or have no properties
 * @param values the first of them
 * @param flagsBefore the previous document of a flag set; null for other items, and in a large response
 * @param flagsAfter its new document, likewise
 */
public record VersionEffect(@Nullable Long previousVersion, int count, List<ChangedValue> values,
        @Nullable String flagsBefore,
        @Nullable String flagsAfter) {

    public VersionEffect {
        values = List.copyOf(values);
    }
}
