package dev.roster.server.platform;

import java.util.List;

/** Finds mistakes in YAML that are hard to see, and that parsers report in another line or by another name. */
public final class TypingHints {
    private TypingHints() {}

    /** Returns a sentence to append to the error of a rejected text, or an empty string. */
    public static String of(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.startsWith("//") || line.startsWith("/*")) {
                return " (line " + (i + 1) + " looks like a comment: begin it with #)";
            }
            if (!line.startsWith("#") && line.chars().anyMatch(c -> c != ' ' && Character.isSpaceChar(c))) {
                return " (line " + (i + 1) + " has a no-break or other special space: use a plain one)";
            }
        }
        return "";
    }
}
