package dev.roster.server.config.format;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * The properties of a document, each with its place. Nested keys are joined by dots, elements of lists are numbered in
 * brackets, as Spring Boot does it; an empty mapping or list is a property with an empty value. XML and plain text have
 * none.
 *
 * @param properties in the order of the document, at most {@value #MAX_PROPERTIES}, with values of
 *     {@value #MAX_CHARACTERS} characters together
 * @param complete whether these are all of them
 */
public record DocumentProperties(List<DocumentProperty> properties, boolean complete) {

    /**
     * Limit (Configuration): Properties of an item that is edited by property.
     *
     * <p>Without aliases, 1 MiB exceeds this only with properties of a few characters each.
     */
    public static final int MAX_PROPERTIES = 50_000;

    /**
     * Maximum total characters of values: four times the document limit. Only aliases exceed it, and they could expand
     * to gigabytes.
     */
    public static final int MAX_CHARACTERS = 4 * 1024 * 1024;

    /**
     * Maximum total characters of names, 300 per property. Nesting below a long key could otherwise yield gigabytes.
     */
    public static final int MAX_NAME_CHARACTERS = 300 * MAX_PROPERTIES;

    private static final ParseCache.Reader<DocumentProperties> READER = new ParseCache.Reader<>((format, content) -> {
        Sink sink = new Sink(content);
        boolean complete = read(format, content, sink);
        return new DocumentProperties(sink.properties, complete);
    }, DocumentProperties::bytes);

    public DocumentProperties {
        properties = List.copyOf(properties);
    }

    /**
     * Reads a document.
     *
     * @throws IllegalArgumentException if its format does not allow it
     */
    public static DocumentProperties read(DocumentFormat format, String content) {
        return READER.read(format, content);
    }

    /** Returns their approximate memory. */
    public long bytes() {
        return properties.stream().mapToLong(one -> 40 + ParseCache.bytes(one.path()) + ParseCache.bytes(one.value()))
                .sum();
    }

    /** Feeds a document's properties to a sink and returns whether it accepted all of them. */
    static boolean read(DocumentFormat format, String content, Sink sink) {
        try {
            switch (format) {
                case YAML -> {
                    List<SourceNode> documents = YamlSource.read(content);
                    for (int i = 0; i < documents.size(); i++) {
                        if (documents.get(i).isMapping()) {
                            walk(i, "", documents.get(i), sink);
                        }
                    }
                }
                case PROPERTIES -> PropertiesCheck.read(content, sink);
                case JSON -> walk(0, "", JsonSource.read(content), sink);
                case TOML -> toml("", TomlReader.read(content), sink);
                case XML, TEXT -> {
                }
            }
            return true;
        } catch (SinkFullException e) {
            return false;
        } catch (FlawFoundException e) {
            throw new IllegalArgumentException("not " + format + ": " + e.getMessage(), e);
        }
    }

    /** Returns the path of a key below another; both may be empty. */
    static String join(String path, String key) {
        return path.isEmpty() ? key : key.startsWith("[") ? path + key : path + "." + key;
    }

    private static void toml(String path, TomlNode node, Sink sink) {
        if (node instanceof TomlTable table) {
            for (Map.Entry<String, TomlTable.Entry> entry : table.entries().entrySet()) {
                sink.moveTo(entry.getValue().offset());
                toml(join(path, entry.getKey()), entry.getValue().value(), sink);
            }
        } else if (node instanceof TomlNode.Array array) {
            for (int i = 0; i < array.elements().size(); i++) {
                toml(path + "[" + i + "]", array.elements().get(i), sink);
            }
        } else if (node instanceof TomlNode.Scalar scalar) {
            sink.add(0, path, scalar.text(), scalar.start(), scalar.end());
        }
    }

    /** Aliases and merge keys are expanded; such values have their position in the anchor. */
    private static void walk(int document, String path, SourceNode node, Sink sink) {
        if (!node.isMapping() && !node.isList()) {
            sink.add(document, path, node.text(), node.start(), node.start() == node.valueStart() ? node.end() : -1);
            return;
        }
        Collection<SourceNode.Entry> members = node.members();
        if (members.isEmpty() && !path.isEmpty()) {
            sink.add(document, path, "", node.start(), -1);
        }
        int index = 0;
        for (SourceNode.Entry entry : members) {
            SourceNode key = entry.keyNode();
            SourceNode value = entry.value().resolved();
            sink.moveTo(key != null ? key.start() : node.isList() ? value.start() : entry.start());
            if (key != null && Tag.SET.equals(node.tag())) {
                walk(document, path + "[" + index++ + "]", key.resolved(), sink);
            } else {
                walk(document, Tag.OMAP.equals(node.tag()) ? path : entry.nameIn(path), value, sink);
            }
        }
    }

    /** Aborts reading when there are too many properties; never leaves this package. */
    static final class SinkFullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SinkFullException() {
            super("too many properties", null, false, false);
        }
    }

    /** Collects the properties of a document, each at the position that was set last. */
    static class Sink {
        private final List<DocumentProperty> properties = new ArrayList<>();
        final LineIndex lines;
        private int position;
        private int characters;
        private int nameCharacters;

        Sink(String content) {
            lines = new LineIndex(content);
        }

        void moveTo(int offset) {
            position = offset;
        }

        /** Adds a property. The span of its value includes quotes, and ends at -1 if it cannot be replaced. */
        void add(int document, String path, String value, int start, int end) {
            characters += value.length();
            nameCharacters += path.length();
            if (properties.size() == MAX_PROPERTIES || characters > MAX_CHARACTERS
                    || nameCharacters > MAX_NAME_CHARACTERS) {
                throw new SinkFullException();
            }
            properties.add(new DocumentProperty(document, path, value, lines.line(position), lines.column(position)));
        }

        /** Adds a list that is written as one comma-separated value. */
        void addList(int document, String path, String text, List<String> elements, int start, int end) {
            for (int i = 0; i < elements.size(); i++) {
                add(document, path + "[" + i + "]", elements.get(i), start, end);
            }
        }
    }
}
