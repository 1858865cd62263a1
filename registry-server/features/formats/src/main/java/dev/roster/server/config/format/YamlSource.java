package dev.roster.server.config.format;

import dev.roster.server.config.format.SourceNode.Entry;
import dev.roster.server.config.format.SourceNode.Style;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads valid YAML from parser events, because composed nodes no longer show aliases. */
final class YamlSource {
    private final String text;
    private final Iterator<Event> events;
    private final Scalars scalars = new Scalars();
    private final Map<String, SourceNode> anchored = new HashMap<>();
    /** The character offset of each code point, in which the parser counts; empty if both are the same. */
    private final int[] offsets;
    private int scalarEnd;

    private YamlSource(String text) {
        this.text = text;
        events = YamlCheck.events(text).iterator();
        offsets = text.codePointCount(0, text.length()) == text.length()
                ? new int[0]
                : IntStream.rangeClosed(0, text.length())
                        .filter(at -> at == text.length() || !Character.isLowSurrogate(text.charAt(at))).toArray();
    }

    /** Returns the top node of each document, which is a scalar if the document is empty. */
    static List<SourceNode> read(String content) {
        return ParseCache.briefly(content, YamlSource.class, () -> parse(content));
    }

    private static List<SourceNode> parse(String content) {
        YamlSource source = new YamlSource(content);
        List<SourceNode> documents = new ArrayList<>();
        while (source.events.hasNext()) {
            if (source.events.next() instanceof NodeEvent top) {
                documents.add(source.node(top));
            }
        }
        return List.copyOf(documents);
    }

    private SourceNode node(Event event) {
        int start = offset(event.getStartMark());
        int end = offset(event.getEndMark());
        SourceNode node = switch (event) {
            case CollectionStartEvent collection -> collection(collection, start);
            case ScalarEvent scalar -> scalar(scalar, start, end);
            default -> new SourceNode(Style.ALIAS, start, start, end, "", List.of(), "", null,
                    Objects.requireNonNull(anchored.get(((AliasEvent) event).getAnchor())));
        };
        if (!node.anchor().isEmpty()) {
            // An anchor inside a collection is later than that of the collection.
            anchored.merge(node.anchor(), node, (old, next) -> old.start() > next.start() ? old : next);
        }
        return node;
    }

    private SourceNode scalar(ScalarEvent scalar, int start, int end) {
        int valueStart = afterProperties(scalar, scalar.getTag() != null, start, end);
        Style style = switch (scalar.getScalarStyle()) {
            case SINGLE_QUOTED -> Style.SINGLE_QUOTED;
            case DOUBLE_QUOTED -> Style.DOUBLE_QUOTED;
            case LITERAL, FOLDED -> Style.BLOCK_SCALAR;
            default -> Style.PLAIN;
        };
        scalarEnd = style == Style.BLOCK_SCALAR ? endOfBlockScalar(valueStart, end) : end;
        Tag tag = scalar.getTag() == null || scalar.getTag().equals("!")
                ? YamlCheck.RESOLVER.resolve(NodeId.scalar, scalar.getValue(),
                        scalar.getImplicit().canOmitTagInPlainScalar())
                : new Tag(scalar.getTag());
        return new SourceNode(style, start, valueStart, scalarEnd, anchor(scalar), List.of(), scalars.text(tag, scalar),
                tag, null);
    }

    /** Empty lines at the end belong to a block scalar only if its header has a plus sign. */
    private int endOfBlockScalar(int header, int parsedEnd) {
        boolean keeps = text.startsWith("+", header + 1)
                || (text.startsWith("+", header + 2) && Character.isDigit(text.charAt(header + 1)));
        int end = parsedEnd;
        while (isLineEnd(text.charAt(end - 1))) {
            end -= text.startsWith("\r\n", end - 2) ? 2 : 1;
            if (keeps) {
                break;
            }
        }
        return end;
    }

