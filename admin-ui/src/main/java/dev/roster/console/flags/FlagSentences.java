package dev.roster.console.flags;

import dev.roster.client.flags.Flag;
import dev.roster.client.flags.FlagJson;
import dev.roster.client.flags.FlagSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Describes flags in the language of the request: "On for plan beta and 10 % of others". Thread-safe. */
@Component("consoleFlags")
public final class FlagSentences {
    private final MessageSource messages;

    FlagSentences(MessageSource messages) {
        this.messages = messages;
    }

    /**
     * What differs between two texts of a set.
     *
     * @param segments each with its name in place of a key
     * @param complete false if a reviewer has to read the text as well
     */
    public record Summary(List<FlagChange> flags, List<FlagChange> segments, boolean complete) {
        private static final Summary NONE = new Summary(List.of(), List.of(), false);

        public boolean isEmpty() {
            return flags.isEmpty() && segments.isEmpty();
        }
    }

    /**
     * Returns the flags that differ, also through a segment; none if either text cannot be read.
     *
     * @param before null or empty if the set did not exist
     * @param after null or empty if it was deleted
     */
    public List<FlagChange> changes(@Nullable String before, @Nullable String after) {
        return compare(Definitions.of(before), Definitions.of(after)).flags;
    }

    /** Compares two texts of any item. The result is empty unless the item is a flag set. */
    public Summary summary(String item, @Nullable String before, @Nullable String after) {
        return item.startsWith(FlagSet.ITEM_PREFIX)
                ? compare(Definitions.of(before), Definitions.of(after))
                : Summary.NONE;
    }

    /** Describes what a flag serves to whom. */
    public String of(Flag flag) {
        return new SentenceWriter(messages).flag(flag);
    }

    String ofSegment(@Nullable Object condition) {
        return new SentenceWriter(messages).condition(condition, false);
    }

    private Summary compare(Definitions before, Definitions after) {
        if (!before.set().readable() || !after.set().readable()) {
            return Summary.NONE;
        }
        SentenceWriter writer = new SentenceWriter(messages);
        Map<String, FlagChange> segments = new LinkedHashMap<>();
        for (String name : differing(before.segments(), after.segments())) {
            segments.put(name, change(name, before.segments().get(name), after.segments().get(name),
                    logic -> writer.condition(logic, false), writer));
        }
        List<FlagChange> flags = new ArrayList<>();
        boolean complete = Objects.equals(before.fields().get("metadata"), after.fields().get("metadata"));
        for (String key : keys(before.flags(), after.flags())) {
            Flag old = before.flags().get(key);
            Flag now = after.flags().get(key);
            if (old == null || now == null) {
                flags.add(change(key, old, now, writer::flag, writer));
            } else if (!old.definition().equals(now.definition())
                    || Definitions.segmentsOf(now).anyMatch(segments::containsKey)) {
                List<String> notes = differing(notes(old), notes(now));
                flags.add(change(key, detailed(old, notes, segments, FlagChange::before, writer),
                        detailed(now, notes, segments, FlagChange::after, writer), text -> text, writer));
                complete &= old.variants().equals(now.variants());
            }
        }
        return new Summary(flags, List.copyOf(segments.values()), complete && writer.isComplete());
    }

    private static <T> FlagChange change(String name, @Nullable T before, @Nullable T after,
            Function<T, String> sentence, SentenceWriter writer) {
        String old = before == null ? null : sentence.apply(before);
        String now = after == null ? null : sentence.apply(after);
        return new FlagChange(name, old, now != null && now.equals(old) ? writer.vague("details", now) : now);
    }

    /** Adds the segments and the metadata that changed. */
    private static String detailed(Flag flag, List<String> changedNotes, Map<String, FlagChange> segments,
            Function<FlagChange, @Nullable String> side, SentenceWriter writer) {
        List<String> parts = new ArrayList<>(List.of(writer.flag(flag)));
        for (String name : Definitions.segmentsOf(flag).distinct().toList()) {
            Optional.ofNullable(segments.get(name)).map(side)
                    .ifPresent(text -> parts.add(writer.words("note", name, text)));
        }
        Map<String, @Nullable Object> notes = notes(flag);
        changedNotes.stream().filter(notes::containsKey)
                .forEach(name -> parts.add(writer.words("note", name, writer.literal(notes.get(name)))));
        return writer.join("beside", parts);
    }

    /** Returns a flag's own metadata, with its description wherever that is written. */
    static Map<String, @Nullable Object> notes(Flag flag) {
        Map<String, @Nullable Object> notes = new LinkedHashMap<>(FlagJson.fields(flag.definition().get("metadata")));
        Optional.ofNullable(flag.definition().get("description")).ifPresent(text -> notes.put("description", text));
        return notes;
    }

    private static List<String> differing(Map<String, @Nullable Object> one, Map<String, @Nullable Object> other) {
        return keys(one, other).stream().filter(key -> !Objects.equals(one.get(key), other.get(key))).toList();
    }

    private static List<String> keys(Map<String, ?> one, Map<String, ?> other) {
        return Stream.concat(other.keySet().stream(), one.keySet().stream()).distinct().toList();
    }
}
