package dev.roster.console.diff;

import dev.roster.internal.CipherMask;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;

/**
 * Changes that lie close together, with the lines around them.
 *
 * @param skippedBefore how many equal lines are left out between this hunk and the one before (or the start)
 * @param rows from top to bottom
 */
public record Hunk(int skippedBefore, List<Row> rows) {
    private static final String CHIP = "<span class=\"cipher\">{cipher}***</span>";

    public Hunk {
        rows = List.copyOf(rows);
    }

    /**
     * The rows of a table, with all text escaped. A template takes seconds for the thousands of rows that a page may have.
     *
     * @param split whether each side has a column of its own
     * @param unended what is said behind a last line that has no line feed
     */
    public String html(boolean split, String unended) {
        StringBuilder html = new StringBuilder();
        for (Row row : rows) {
            boolean same = row.kind() == Row.Kind.SAME;
            String before = line(row.before(), same ? "span" : "del", unended);
            String after = line(row.after(), same ? "span" : "ins", unended);
            String cells = split
                    ? number(row.before()) + cell("code before", before) + number(row.after())
                            + cell("code after", after)
                    : number(row.before()) + number(row.after()) + cell("code", row.after() == null ? before : after);
            html.append("<tr class=\"").append(row.kind().name().toLowerCase(Locale.ROOT)).append("\">").append(cells)
                    .append("</tr>");
        }
        return html.toString();
    }

    private static String number(Row.@Nullable Side side) {
        return cell("no", side == null ? "" : Integer.toString(side.number()));
    }

    private static String cell(String classes, String html) {
        return "<td class=\"" + classes + "\">" + html + "</td>";
    }

    private static String line(Row.@Nullable Side side, String element, String unended) {
        if (side == null) {
            return "";
        }
        StringBuilder html = new StringBuilder();
        for (Span span : side.spans()) {
            html.append(span.emphasised() ? "<mark>" + escaped(span.text()) + "</mark>" : withChips(span.text()));
        }
        if (side.endsWithoutNewline()) {
            html.append("<small class=\"no-newline\">").append(escaped(unended)).append("</small>");
        }
        return "<" + element + ">" + html + "</" + element + ">";
    }

    private static String withChips(String text) {
        return LineText.SECRET.matcher(escaped(text)).replaceAll(CHIP)
                .replace(CHIP + CipherMask.NEW, CHIP + "<mark>" + CipherMask.NEW + "</mark>");
    }

    private static String escaped(String text) {
        return HtmlUtils.htmlEscape(text, "UTF-8");
    }
}
