package dev.roster.server.config.transfer;

/** Writes properties, escaped so that Java's readers get the same keys and values. Not thread-safe. */
public final class PropertiesText {
    private final StringBuilder text = new StringBuilder();

    /** Writes a property. */
    public void add(String key, String value) {
        escape(key, true);
        text.append('=');
        escape(value, false);
        text.append('\n');
    }

    /** Writes comment lines, making sure that none is read as a document separator ({@code #---}). */
    public void addComment(String comment) {
        comment.lines().forEach(line -> {
            String said = line.strip();
            boolean marked = said.startsWith("#") || said.startsWith("!");
            String bare = marked ? said.substring(1) : " " + said;
            text.append('#').append(bare.startsWith("---") ? " " : "").append(bare).append('\n');
        });
    }

    /** Writes an empty line. */
    void addLine() {
        text.append('\n');
    }

    private void escape(String part, boolean isKey) {
        for (int i = 0; i < part.length(); i++) {
            char c = part.charAt(i);
            switch (c) {
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case '\f' -> text.append("\\f");
                case '\\' -> text.append("\\\\");
                case ' ', '=', ':', '#', '!' -> text.append(isKey || (c == ' ' && i == 0) ? "\\" : "").append(c);
                default -> text.append(c);
            }
        }
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
