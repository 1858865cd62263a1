package dev.roster.server.config.format;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value as it is written, with its character offsets. Aliases and merge keys are not expanded. A document in the
 * properties format is a block mapping of plain values.
 *
 * @param start where it begins, including an anchor or a tag
 * @param valueStart where it begins after these
 * @param end where it ends, exclusive, before any line end or comment that follows
 * @param anchor the name of its anchor; empty if it has none
 * @param entries the entries of a mapping or the elements of a list
 * @param text a scalar's value as Spring reads it, without quotes and escapes; empty for null and for other nodes
 * @param tag its YAML tag, which is inferred for a scalar; null if it has none
 * @param target the node that an alias stands for; null for other nodes
 */
public record SourceNode(Style style, int start, int valueStart, int end, String anchor, List<Entry> entries,
        String text, @Nullable Tag tag, @Nullable SourceNode target) {

    public SourceNode {
        entries = List.copyOf(entries);
    }

    /** How a value is written. */
    public enum Style {
        PLAIN, SINGLE_QUOTED, DOUBLE_QUOTED, BLOCK_SCALAR, ALIAS, BLOCK_MAPPING, BLOCK_LIST, FLOW_MAPPING, FLOW_LIST
    }

    /**
     * An entry of a mapping, or an element of a list.
     *
     * @param key its part of the property name, such as {@code port} or {@code [0]}
     * @param previousEnd where the previous scalar ends; a {@code #} before this offset may be part of a value
     * @param start where its key or its dash begins
     * @param indicatorEnd the offset after its colon or dash
     * @param keyNode the key in a YAML mapping; null elsewhere
     */
    public record Entry(String key, int previousEnd, int start, int indicatorEnd, SourceNode value,
            @Nullable SourceNode keyNode) {

        /** Returns whether this is YAML's merge key {@code <<}. */
        public boolean isMerge() {
            return keyNode != null && Tag.MERGE.equals(keyNode.resolved().tag);
        }

        /** Returns the property name of this entry in the mapping or list with the given name. */
        public String nameIn(String parent) {
            return DocumentProperties.join(parent, key);
        }
    }

    /**
     * Returns the top mapping of each document that has one.
     *
     * @param content valid YAML, JSON or properties
     */
    public static List<SourceNode> documents(DocumentFormat format, String content) {
        return switch (format) {
            case YAML -> YamlSource.read(content).stream().filter(SourceNode::isMapping).toList();
            case JSON -> List.of(JsonSource.read(content));
            case PROPERTIES -> PropertiesCheck.source(content);
            case TOML, XML, TEXT -> throw new IllegalArgumentException(format + " has no source positions");
        };
    }

    static SourceNode scalar(Style style, int start, int end, String text) {
        return new SourceNode(style, start, start, end, "", List.of(), text, null, null);
    }

    static SourceNode collection(Style style, int start, int end, List<Entry> entries) {
        return new SourceNode(style, start, start, end, "", entries, "", null, null);
    }

    /** Returns the target of an alias, or else this node. */
    public SourceNode resolved() {
        return target == null ? this : target;
    }

    /** Returns the entries with merge keys expanded. Its own override merged ones, and among merged ones the first wins. */
    public Collection<Entry> members() {
        for (Entry entry : entries) {
            if (entry.isMerge()) {
                Map<String, Entry> members = new LinkedHashMap<>();
                collect(members);
                return members.values();
            }
        }
        return entries;
    }

    private void collect(Map<String, Entry> members) {
        for (Entry entry : entries) {
            if (isMapping() && !entry.isMerge()) {
                members.putIfAbsent(entry.key, entry);
            }
        }
        for (Entry entry : entries) {
            if (isList() || entry.isMerge()) {
                entry.value.resolved().collect(members);
            }
        }
    }

    public boolean isMapping() {
        return style == Style.BLOCK_MAPPING || style == Style.FLOW_MAPPING;
    }

    public boolean isList() {
        return style == Style.BLOCK_LIST || style == Style.FLOW_LIST;
    }

    /** Returns whether this is a mapping in braces or a list in brackets. */
    public boolean isFlow() {
        return style == Style.FLOW_MAPPING || style == Style.FLOW_LIST;
    }

    /** Returns whether this is a mapping or list that is structured by indentation. */
    public boolean isBlock() {
        return style == Style.BLOCK_MAPPING || style == Style.BLOCK_LIST;
    }
}
