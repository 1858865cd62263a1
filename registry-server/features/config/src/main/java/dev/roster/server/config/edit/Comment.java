package dev.roster.server.config.edit;

import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.format.SourceNode.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * The comment of a property: the comment lines directly above it and, in YAML, the comment at the end of its line.
 *
 * @param start an offset in the property's first line
 * @param above the start of each comment line above it
 * @param trailing the offset of the {@code #} at the end of its line, or -1
 */
record Comment(SourceText source, int start, List<Integer> above, int trailing) {

    /** Lines further up are not counted as part of the comment. */
    private static final int MAX_LINES = 200;

    /** @param marks the characters that begin a comment */
    static Comment of(SourceText source, Entry entry, String marks, int trailing) {
        List<Integer> above = new ArrayList<>();
        for (int at = source.previousLine(entry.start()); at >= entry.previousEnd(); at = source.previousLine(at)) {
            String line = source.after(at).strip();
            if (above.size() == MAX_LINES || line.isEmpty() || marks.indexOf(line.charAt(0)) < 0
                    || line.substring(1).equals("---")) {
                break;
            }
            above.add(at);
        }
        return new Comment(source, entry.start(), above.reversed(), trailing);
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

    /** Replaces the comment. Lines that stay are kept as they are written. */
    Edit replace(String comment) {
        List<String> lines = new ArrayList<>(comment.strip().lines().map(String::strip).toList());
        List<Splice> splices = new ArrayList<>();
        if (trailing >= 0 && lines.isEmpty()) {
            int end = source.lineStart(trailing) + source.before(trailing).stripTrailing().length();
            splices.add(new Splice(end, source.lineEnd(trailing), ""));
        } else if (trailing >= 0) {
            String last = lines.removeLast();
            if (!last.equals(textAt(trailing))) {
                splices.add(new Splice(trailing, source.lineEnd(trailing), "# " + last));
            }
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
        int end = source.lineStart(start);
        splices.add(new Splice(above.isEmpty() ? end : above.getFirst(), end, block.toString()));
        return source.with(splices);
    }

    /** Returns an offset in the first line of the comment, or of the property if no comment is above it. */
    int top() {
        return above.isEmpty() ? start : above.getFirst();
    }
}
