package dev.roster.server.config.format;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The strings of a document that can be replaced in place: string values in YAML, properties, JSON and TOML; text
 * between two markers in XML and plain text.
 *
 * @param texts each span once, in content order; an aliased value has the path of its anchor
 * @param complete whether the whole document was looked at
 */
public record DocumentTexts(List<DocumentText> texts, boolean complete) {
    public DocumentTexts {
        texts = List.copyOf(texts);
    }

    /**
     * Finds the values that match a predicate, in formats that have values.
     *
     * @param wanted tested on every value
     * @throws IllegalArgumentException if the format does not allow the document
     */
    public static DocumentTexts find(DocumentFormat format, String content, Predicate<String> wanted) {
        return select(format, content, (_, _, value) -> wanted.test(value));
    }

    /** Selects values; documents are numbered from 0. */
    @FunctionalInterface
    public interface Selector {
        boolean test(int document, String path, String value);
    }

    /** Like {@link #find}, by the property as well. */
    public static DocumentTexts select(DocumentFormat format, String content, Selector wanted) {
        TextSink sink = new TextSink(format, content, wanted);
        boolean complete = DocumentProperties.read(format, content, sink);
        sink.found.sort((a, b) -> Integer.compare(a.start(), b.start()));
        return new DocumentTexts(sink.found, complete);
    }

    /**
     * Finds text between two markers, in any format. The span and the value include the markers.
     *
     * @param open the opening marker, which must not be part of the closing one
     */
    public static DocumentTexts between(String content, String open, String close) {
        LineIndex lines = new LineIndex(content);
        List<DocumentText> found = new ArrayList<>();
        int start = content.indexOf(open);
        while (start >= 0) {
            int end = content.indexOf(close, start + open.length());
            if (end < 0) {
                break;
            }
            start = skipPlaceholders(content, open, start, end);
            end += close.length();
            found.add(new DocumentText("", content.substring(start, end), start, end, lines.line(start),
                    lines.column(start)));
            start = content.indexOf(open, end);
        }
        return new DocumentTexts(found, true);
    }

    /** An opening marker after {@code $} is a placeholder if a later one precedes the closing marker. */
    private static int skipPlaceholders(String content, String open, int first, int end) {
        int start = first;
        while (content.startsWith("$", start - 1)) {
            int next = content.indexOf(open, start + open.length(), end);
            if (next < 0) {
                break;
            }
            start = next;
        }
        return start;
    }

    /** Collects the matching values. */
    private static final class TextSink extends DocumentProperties.Sink {
        private final DocumentFormat format;
        private final String content;
        private final Selector wanted;
        private final LineIndex lines;
        private final List<DocumentText> found = new ArrayList<>();
        private final Set<Integer> places = new HashSet<>();
        private final boolean plainCharacters;
        private int @Nullable [] span;
        private boolean inCodePoints;

        TextSink(DocumentFormat format, String content, Selector wanted) {
            super(content);
            this.format = format;
            this.content = content;
            this.wanted = wanted;
            this.lines = new LineIndex(content);
            this.plainCharacters = content.chars().noneMatch(c -> Character.isSurrogate((char) c));
        }

        @Override
        void at(int start, int end) {
            span = new int[]{start, end};
            inCodePoints = false;
        }

        @Override
        void atCodePoints(int start, int end) {
            span = new int[]{start, end};
            inCodePoints = !plainCharacters;
        }

        /** The list is replaced as a whole; the application splits it after decryption. */
        @Override
        void addList(int document, String path, String text, List<String> elements) {
            add(document, path, text);
        }

        @Override
        void add(int document, String path, String value) {
            super.add(document, path, value);
            int[] place = span;
            span = null;
            if (!wanted.test(document, path, value)) {
                return;
            }
            if (place == null) {
                found.add(new DocumentText(path, value, 0, -1, 1, 1));
                return;
            }
            int start = inCodePoints ? content.offsetByCodePoints(0, place[0]) : place[0];
            int end = inCodePoints ? content.offsetByCodePoints(0, place[1]) : place[1];
            if (places.add(start)) {
                found.add(text(path, value, start, end));
            }
        }

        private DocumentText text(String path, String value, int start, int end) {
            int line = lines.line(start);
            int column = lines.column(start);
            return switch (format) {
                case JSON -> new DocumentText(path, value, start,
                        content.charAt(start) == '"' ? JsonSource.endOfString(content, start) : endOfLiteral(start),
                        line, column);
                // The span includes a leading tag or anchor, so such a value cannot be replaced.
                case YAML -> content.charAt(start) == '!' || content.charAt(start) == '&'
                        ? new DocumentText(path, value, start, start - 1, line, column)
                        : new DocumentText(path, value, start, withoutBlanks(start, end), line, column);
                case PROPERTIES, TOML, XML, TEXT -> new DocumentText(path, value, start, end, line, column);
            };
        }

        private int endOfLiteral(int start) {
            int end = start;
            while (end < content.length() && ",]} \t\r\n".indexOf(content.charAt(end)) < 0) {
                end++;
            }
            return end;
        }

        /** Returns the end of a block scalar without trailing whitespace, which belongs to the document. */
        private int withoutBlanks(int start, int end) {
            int last = end;
            while (last > start && Character.isWhitespace(content.charAt(last - 1))) {
                last--;
            }
            return last;
        }
    }

    /**
     * A string in a document, with its position.
     *
     * @param path the path of its property; empty in XML and plain text, which have no paths
     * @param value the text without quotes and escapes
     * @param start where it begins in the content, quotes included
     * @param end where it ends, exclusive; less than {@code start} if it cannot be replaced, since it has an anchor or
     *     a tag
     * @param line line of its key, from 1
     * @param column column of its key, from 1, in code points
     */
    public record DocumentText(String path, String value, int start, int end, int line, int column) {

        /** Returns whether the text can be replaced in place. */
        public boolean hasPlace() {
            return end >= start;
        }
    }
}
