package dev.roster.server.config.format;

/**
 * An error in a document, with its position.
 *
 * @param line line of the place, from 1
 * @param column column within the line, from 1, counted in code points
 * @param problem a human-readable description
 * @param expected what would be accepted there
 */
public record DocumentError(int line, int column, String problem, String expected) {

    /** Returns its approximate memory. */
    public long bytes() {
        return 32 + ParseCache.bytes(problem) + ParseCache.bytes(expected);
    }

    /** Returns an error at a character offset of a text. Lines end with LF, CR LF or CR. */
    public static DocumentError at(String text, int offset, String problem, String expected) {
        int end = Math.min(offset, text.length());
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            boolean crBeforeLf = c == '\r' && i + 1 < text.length() && text.charAt(i + 1) == '\n';
            if (c == '\n' || (c == '\r' && !crBeforeLf)) {
                line++;
                lineStart = i + 1;
            }
        }
        return new DocumentError(line, text.codePointCount(lineStart, end) + 1, problem, expected);
    }
}
