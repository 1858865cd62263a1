package dev.roster.console.diff;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Two edits of one document, brought together by lines. Edits of neighbouring lines do not conflict, unlike in Git: in
 * configuration each line is usually a property of its own.
 *
 * @param text has both edits; where they conflict, one after the other between {@link #MARKS}
 * @param conflicts at how many places they do
 */
public record Merge(String text, int conflicts) {
    /** The lines before, between and after the two sides of a conflict. */
    public static final List<String> MARKS = List.of("<<<<<<< yours", "======= theirs", ">>>>>>> end");

    /** Merges two documents that were both made of {@code base}. Lines end with a line feed alone. */
    public static Merge of(String base, String yours, String theirs) {
        List<Line> lines = Line.of(base);
        Edit one = new Edit(lines, yours);
        Edit other = new Edit(lines, theirs);
        StringBuilder text = new StringBuilder();
        int conflicts = 0;
        int end = 0;
        while (!one.changes.isEmpty() || !other.changes.isEmpty()) {
            int start = Math.min(one.next(), other.next());
            append(text, join(lines, end, start));
            int oneFrom = start + one.shift;
            int otherFrom = start + other.shift;
            end = start;
            while (one.touches(start, end) || other.touches(start, end)) {
                end = Math.max(end, (one.touches(start, end) ? one : other).take());
            }
            String before = join(lines, start, end);
            String first = join(one.lines, oneFrom, end + one.shift);
            String second = join(other.lines, otherFrom, end + other.shift);
            if (first.equals(before)) {
                append(text, second);
            } else if (second.equals(before) || second.equals(first)) {
                append(text, first);
            } else {
                conflicts++;
                List.of(MARKS.get(0), first, MARKS.get(1), second, MARKS.get(2) + "\n")
                        .forEach(part -> append(text, part));
            }
        }
        append(text, join(lines, end, lines.size()));
        return new Merge(text.toString(), conflicts);
    }

    /** Returns the number of the first line that marks a conflict, from 1; 0 if there is none. */
    public static int firstMark(String text) {
        if (MARKS.stream().noneMatch(text::contains)) {
            return 0;
        }
        return text.lines().map(MARKS::contains).toList().indexOf(true) + 1;
    }

    /** What was the last line of one document may get lines behind it from the other one. */
    private static void append(StringBuilder text, String lines) {
        if (!lines.isEmpty() && !text.isEmpty() && text.charAt(text.length() - 1) != '\n') {
            text.append('\n');
        }
        text.append(lines);
    }

    private static String join(List<Line> lines, int from, int to) {
        StringBuilder text = new StringBuilder();
        lines.subList(from, to).forEach(line -> text.append(line.text()).append(line.terminated() ? "\n" : ""));
        return text.toString();
    }

    /** One of the two documents, with those of its changes that are not merged yet. */
    private static final class Edit {
        private final List<Line> lines;
        private final Deque<Change> changes;
        /** By how many lines the changes so far have moved what follows them. */
        private int shift;

        Edit(List<Line> base, String text) {
            lines = Line.of(text);
            changes = new ArrayDeque<>(ChangeFinder.changes(base, lines));
        }

        int next() {
            return changes.isEmpty() ? Integer.MAX_VALUE : changes.getFirst().beforeFrom();
        }

        boolean touches(int start, int end) {
            return next() == start || next() < end;
        }

        /** Takes the next change, and returns where it ends in the base. */
        int take() {
            Change change = changes.removeFirst();
            shift = change.afterTo() - change.beforeTo();
            return change.beforeTo();
        }
    }
}
