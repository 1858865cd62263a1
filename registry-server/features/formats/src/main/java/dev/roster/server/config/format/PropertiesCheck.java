package dev.roster.server.config.format;

import dev.roster.server.config.format.DocumentProperties.Sink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses properties as Spring Boot does, but rejects what Boot accepts silently or reports without a position:
 * duplicate keys in one document, and Unicode escapes that are not four hexadecimal digits.
 */
final class PropertiesCheck {
    private static final String EXPECTED = "properties with each key once in a document and Unicode escapes of four "
            + "hexadecimal digits";

    private static final String NO_SEPARATOR = " does not end a document for Spring Boot: it is next to a comment, or indented";

    /** The suffix of keys whose values are lists. */
    private static final String LIST = "[]";

    private PropertiesCheck() {}

    static Optional<DocumentError> firstFlaw(String content, boolean uniqueKeys) {
        try {
            new Reading(content, uniqueKeys, (document, offset, key, value, start, end) -> {}).document();
            return Optional.empty();
        } catch (FlawFoundException e) {
            return Optional.of(e.in(content, EXPECTED));
        }
    }

    /** Reads the properties of a text. Tolerates duplicate keys, because some stored documents have them. */
    static void read(String content, Sink sink) throws FlawFoundException {
        new Reading(content, false, (document, offset, key, value, start, end) -> {
            sink.moveTo(offset);
            if (key.endsWith(LIST)) {
                sink.addList(document, key.substring(0, key.length() - LIST.length()), value.text(), value.elements(),
                        start, end);
            } else {
                sink.add(document, key, value.text(), start, end);
            }
        }).document();
    }

    /** Returns the source positions of each document of a valid text. */
    static List<SourceNode> source(String content) {
        List<List<SourceNode.Entry>> documents = new ArrayList<>();
        int[] previousEnd = {0};
        try {
            new Reading(content, false, (document, offset, key, value, start, end) -> {
                if (document == documents.size()) {
                    documents.add(new ArrayList<>());
                }
                documents.getLast().add(new SourceNode.Entry(key, previousEnd[0], offset, start,
                        SourceNode.scalar(SourceNode.Style.PLAIN, start, end, value.text()), null));
                previousEnd[0] = end;
            }).document();
        } catch (FlawFoundException e) {
            throw new IllegalArgumentException("not properties: " + e.getMessage(), e);
        }
        return documents.stream().map(entries -> SourceNode.collection(SourceNode.Style.BLOCK_MAPPING,
                entries.getFirst().start(), entries.getLast().value().end(), entries))
                .toList();
    }

    /** Returns the lines that look like document separators but are ignored because of an adjacent comment. */
    static List<DocumentError> ignoredSeparators(String content) {
        try {
            return new Reading(content, false, (document, offset, key, value, start, end) -> {}).document().ignored
                    .stream()
                    .limit(DocumentFormat.MAX_HINTS)
                    .map(offset -> DocumentError.at(content, offset, "this line" + NO_SEPARATOR,
                            "an empty line before it, and after it a property before the next comment"))
                    .toList();
        } catch (FlawFoundException e) {
            return List.of();
        }
    }

    /** Returns the first keys that repeat an earlier one of their document. Unless {@code named}, quotes no key. */
    static List<DocumentError> duplicateKeys(String content, boolean named) {
        List<DocumentError> found = new ArrayList<>();
        Map<String, Integer> previous = new HashMap<>();
        try {
            new Reading(content, false, (document, offset, key, value, start, end) -> {
                Integer before = previous.put(document + " " + key, offset);
                if (before != null && found.size() < DocumentFormat.MAX_HINTS) {
                    found.add(DocumentError.at(content, offset, "duplicate key" + (named ? " " + key : "")
                            + ", which overrides line " + DocumentError.at(content, before, "", "").line(),
                            "each key once"));
                }
            }).document();
        } catch (FlawFoundException e) {
            throw new IllegalArgumentException("not properties: " + e.getMessage(), e);
        }
        return found;
    }

    /** Receives each entry with the span of its value. */
    @FunctionalInterface
    private interface Entries {
        void take(int document, int offset, String key, Text value, int valueStart, int valueEnd);
    }

    /**
     * An unescaped text.
     *
     * @param commas the offsets of unescaped commas, if it is a list
     */
    private record Text(String text, List<Integer> commas) {

        /** Splits the value as Boot does for a key that ends with {@code []}. A trailing comma adds no element. */
        List<String> elements() {
            List<String> elements = new ArrayList<>();
            int start = 0;
            for (int comma : commas) {
                elements.add(text.substring(start, comma));
                start = comma + 1;
                while (start < text.length() && isBlank(text.charAt(start))) {
                    start++;
                }
            }
            if (commas.isEmpty() || commas.getLast() < text.length() - 1) {
                elements.add(text.substring(start));
            }
            return elements;
        }
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\f';
    }

    /** One pass over a text. */
    private static final class Reading {
        private static final int NONE = -1;

        private final String text;
        private final boolean strict;
        private final Entries entries;
        private final List<Integer> ignored = new ArrayList<>();

        /** Keys of this document, and of the previous one in case a comment cancels the separator. */
        private Map<String, Integer> keys = new HashMap<>();
        private Map<String, Integer> keysBefore = new HashMap<>();
        private int at;
        private int document;