    private SourceNode collection(CollectionStartEvent event, int start) {
        boolean mapping = event instanceof MappingStartEvent;
        int valueStart = afterProperties(event, event.getTag() != null, start, text.length());
        // A single pair in a flow list has no braces.
        boolean bracket = event.isFlow() && text.startsWith(mapping ? "{" : "[", valueStart);
        int at = bracket ? valueStart + 1 : valueStart;
        List<Entry> entries = new ArrayList<>();
        Event next = events.next();
        for (; !(next instanceof CollectionEndEvent); next = events.next()) {
            int previousEnd = scalarEnd;
            int entryStart = skipSpace(at);
            if (event.isFlow() && text.startsWith(",", entryStart)) {
                entryStart = skipSpace(entryStart + 1);
            }
            String key = "[" + entries.size() + "]";
            int indicatorEnd = event.isFlow() ? entryStart : entryStart + 1;
            SourceNode keyNode = mapping ? node(next) : null;
            if (keyNode != null) {
                int keyEnd = keyNode.end();
                key = key(keyNode.resolved());
                indicatorEnd = text.startsWith(":", skipSpace(keyEnd)) ? skipSpace(keyEnd) + 1 : keyEnd;
                next = events.next();
            }
            SourceNode value = node(next);
            if (value.start() == value.end()) {
                value = SourceNode.scalar(Style.PLAIN, indicatorEnd, indicatorEnd, "");
                scalarEnd = indicatorEnd;
            }
            entries.add(new Entry(key, previousEnd, entryStart, indicatorEnd, value, keyNode));
            at = value.end();
        }
        Style flow = mapping ? Style.FLOW_MAPPING : Style.FLOW_LIST;
        Style block = mapping ? Style.BLOCK_MAPPING : Style.BLOCK_LIST;
        return new SourceNode(event.isFlow() ? flow : block, start, valueStart,
                bracket ? offset(next.getEndMark()) : at, anchor(event), entries, "",
                event.getTag() == null ? null : new Tag(event.getTag()), null);
    }

    /** Keys that are no strings stand in brackets, as in Spring. */
    private static String key(SourceNode key) {
        if (Tag.NULL.equals(key.tag())) {
            return "[null]";
        }
        return YamlCheck.TEXTS.contains(key.tag()) ? key.text() : "[" + key.text() + "]";
    }

    private static String anchor(NodeEvent event) {
        return Objects.requireNonNullElse(event.getAnchor(), "");
    }

    /** Skips the anchor and the tag of a node. */
    private int afterProperties(NodeEvent event, boolean tagged, int start, int end) {
        int at = start;
        for (int left = (event.getAnchor() == null ? 0 : 1) + (tagged ? 1 : 0); left > 0; left--) {
            while (at < end && !Character.isWhitespace(text.charAt(at))) {
                at++;
            }
            at = skipSpace(at);
        }
        return Math.min(at, end);
    }

    /** Skips white space and comments. */
    private int skipSpace(int from) {
        boolean comment = false;
        int at = from;
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            comment = c == '#' || (comment && !isLineEnd(c));
            if (!comment && c != ' ' && c != '\t' && !isLineEnd(c)) {
                break;
            }
        }
        return at;
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
    }

    private int offset(Mark mark) {
        return offsets.length == 0 ? mark.getIndex() : offsets[mark.getIndex()];
    }

    /** Converts scalars to text. Timestamps stay as written, as in Spring Boot. */
    private static final class Scalars extends SafeConstructor {

        Scalars() {
            super(YamlCheck.options());
        }

        String text(Tag tag, ScalarEvent scalar) {
            if (Tag.BOOL.equals(tag) || Tag.INT.equals(tag) || Tag.FLOAT.equals(tag)) {
                ScalarNode node = new ScalarNode(tag, scalar.getValue(), null, null, scalar.getScalarStyle());
                return String.valueOf(getConstructor(node).construct(node));
            }
            return Tag.NULL.equals(tag) ? "" : scalar.getValue();
        }
    }
}
