package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagDocument;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The flags and segments in the text of a set. A text that cannot be read has none.
 *
 * @param fields the top level of the document
 */
record Definitions(FlagSet set, Map<String, @Nullable Object> fields) {
    static final String SEGMENTS = "$evaluators";

    /** @param text null or empty if the set does not exist */
    static Definitions of(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return new Definitions(FlagSet.EMPTY, Map.of());
        }
        FlagSet set = FlagSet.parse(text);
        return new Definitions(set, set.readable() ? FlagDocument.read(text).fields() : Map.of());
    }

    Map<String, Flag> flags() {
        return set.flags();
    }

    Map<String, @Nullable Object> segments() {
        return FlagJson.fields(fields.get(SEGMENTS));
    }

    /** Returns the keys of the flags that refer to a segment. */
    List<String> usersOf(String segment) {
        return flags().values().stream().filter(flag -> segmentsOf(flag).anyMatch(segment::equals)).map(Flag::key)
                .toList();
    }

    static Stream<String> segmentsOf(Flag flag) {
        return references(flag.definition().get("targeting"));
    }

    private static Stream<String> references(@Nullable Object logic) {
        Operation step = Operation.of(logic);
        List<?> parts = logic instanceof List<?> list ? list : step.operands();
        return step.is("$ref")
                ? Stream.of(String.valueOf(step.first()))
                : parts.stream().flatMap(Definitions::references);
    }
}
