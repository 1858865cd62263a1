package dev.roster.cli.config;

import dev.roster.client.flags.FlagDocument;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the flags that differ between two texts of a flag set. */
final class FlagChanges {
    private FlagChanges() {}

    /** @param before null if the set does not exist */
    static List<String> describe(@Nullable String before, String after) {
        try {
            Map<String, @Nullable Object> old = before == null ? Map.of() : FlagDocument.read(before).flags();
            Map<String, @Nullable Object> next = FlagDocument.read(after).flags();
            return Stream.concat(old.keySet().stream(), next.keySet().stream()).distinct().sorted()
                    .filter(key -> !Objects.equals(old.get(key), next.get(key)))
                    .map(key -> "This " + change(old.get(key), next.get(key)) + " flag " + key + ".").toList();
        } catch (IllegalArgumentException e) {
            return List.of("A version of this flag set is invalid, so any flag may change.");
        }
    }

    private static String change(@Nullable Object before, @Nullable Object after) {
        if (before == null) {
            return isDisabled(after) ? "adds the disabled" : "adds the enabled";
        }
        if (after == null) {
            return isDisabled(before) ? "removes the disabled" : "removes the enabled";
        }
        if (isDisabled(before) == isDisabled(after)) {
            return "changes the";
        }
        return isDisabled(before) ? "enables the disabled" : "disables the";
    }

    private static boolean isDisabled(@Nullable Object flag) {
        return flag instanceof Map<?, ?> fields && "DISABLED".equals(fields.get("state"));
    }
}
