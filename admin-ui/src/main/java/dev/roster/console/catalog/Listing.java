package dev.roster.console.catalog;

import dev.roster.api.config.ConfigItem;
import dev.roster.internal.CipherMask;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a document that one page shows.
 *
 * @param first number of the first of them, from 1
 * @param total how many lines the document has
 * @param complete false if the end of a long line is left out
 */
record Listing(List<Line> lines, int first, int total, boolean complete) {
    /** Each line is a row of a table; browsers lay out this many at once. */
    static final int MAX_LINES = 2000;

    private static final int MAX_LINE_CHARS = 10_000;
    private static final Pattern MASK = Pattern.compile(CipherMask.MASK, Pattern.LITERAL);

    /** Larger documents get neither notes nor a comparison by property: parsing them would take most of a second. */
    private static final int MAX_PARSED_CHARS = 64 * 1024;

    /**
     * One line.
     *
     * @param style class of its row, null for a plain one
     */
    record Line(int number, String text, List<LineNotes.Note> notes, @Nullable String style) {
        public boolean overridden() {
            return LineNotes.OVERRIDDEN_STYLE.equals(style);
        }

        /** What is not struck out: of an overridden line only the indentation. Every second part is a masked secret. */
        public String[] plain() {
            return MASK.splitWithDelimiters(text.substring(0, text.length() - struck().length()), 0);
        }

        public String struck() {
            return overridden() ? text.stripLeading() : "";
        }
    }

    /** The part of a document that has a line; the nearest part if there is no such line. */
    static Listing around(int line, String content, LineNotes notes) {
        int total = (int) content.lines().count();
        int skipped = (Math.clamp(line, 1, Math.max(1, total)) - 1) / MAX_LINES * MAX_LINES;
        List<String> texts = content.lines().skip(skipped).limit(MAX_LINES).toList();
        List<Line> lines = new ArrayList<>();
        for (String text : texts) {
            int number = skipped + lines.size() + 1;
            lines.add(new Line(number, cut(text, MAX_LINE_CHARS), notes.beside(number), notes.style(number)));
        }
        return new Listing(lines, skipped + 1, total, texts.stream().allMatch(text -> text.length() <= MAX_LINE_CHARS));
    }

    static boolean isLarge(ConfigItem item) {
        return item.content().length() > MAX_PARSED_CHARS;
    }

    /** A text, or its beginning and an ellipsis. */
    static String cut(String text, int most) {
        if (text.length() <= most) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(most)) ? most - 1 : most) + "…";
    }

    public int last() {
        return first + lines.size() - 1;
    }
}
