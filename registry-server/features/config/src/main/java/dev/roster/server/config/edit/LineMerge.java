package dev.roster.server.config.edit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.diff.SequenceComparator;
import org.jspecify.annotations.Nullable;

/**
 * A three-way merge of lines. Unlike in Git, changes of neighboring lines do not collide, since each line of a configuration is
 * usually a property of its own. Line ends and the final newline are merged on their own.
 *
 * @param collisions at how many places both sides have changed the same lines differently
 */
public record LineMerge(String text, int collisions) {

    private static final int MAX_COMPARISONS = 5_000_000;

    /**
     * Applies to a target what a source has changed in their base.
     *
     * @param collide is given the source's and the target's lines of a collision, and returns those of the result
     */
    public static LineMerge of(String base, String source, String target, BinaryOperator<String> collide) {
        return of(base, source, target, collide, false);
    }

    /** @param joins whether lines that one side inserts go before those that the other inserts or changes there; the target's first */
    static LineMerge of(String base, String source, String target, BinaryOperator<String> collide, boolean joins) {
        String newline = newline(base).equals(newline(source)) ? newline(target) : newline(source);
        RawText old = lines(base, newline);
        Side one = new Side(old, lines(source, newline));
        Side other = new Side(old, lines(target, newline));
        StringBuilder text = new StringBuilder();
        int collisions = 0;
        int end = 0;
        while (!one.changes.isEmpty() || !other.changes.isEmpty()) {
            int start = Math.min(one.next(), other.next());
            text.append(old.getString(end, start, false));
            int oneFrom = start + one.shift;
            int otherFrom = start + other.shift;
            end = start;
            while (one.touches(start, end) || other.touches(start, end)) {
                end = Math.max(end, (one.touches(start, end) ? one : other).take());
            }
            String before = old.getString(start, end, false);
            String first = one.lines.getString(oneFrom, end + one.shift, false);
            String second = other.lines.getString(otherFrom, end + other.shift, false);
            String joined = joins && !first.equals(before) && !second.equals(before)
                    ? joined(before, first, second)
                    : null;
            if (joined != null) {
                text.append(joined);
                continue;
            }
            boolean collides = !first.equals(before) && !second.equals(before) && !first.equals(second);
            collisions += collides ? 1 : 0;
            text.append(collides ? collide.apply(first, second) : first.equals(before) ? second : first);
        }
        String merged = text.append(old.getString(end, old.size(), false)).toString();
        return new LineMerge(
                (isOpen(base) == isOpen(source) ? isOpen(target) : isOpen(source)) && merged.endsWith(newline)
                        ? merged.substring(0, merged.length() - newline.length())
                        : merged,
                collisions);
    }

    /** Returns null unless the target has the source's lines already, or one side only inserts before the base's. */
    private static @Nullable String joined(String base, String source, String target) {
        Set<String> removed = new HashSet<>(base.lines().toList());
        source.lines().forEach(removed::remove);
        if (!source.isEmpty() && ("\n" + target).contains("\n" + source)
                && target.lines().noneMatch(removed::contains)) {
            return target;
        }
        for (List<String> sides : List.of(List.of(target, source), List.of(source, target))) {
            if (("\n" + sides.getFirst()).endsWith("\n" + base)) {
                String inserted = sides.getFirst().substring(0, sides.getFirst().length() - base.length());
                return (("\n" + sides.getLast()).contains("\n" + inserted) ? "" : inserted) + sides.getLast();
            }
        }
        return null;
    }

    /** Returns the indexes of those lines of a second list that are no part of what it has in common with the first. */
    static IntStream unmatched(List<String> one, List<String> other) {
        return changes(lines(one), lines(other)).stream()
                .flatMapToInt(change -> IntStream.range(change.getBeginB(), change.getEndB()));
    }

    /** Writes any strings as one line each. */
    static String join(List<String> strings) {
        return strings.stream().map(one -> one.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r") + "\n")
                .collect(Collectors.joining());
    }

    private static RawText lines(List<String> strings) {
        return lines(join(strings), "\n");
    }

    private static RawText lines(String text, String newline) {
        String converted = newline(text).equals(newline) ? text : text.replaceAll("\r?\n", newline);
        return new RawText((isOpen(text) ? converted + newline : converted).getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isOpen(String text) {
        return !text.isEmpty() && !text.endsWith("\n");
    }

    private static String newline(String text) {
        return text.startsWith("\r", text.indexOf('\n') - 1) ? "\r\n" : "\n";
    }

    /** Diffs can take quadratic time. Past a limit, or among many equal lines, the rest counts as one change. */
    private static EditList changes(RawText before, RawText after) {
        HistogramDiff diff = new HistogramDiff();
        diff.setFallbackAlgorithm(null);
        return diff.diff(new SequenceComparator<RawText>() {
            private long left = MAX_COMPARISONS;

            @Override
            public boolean equals(RawText one, int line, RawText other, int otherLine) {
                return left-- > 0 && RawTextComparator.DEFAULT.equals(one, line, other, otherLine);
            }

            @Override
            public int hash(RawText text, int line) {
                return RawTextComparator.DEFAULT.hash(text, line);
            }
        }, before, after);
    }

    /** One of the two texts, with those of its changes that are not merged yet. */
    private static final class Side {

        private final RawText lines;
        private final Deque<Edit> changes = new ArrayDeque<>();

        /** By how many lines the changes so far have moved what follows them. */
        private int shift;

        Side(RawText base, RawText lines) {
            this.lines = lines;
            for (Edit change : changes(base, lines)) {
                // Lines that are replaced one for one are changes of their own.
                IntStream.range(0, change.getLengthA() == change.getLengthB() ? change.getLengthA() : 0)
                        .forEach(i -> changes.add(new Edit(change.getBeginA() + i, change.getBeginA() + i + 1,
                                change.getBeginB() + i, change.getBeginB() + i + 1)));
                if (change.getLengthA() != change.getLengthB()) {
                    changes.add(change);
                }
            }
        }

        int next() {
            return changes.isEmpty() ? Integer.MAX_VALUE : changes.getFirst().getBeginA();
        }

        boolean touches(int start, int end) {
            return next() == start || next() < end;
        }

        /** Takes the next change, and returns where it ends in the base. */
        int take() {
            Edit change = changes.removeFirst();
            shift = change.getEndB() - change.getEndA();
            return change.getEndA();
        }
    }
}
