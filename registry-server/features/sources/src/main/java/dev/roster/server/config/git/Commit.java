package dev.roster.server.config.git;

import dev.roster.server.config.Publication;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;

/**
 * A Git commit. Its texts are untrusted, so they are truncated and stripped of control characters.
 *
 * @param id 40 hexadecimal digits
 * @param author the author name from the commit, unverified
 * @param subject the first line of its message
 */
public record Commit(String id, String author, String subject) {
    private static final int MAX_AUTHOR_CHARACTERS = 64;
    private static final int MAX_SUBJECT_CHARACTERS = 200;

    public Commit {
        author = line(author, MAX_AUTHOR_CHARACTERS);
        subject = line(subject, MAX_SUBJECT_CHARACTERS);
    }

    /** Returns the comment of the versions that this commit makes. */
    String comment() {
        return comment(subject);
    }

    /** Returns a comment that names this commit, with the text truncated to fit. */
    String comment(String text) {
        String name = " (commit " + id + ")";
        int room = Publication.MAX_COMMENT_CHARACTERS - name.length();
        return ((text.length() > room ? line(text.substring(0, room), room) : text) + name).strip();
    }

    /** Truncates untrusted text to one line that is safe to store and log. */
    static String line(String text, int maxCharacters) {
        StringBuilder line = new StringBuilder();
        text.codePoints().limit(maxCharacters)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? ' ' : c)
                .forEach(line::appendCodePoint);
        return line.toString();
    }

    ValueWriter write(ValueWriter writer) {
        return writer.text(id).text(author).text(subject);
    }

    static Commit read(ValueReader reader) {
        return new Commit(reader.text("id"), reader.text("author"), reader.text("subject"));
    }
}
