package dev.roster.server.config.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * The strings of a document that can be replaced in place: string values in YAML, properties, JSON and TOML; text
 * between two markers in XML and plain text.
 *
 * @param texts each span once, in content order; an aliased value has the path of its anchor
 * @param complete whether the whole document was looked at
 */
public record DocumentTexts(List<DocumentText> texts, boolean complete) {
    private static final ParseCache.Reader<Values> VALUES = new ParseCache.Reader<>((format, content) -> {
        TextSink sink = new TextSink(content);
        boolean complete = DocumentProperties.read(format, content, sink);
        return new Values(List.copyOf(sink.values), complete);
    }, read -> read.all.stream().mapToLong(one -> 24 + one.text.bytes()).sum());

    private record Value(int document, DocumentText text) {}

    /** @param all in the order of the properties, with a value for each of its aliases */
    private record Values(List<Value> all, boolean complete) {}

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
        Values values = VALUES.read(format, content);
        SortedMap<Integer, DocumentText> found = new TreeMap<>();
        for (Value one : values.all) {
            if (wanted.test(one.document, one.text.path, one.text.value)) {
                found.putIfAbsent(one.text.start, one.text);
            }
        }
        return new DocumentTexts(List.copyOf(found.values()), values.complete);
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

    /**
     * Returns YAML in which some of its texts have no anchor or tag, and so have a place. Their aliases become copies.
     */
    public static String withoutAnchors(String content, List<DocumentText> texts) {
        Set<Integer> starts = texts.stream().filter(text -> !text.hasPlace()).map(DocumentText::start)
                .collect(Collectors.toSet());
        if (starts.isEmpty()) {
            return content;
        }
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (SourceNode node : YamlSource.read(content).stream().flatMap(DocumentTexts::leaves).toList()) {
            SourceNode value = node.resolved();
            if (starts.contains(value.start()) && value.start() < value.valueStart() && !value.isMapping()
                    && !value.isList()) {
                // A number keeps its spelling: Spring reads 0123 as 83.
                boolean number = !Tag.STR.equals(value.tag()) && !value.text().isEmpty()
                        && !content.substring(value.start(), value.valueStart()).contains("!");
                result.append(content, at, node.start())
                        .append(number
                                ? content.substring(value.valueStart(), value.end())
                                : TextQuotes.quote(DocumentFormat.YAML, value.text()));
                at = node.end();
            }
        }
        return result.append(content, at, content.length()).toString();
    }

    private static Stream<SourceNode> leaves(SourceNode node) {
        return node.entries().isEmpty()
                ? Stream.of(node)
                : node.entries().stream()
                        .flatMap(entry -> Stream.concat(Stream.ofNullable(entry.keyNode()), leaves(entry.value())));
    }

    /** Collects the values with their spans. */
    private static final class TextSink extends DocumentProperties.Sink {
        private final List<Value> values = new ArrayList<>();

        TextSink(String content) {
            super(content);
        }

        /** The list is replaced as a whole; the application splits it after decryption. */
        @Override
        void addList(int document, String path, String text, List<String> elements, int start, int end) {
            add(document, path, text, start, end);
        }

        @Override
        void add(int document, String path, String value, int start, int end) {
            super.add(document, path, value, start, end);
            values.add(new Value(document,
                    new DocumentText(path, value, start, end, lines.line(start), lines.column(start))));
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

        /** Returns its approximate memory. */
        public long bytes() {
            return 40 + ParseCache.bytes(path) + ParseCache.bytes(value);
        }
    }
}