        /** The offset of the last separator, while the current document is still empty. */
        private int separator = NONE;

        /** The first character of the comment on the previous line, if there is one. */
        private int commentBefore = NONE;

        Reading(String text, boolean strict, Entries entries) {
            this.text = text;
            this.strict = strict;
            this.entries = entries;
        }

        Reading document() throws FlawFoundException {
            while (at < text.length()) {
                skipBlanks();
                if (at == text.length()) {
                    break;
                }
                if (isLineEnd(text.charAt(at))) {
                    skipLineEnd();
                    commentBefore = NONE;
                } else if (text.charAt(at) == '\\' && at + 1 < text.length() && isLineEnd(text.charAt(at + 1))) {
                    at++;
                    skipLineEnd();
                } else if (isMark(text.charAt(at))) {
                    comment();
                    skipLineEnd();
                } else {
                    entry();
                    skipLineEnd();
                    commentBefore = NONE;
                }
            }
            return this;
        }

        private void skipLineEnd() {
            boolean two = text.startsWith("\r\n", at);
            at = Math.min(at + (two ? 2 : 1), text.length());
        }

        private static boolean isMark(char c) {
            return c == '#' || c == '!';
        }

        /** A separator is ignored after a comment with the same marker, or if the next document starts with one. */
        private void comment() {
            int start = at;
            while (at < text.length() && !isLineEnd(text.charAt(at))) {
                at++;
            }
            char mark = text.charAt(start);
            boolean atLineStart = start == 0 || isLineEnd(text.charAt(start - 1));
            boolean isSeparator = text.substring(start + 1, at).stripTrailing().equals("---");
            if (isSeparator && atLineStart && commentBefore != mark) {
                if (!isEmpty()) {
                    keysBefore = keys;
                    keys = new HashMap<>();
                    document++;
                    separator = start;
                }
                return;
            }
            commentBefore = mark;
            if (separator != NONE && isEmpty()) {
                ignored.add(separator);
                keys = keysBefore;
                document--;
            }
            separator = NONE;
            if (isSeparator) {
                ignored.add(start);
            }
        }

        /** Returns whether the document is still empty for Boot, which skips entries without a key. */
        private boolean isEmpty() {
            return keys.size() == (keys.containsKey("") ? 1 : 0);
        }

        private void entry() throws FlawFoundException {
            int start = at;
            String key = unescape(this::endsKey, false).text().trim();
            skipBlanks();
            if (at < text.length() && (text.charAt(at) == '=' || text.charAt(at) == ':')) {
                at++;
                skipBlanks();
            }
            int valueStart = at;
            Text value = unescape(c -> false, key.endsWith(LIST));
            Integer before = keys.putIfAbsent(key, start);
            if (before != null && strict) {
                throw new FlawFoundException(start,
                        "found duplicate key " + key + ", first given in line " + line(before)
                                + ignored.stream().filter(between -> between > before).findFirst()
                                        .map(between -> "; line " + line(between) + NO_SEPARATOR).orElse(""));
            }
            if (!key.isEmpty()) {
                entries.take(document, start, key, value, valueStart, at);
            }
        }

        private int line(int offset) {
            return DocumentError.at(text, offset, "", "").line();
        }

        /** Reads to the end of the logical line, or up to a character that ends it, and returns what was read. */
        private Text unescape(End end, boolean isList) throws FlawFoundException {
            StringBuilder read = new StringBuilder();
            List<Integer> commas = new ArrayList<>();
            while (at < text.length()) {
                char c = text.charAt(at);
                if (isLineEnd(c) || end.test(c)) {
                    break;
                }
                at++;
                if (c != '\\') {
                    if (isList && c == ',') {
                        commas.add(read.length());
                    }
                    read.append(c);
                } else if (at < text.length()) {
                    escape(read);
                }
            }
            return new Text(read.toString(), commas);
        }

        /** Reads what follows a backslash. */
        private void escape(StringBuilder read) throws FlawFoundException {
            char c = text.charAt(at++);
            switch (c) {
                case '\r', '\n' -> {
                    if (c == '\r' && at < text.length() && text.charAt(at) == '\n') {
                        at++;
                    }
                    skipBlanks();
                }
                case 'u' -> read.append(unicode());
                case 't' -> read.append('\t');
                case 'n' -> read.append('\n');
                case 'r' -> read.append('\r');
                case 'f' -> read.append('\f');
                default -> read.append(c);
            }
        }

        private char unicode() throws FlawFoundException {
            int value = 0;
            for (int i = 0; i < 4; i++) {
                if (at + i >= text.length() || !HexFormat.isHexDigit(text.charAt(at + i))) {
                    throw new FlawFoundException(at - 2, "found a malformed Unicode escape");
                }
                value = value * 16 + HexFormat.fromHexDigit(text.charAt(at + i));
            }
            at += 4;
            return (char) value;
        }

        private boolean endsKey(char c) {
            return c == '=' || c == ':' || isBlank(c);
        }

        private void skipBlanks() {
            while (at < text.length() && isBlank(text.charAt(at))) {
                at++;
            }
        }

        private static boolean isLineEnd(char c) {
            return c == '\n' || c == '\r';
        }

        /** Tests whether an unescaped character ends the token. */
        @FunctionalInterface
        private interface End {
            boolean test(char c);
        }
    }
}
