package dev.roster.server.config.transfer;

import dev.roster.server.config.format.DocumentFormat;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes YAML from properties by line style rather than by parsing, because invalid YAML nearly always parses as
 * properties.
 */
final class UnnamedFormat {
    private int margin = -1;
    private boolean colons;
    private boolean equals;
    private boolean others;

    private UnnamedFormat() {}

    /** Returns the format of a text, null if its lines use both styles or neither. */
    static @Nullable DocumentFormat of(String text) {
        UnnamedFormat format = read(text);
        if (format.colons == format.equals) {
            return !format.colons && DocumentFormat.YAML.check(text).isEmpty() ? DocumentFormat.YAML : null;
        }
        return format.colons ? DocumentFormat.YAML : DocumentFormat.PROPERTIES;
    }

    /** Returns whether every top-level line starts with a key. */
    static boolean hasOnlyKeys(String text) {
        UnnamedFormat format = read(text);
        return (format.colons || format.equals) && !format.others;
    }

    private static UnnamedFormat read(String text) {
        UnnamedFormat format = new UnnamedFormat();
        boolean continued = false;
        for (String line : text.lines().toList()) {
            if (!continued) {
                format.see(line);
            }
            continued = isContinued(line);
        }
        return format;
    }

    /** Classifies a top-level line; lines that are indented further belong to the previous key. */
    private void see(String line) {
        String content = line.strip();
        int indentation = line.indexOf(content);
        if (content.isEmpty() || content.startsWith("#") || content.startsWith("!")
                || (margin >= 0 && indentation > margin)) {
            return;
        }
        margin = indentation;
        char separator = separator(content);
        colons |= separator == ':';
        equals |= separator == '=';
        others |= separator == ' ';
    }

    /** Returns the separator between key and value, a space if there is none. */
    private static char separator(String line) {
        int from = 0;
        char quote = line.charAt(0);
        if (quote == '"' || quote == '\'') {
            from = Math.max(0, line.indexOf(quote, 1));
        }
        for (int i = from; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '='
                    || (c == ':' && (i + 1 == line.length() || Character.isWhitespace(line.charAt(i + 1))))) {
                return c;
            }
        }
        return ' ';
    }

    private static boolean isContinued(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }
}
