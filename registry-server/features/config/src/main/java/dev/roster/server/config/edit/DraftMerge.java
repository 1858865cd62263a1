package dev.roster.server.config.edit;

import dev.roster.server.config.edit.SettingsText.Slot;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two edits of one text, brought together. Unlike an undo, it may drop nothing of either, not even a comment.
 *
 * @param text has both edits; where they conflict, one after the other between marker lines
 * @param conflicts at how many places they do
 */
public record DraftMerge(String text, int conflicts) {

    private static final Pattern WORD = Pattern.compile("#.*|[^\\s,.:={}\\[\\]]+");

    /** Begin the lines of settings that conflict although their lines do not. */
    private static final String YOURS = "\0y";
    private static final String THEIRS = "\0t";
    private static final Pattern TAG = Pattern.compile("(?m)^\0[yt]");
    private static final Pattern TAGGED = Pattern.compile("(?m)^(?=\0[yt])((?:\0y[^\n]*+\n?)*+)((?:\0t[^\n]*+\n?)*+)");

    public static DraftMerge of(DocumentFormat format, String base, String yours, String theirs) {
        DraftMerge lines = byLines(base, yours, theirs);
        try {
            return yours.equals(base) || theirs.equals(base) || yours.equals(theirs)
                    ? lines
                    : bySettings(lines, SettingsText.ofAny(format, base), SettingsText.ofAny(format, yours),
                            SettingsText.ofAny(format, theirs));
        } catch (PropertyEditException _) {
            // A draft may have a syntax error. It is checked before it is published.
            return lines;
        }
    }

    private static DraftMerge bySettings(DraftMerge lines, SettingsText base, SettingsText yours, SettingsText theirs) {
        DocumentMerge merge = new DocumentMerge(base, yours, theirs);
        Set<String> clashes = merge.changes().stream().filter(merge::isContested).map(Slot::identity)
                .collect(Collectors.toCollection(HashSet::new));
        List<String> reordered = new ArrayList<>();
        String text = clashes.isEmpty() ? merge.with(merge.changes(), reordered::add).orElse(null) : null;
        if (text != null) {
            SettingsText both = SettingsText.ofAny(base.format, text);
            clashes.addAll(hidden(both));
            clashes.removeAll(hidden(yours));
            clashes.removeAll(hidden(theirs));
            boolean complete = text.equals(lines.text) || (PropertyEdits.supports(base.format)
                    && keepsWords(base.content, yours.content, theirs.content, text)
                    && order(base, yours).equals(order(yours, base)));
            if (clashes.isEmpty() && reordered.isEmpty() && complete) {
                return new DraftMerge(text, 0);
            }
        }
        if (clashes.isEmpty() && lines.conflicts == 0) {
            // Both have added the same name, or one overrides the other.
            Set<String> names = theirs.differences(base).stream().map(Slot::identity).collect(Collectors.toSet());
            yours.differences(base).stream().map(Slot::identity).filter(names::contains).forEach(clashes::add);
        }
        DraftMerge marked = byLines(base.content, tag(yours, base, clashes, YOURS), tag(theirs, base, clashes, THEIRS));
        return marked.conflicts > 0 ? marked : new DraftMerge(conflict(yours.content, theirs.content), 1);
    }

    /** Returns the relaxed names of which a value never applies: it is written again, or an unconditional one follows. */
    private static Set<String> hidden(SettingsText text) {
        Set<List<Object>> seen = new HashSet<>();
        Set<String> hidden = DocumentProperties.read(text.format, text.content).properties().stream()
                .filter(one -> !seen.add(List.of(one.document(), Setting.identity(one.path()))))
                .map(one -> Setting.identity(one.path()))
                .collect(Collectors.toCollection(HashSet::new));
        text.documents.forEach(document -> document.settings().keySet().stream()
                .filter(name -> Stream.of(document.conditions(), Map.<String, String>of())
                        .map(conditions -> text.get(new Slot(conditions, name)))
                        .anyMatch(later -> later != null && later.document() > document.number()))
                .forEach(hidden::add));
        return hidden;
    }

    /** Returns the settings of a text that another has too, in its order. */
    private static List<Slot> order(SettingsText text, SettingsText other) {
        return text.slots().stream().filter(other.slots()::contains).toList();
    }

    /** Returns whether each word and comment was added or removed as often as by the two edits, whose additions may overlap. */
    private static boolean keepsWords(String base, String yours, String theirs, String result) {
        Map<String, int[]> counts = new HashMap<>();
        List<String> texts = List.of(base, yours, theirs, result);
        IntStream.range(0, texts.size()).forEach(text -> WORD.matcher(texts.get(text)).results()
                .forEach(word -> counts.computeIfAbsent(word.group(), _ -> new int[texts.size()])[text]++));
        return counts.values().stream().allMatch(count -> {
            int one = count[1] - count[0];
            int other = count[2] - count[0];
            int both = count[3] - count[0];
            return both == one + other || (one > 0 && other > 0 && both >= Math.max(one, other) && both < one + other);
        });
    }

    /** Tags the lines in which a text has changed settings with these names. */
    private static String tag(SettingsText text, SettingsText base, Set<String> names, String tag) {
        Set<Integer> tagged = text.slots().stream()
                .filter(slot -> names.contains(slot.identity()) && !text.agrees(base, slot))
                .flatMap(slot -> Objects.requireNonNull(text.get(slot)).values().stream()).map(DocumentProperty::line)
                .collect(Collectors.toSet());
        String[] lines = text.content.split("\n", -1);
        return IntStream.range(0, lines.length).mapToObj(i -> (tagged.contains(i + 1) ? tag : "") + lines[i])
                .collect(Collectors.joining("\n"));
    }

    private static DraftMerge byLines(String base, String yours, String theirs) {
        LineMerge lines = LineMerge.of(base, yours, theirs, DraftMerge::conflict);
        return new DraftMerge(
                TAGGED.matcher(lines.text())
                        .replaceAll(run -> Matcher.quoteReplacement(conflict(run.group(1), run.group(2)))),
                lines.collisions() + (int) TAGGED.matcher(lines.text()).results().count());
    }

    private static String conflict(String yours, String theirs) {
        return "<<<<<<< yours\n" + side(yours) + "======= theirs\n" + side(theirs) + ">>>>>>> end\n";
    }

    private static String side(String lines) {
        return TAG.matcher(lines).replaceAll("") + (lines.isEmpty() || lines.endsWith("\n") ? "" : "\n");
    }
}
