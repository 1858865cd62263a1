package dev.roster.server.config.edit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A text, addressed by lines. Lines end with LF, CR LF or CR. A byte order mark is not part of the first line. */
record SourceText(String text) {

    /** Replaces the characters from {@code start} up to {@code end}. */
    record Splice(int start, int end, String replacement) {}

    /** A proposed change of a text. */
    record Edit(List<Splice> splices) {

        Edit(Splice... splices) {
            this(List.of(splices));
        }

        /** Combines edits at different places: all first alternatives, then all second ones, and so on. */
        static List<Edit> together(List<List<Edit>> edits) {
            return IntStream.range(0, edits.stream().mapToInt(List::size).max().orElse(0))
                    .mapToObj(choice -> new Edit(edits.stream()
                            .flatMap(one -> one.get(Math.min(choice, one.size() - 1)).splices.stream()).toList()))
                    .toList();
        }
    }

    int lineStart(int offset) {
        int first = text.startsWith("\uFEFF") ? 1 : 0;
        int at = Math.max(first, offset);
        while (at > first && !isLineEnd(at - 1)) {
            at--;
        }
        return at;
    }

    int lineEnd(int offset) {
        int at = offset;
        while (at < text.length() && !isLineEnd(at)) {
            at++;
        }
        return at;
    }

    int nextLine(int offset) {
        int end = lineEnd(offset);
        return Math.min(text.length(), end + (text.startsWith("\r\n", end) ? 2 : 1));
    }

    /** Returns the start of the line above, or -1 in the first line. */
    int previousLine(int offset) {
        int start = lineStart(offset);
        return start == lineStart(0) ? -1 : lineStart(start - (text.startsWith("\r\n", start - 2) ? 2 : 1));
    }

    private boolean isLineEnd(int at) {
        return text.charAt(at) == '\n' || text.charAt(at) == '\r';
    }

    /** Returns the part of the line before an offset. */
    String before(int offset) {
        return text.substring(lineStart(offset), Math.max(lineStart(offset), offset));
    }

    /** Returns the part of the line from an offset on. */
    String after(int offset) {
        return text.substring(offset, lineEnd(offset));
    }

    int skipBlanks(int offset) {
        int at = offset;
        while (text.startsWith(" ", at) || text.startsWith("\t", at)) {
            at++;
        }
        return at;
    }

    /** Returns the white space at the start of a line. */
    String indentation(int offset) {
        return text.substring(lineStart(offset), skipBlanks(lineStart(offset)));
    }

    boolean startsLine(int offset) {
        return follows(offset, " \t");
    }

    /** Returns whether only the given characters precede an offset in its line. */
    boolean follows(int offset, String characters) {
        int at = offset;
        while (at > 0 && characters.indexOf(text.charAt(at - 1)) >= 0) {
            at--;
        }
        return at == 0 || isLineEnd(at - 1) || (at == 1 && text.startsWith("\uFEFF"));
    }

    /** Returns whether nothing but a YAML comment follows in the line. */
    boolean endsLine(int offset) {
        int at = skipBlanks(offset);
        return at == text.length() || isLineEnd(at) || text.charAt(at) == '#';
    }

    /** Returns the line end that is in use at an offset. */
    String newline(int offset) {
        int line = lineEnd(offset) < text.length() ? offset : previousLine(offset);
        return line < 0 ? "\n" : text.substring(lineEnd(line), nextLine(line));
    }

    boolean lacksFinalNewline() {
        return lineStart(text.length()) < text.length();
    }

    /** Inserts after the line end if there is one, since another edit may remove the line. */
    Splice insertBelow(int offset, List<String> lines) {
        String newline = newline(offset);
        String joined = String.join(newline, lines);
        return new Splice(nextLine(offset), nextLine(offset),
                lineEnd(offset) < text.length() ? joined + newline : newline + joined);
    }

    Splice insertAbove(int offset, List<String> lines) {
        String newline = newline(offset);
        return new Splice(lineStart(offset), lineStart(offset), String.join(newline, lines) + newline);
    }

    Splice append(List<String> lines) {
        return lacksFinalNewline() ? insertBelow(text.length(), lines) : insertAbove(text.length(), lines);
    }

    Splice removeLines(int from, int to) {
        return new Splice(lineStart(from), nextLine(to), "");
    }

    /** Applies splices; those at one offset in their order. Removals may overlap. */
    String apply(List<Splice> splices) {
        List<Splice> sorted = new ArrayList<>(splices);
        sorted.sort(Comparator.comparingInt(Splice::start));
        StringBuilder result = new StringBuilder(text.length());
        int at = 0;
        for (Splice splice : sorted) {
            result.append(text, at, Math.max(at, splice.start())).append(splice.replacement());
            at = Math.max(at, splice.end());
        }
        return result.append(text, at, text.length()).toString();
    }

    /** Returns the texts that an edit may give. If this one lacks the final line end, so does the first. */
    Stream<String> results(Edit edit) {
        SourceText result = new SourceText(apply(edit.splices));
        int last = result.previousLine(result.text.length());
        return lacksFinalNewline() && !result.lacksFinalNewline() && last >= 0
                ? Stream.of(result.text.substring(0, result.lineEnd(last)), result.text)
                : Stream.of(result.text);
    }
}
