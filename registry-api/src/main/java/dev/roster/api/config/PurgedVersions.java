package dev.roster.api.config;

import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one item in a {@link HistoryPurge}.
 *
 * @param item its name; required in a request
 * @param versions oldest first; required in a request
 * @param bytes the memory that they take; ignored in a request
 */
public record PurgedVersions(@Nullable String item, @Nullable List<Long> versions, @Nullable Long bytes) {

    /** Returns the versions in a short form, such as {@code 1-4, 6}. */
    public String ranges() {
        List<Long> all = versions == null ? List.of() : versions;
        StringJoiner text = new StringJoiner(", ");
        int first = 0;
        for (int i = 0; i < all.size(); i++) {
            if (i + 1 == all.size() || all.get(i + 1) != all.get(i) + 1) {
                text.add(first == i ? all.get(i).toString() : all.get(first) + "-" + all.get(i));
                first = i + 1;
            }
        }
        return text.toString();
    }
}
