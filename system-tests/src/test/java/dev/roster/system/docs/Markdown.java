package dev.roster.system.docs;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the tables of the generated pages. */
final class Markdown {
    /** Captures the text of one Javadoc comment. */
    static final String JAVADOC = "/\\*\\*((?:[^*]++|\\*(?!/))*+)\\*/\\s*";

    private Markdown() {}

    static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String table(List<String> rows, String... columns) {
        return row(columns) + "|" + " --- |".repeat(columns.length) + "\n" + String.join("", rows);
    }

    /** Returns a table below each heading; headings include their hash signs. */
    static String sections(Map<String, List<String>> rowsByHeading, String... columns) {
        return rowsByHeading.entrySet().stream()
                .map(section -> section.getKey() + "\n\n" + table(section.getValue(), columns))
                .collect(Collectors.joining("\n"));
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    /** Returns a comment's first paragraph as one line, with paths of the manual as links. */
    static String ofJavadoc(String comment) {
        return comment.split("<p>", 2)[0].replaceAll("(?: *\\n *\\*? *)+", " ").strip()
                .replaceAll("\\{@(?:code |link #?)((?:[^{}]|\\{[^}]*})*)}", "`$1`")
                .replaceAll("`?docs/([\\w/-]+/([\\w-]+)\\.md(?:#[\\w-]+)?)`?", "[$2](../$1)");
    }
}
