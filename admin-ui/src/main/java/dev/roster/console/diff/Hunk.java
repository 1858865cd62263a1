package dev.roster.console.diff;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes that lie close together, with the lines around them.
 *
 * @param skippedBefore how many equal lines are left out between this hunk and the one before (or the start)
 * @param rows from top to bottom
 */
public record Hunk(int skippedBefore, List<Row> rows) {

    /**
     * A row of the table. A side is null if the row has no line of that document.
     *
     * @param kind its class: {@code same}, {@code removed}, {@code added}, or {@code changed} for a pair side by side
     */
    record Row(String kind, @Nullable Side before, @Nullable Side after) {}

    /**
     * A line of one document, with its line feed if it has one.
     *
     * @param partner the line that replaces it or that it replaces; empty if there is none
     */
    record Side(int number, String line, String partner) {}

    /**
     * The rows of a table, with all text escaped. A template takes seconds for the thousands of rows that a page may have.
     *
     * @param split whether each side has a column of its own
     * @param unended what is said behind a last line that has no line feed
     */
    public String html(boolean split, String unended) {
        StringBuilder html = new StringBuilder();
        for (Row row : rows) {
            boolean same = row.kind().equals("same");
            String before = line(row.before(), same ? "span" : "del", unended);
            String after = line(row.after(), same ? "span" : "ins", unended);
            String cells = split
                    ? number(row.before()) + cell("code before", before) + number(row.after())
                            + cell("code after", after)
                    : number(row.before()) + number(row.after()) + cell("code", row.after() == null ? before : after);
            html.append("<tr class=\"").append(row.kind()).append("\">").append(cells).append("</tr>");
        }
        return html.toString();
    }

    private static String number(@Nullable Side side) {
        return cell("no", side == null ? "" : Integer.toString(side.number()));
    }

    private static String cell(String classes, String html) {
        return "<td class=\"" + classes + "\">" + html + "</td>";
    }

    private static String line(@Nullable Side side, String element, String unended) {
        if (side == null) {
            return "";
        }
        String end = side.line().endsWith("\n")
                ? ""
                : "<small class=\"no-newline\">" + LineText.escaped(unended) + "</small>";
        return "<" + element + ">" + LineText.html(side.line().replace("\n", ""), side.partner().replace("\n", ""))
                + end
                + "</" + element + ">";
    }
}
