package dev.roster.server.config.edit;

import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.format.SourceNode.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The comment of a property: the comment lines directly above it and, in YAML, the comment at the end of its line.
 *
 * @param start an offset in the property's first line
 * @param above the start of each comment line above it
 * @param trailing the offset of the {@code #} at the end of its line, or -1
 * @param end where such a comment could be added, or -1
 */
record Comment(SourceText source, int start, List<Integer> above, int trailing, int end) {

    /** Lines further up are not counted as part of the comment. */
    private static final int MAX_LINES = 200;

    /**
     * @param marks the characters that begin a comment
     * @param end the offset after the value if a comment may follow there, or -1
     */
    static Comment of(SourceText source, Entry entry, String marks, int end) {
        List<Integer> above = new ArrayList<>();
        for (int at = source.previousLine(entry.start()); at >= entry.previousEnd(); at = source.previousLine(at)) {
            String line = source.after(at).strip();
            if (above.size() == MAX_LINES || line.isEmpty() || marks.indexOf(line.charAt(0)) < 0
                    || line.substring(1).equals("---")) {
                break;
            }
            above.add(at);
        }
        return new Comment(source, entry.start(), above.reversed(), source.text().startsWith("#", end) ? end : -1, end);
    }

    /** Returns the lines without their comment marks. */
    String text() {
        List<String> lines = new ArrayList<>(above.stream().map(this::textAt).toList());
        if (trailing >= 0) {
            lines.add(textAt(trailing));
        }
        return String.join("\n", lines).strip();
    }

    private String textAt(int offset) {
        return source.after(offset).strip().substring(1).strip();
    }

    /** Returns the lines above the property as they are written, without indentation. */
    List<String> linesAbove() {
        return above.stream().map(at -> source.after(at).strip()).toList();
    }

    /** Removes some of the lines above the property. */
    Edit without(Predicate<String> line) {
        return new Edit(above.stream().filter(at -> line.test(source.after(at).strip()))
                .map(at -> source.removeLines(at, at)).toList());
    }

    /**
     * Replaces the comment. Lines that stay are kept as they are written.
     *
     * @param trails whether its last line should follow the value
     */
    Edit replace(String comment, boolean trails) {
        List<String> lines = new ArrayList<>(comment.strip().lines().map(String::strip).toList());
        List<Splice> splices = new ArrayList<>();
        if (trailing >= 0 && lines.isEmpty()) {
            int from = source.lineStart(trailing) + source.before(trailing).stripTrailing().length();
            splices.add(new Splice(from, source.lineEnd(trailing), ""));
        } else if (trailing >= 0) {
            String last = lines.removeLast();
            if (!last.equals(textAt(trailing))) {
                splices.add(new Splice(trailing, source.lineEnd(trailing), "# " + last));
            }
        } else if (trails && end >= 0) {
            splices.add(new Splice(end, end, " # " + lines.removeLast()));
        }
        StringBuilder block = new StringBuilder();
        List<String> old = above.stream().map(this::textAt).toList();
        int next = 0;
        for (String line : lines) {
            int kept = old.subList(next, old.size()).indexOf(line);
            if (kept < 0) {
                block.append(source.indentation(start)).append(("# " + line).strip()).append(source.newline(start));
            } else {
                int at = above.get(next + kept);
                block.append(source.text(), at, source.nextLine(at));
                next += kept + 1;
            }
        }
        splices.add(new Splice(source.lineStart(top()), source.lineStart(start), block.toString()));
        return new Edit(splices);
    }

    /** Returns an offset in the first line of the comment, or of the property if no comment is above it. */
    int top() {
        return above.isEmpty() ? start : above.getFirst();
    }
}
