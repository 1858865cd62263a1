package dev.roster.server.config.format;

import java.util.List;

/**
 * A value as it is written, with its character offsets. Aliases and merge keys are not expanded. A document in the
 * properties format is a block mapping of plain values.
 *
 * @param start where it begins, including an anchor or a tag
 * @param valueStart where it begins after these
 * @param end where it ends, exclusive, before any line end or comment that follows
 * @param anchor the name of its anchor; empty if it has none
 * @param entries the entries of a mapping or the elements of a list
 */
public record SourceNode(Style style, int start, int valueStart, int end, String anchor, List<Entry> entries) {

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
     */
    public record Entry(String key, int previousEnd, int start, int indicatorEnd, SourceNode value) {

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
            case YAML -> YamlSource.read(content);
            case JSON -> List.of(JsonSource.read(content));
            case PROPERTIES -> PropertiesCheck.source(content);
            case TOML, XML, TEXT -> throw new IllegalArgumentException(format + " has no source positions");
        };
    }

    static SourceNode scalar(Style style, int start, int end) {
        return new SourceNode(style, start, start, end, "", List.of());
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
