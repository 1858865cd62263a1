package dev.roster.server.config.edit;

import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.config.format.SourceNode.Entry;
import dev.roster.server.config.format.SourceNode.Style;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives YAML or JSON the typed values that a reader other than Spring should see, and changes only what differs. Values are
 * maps, lists, strings, numbers, booleans and null.
 */
public final class TreeEdits {

    /** Additions and removals take a pass each. An edit of an anchor also changes its aliases, which later passes correct. */
    private static final int PASSES = 6;

    private final SourceText source;
    private final YamlEditor editor;
    private final @Nullable Function<@Nullable Object, String> json;
    private final List<Edit> puts = new ArrayList<>();
    private final Set<Integer> removed = new HashSet<>();

    private TreeEdits(SourceText source, SourceNode root, @Nullable Function<@Nullable Object, String> json) {
        this.source = source;
        this.editor = new YamlEditor(source, root, true, json != null);
        this.json = json;
    }

    /**
     * Returns a text with the wanted values. It is written anew if edits cannot yield them, as when an anchor goes that is in use.
     *
     * @param reader parses a text, or throws {@link IllegalArgumentException}
     * @param json writes a value as JSON; null if the text is YAML
     */
    public static String edit(String text, Map<String, ?> wanted, Function<String, Map<String, ?>> reader,
            @Nullable Function<@Nullable Object, String> json) {
        String edited = text;
        try {
            for (int pass = 0; pass < PASSES; pass++) {
                Map<String, ?> old = reader.apply(edited);
                if (wanted.equals(old)) {
                    return edited;
                }
                SourceNode root = SourceNode.documents(json == null ? DocumentFormat.YAML : DocumentFormat.JSON, edited)
                        .getFirst();
                TreeEdits edits = new TreeEdits(new SourceText(edited), root, json);
                if (!edits.updateMapping(null, root, false, old, wanted)) {
                    break;
                }
                edited = edits.apply(root);
            }
        } catch (IllegalArgumentException _) {
            // The kill switch relies on a result.
        }
        return (json == null
                ? String.join("\n", new YamlWriter(false, "  ").block(yaml(wanted), false, ""))
                : json.apply(wanted)) + "\n";
    }

    private String apply(SourceNode root) {
        return source.apply(puts.isEmpty()
                ? new YamlRemoval(source, (_, entry) -> removed.contains(entry.indicatorEnd())).from(root)
                : puts.stream().flatMap(edit -> edit.splices().stream()).toList());
    }

    private void update(Entry entry, boolean inFlow, @Nullable Object old, @Nullable Object wanted) {
        boolean done = Objects.equals(old, wanted)
                || (old instanceof Map<?, ?> before && wanted instanceof Map<?, ?> after
                        && updateMapping(entry, entry.value(), inFlow, before, after))
                || (old instanceof List<?> elements && wanted instanceof List<?> next
                        && updateList(entry, inFlow, elements, next));
        if (!done) {
            List<Edit> proposals = editor.overwrite(entry, inFlow, value(wanted, entry));
            // Only the last one drops a tag, which the new value may not match.
            puts.add(entry.value().start() < entry.value().valueStart() ? proposals.getLast() : proposals.getFirst());
        }
    }

    /** Returns false if it has to be written as a whole. */
    private boolean updateMapping(@Nullable Entry parent, SourceNode node, boolean inFlow, Map<?, ?> old,
            Map<?, ?> wanted) {
        Map<String, Entry> own = new LinkedHashMap<>();
        node.entries().stream().filter(entry -> !entry.isMerge()).forEach(entry -> own.put(key(entry), entry));
        boolean inherits = own.size() < node.entries().size() || node.style() == Style.ALIAS;
        if (old.isEmpty() || wanted.isEmpty() || !old.keySet().containsAll(own.keySet())
                || (inherits
                        && old.keySet().stream().anyMatch(key -> !wanted.containsKey(key) && !own.containsKey(key)))) {
            return false;
        }
        own.forEach((key, entry) -> {
            if (wanted.containsKey(key)) {
                update(entry, node.isFlow(), old.get(key), wanted.get(key));
            } else {
                removed.add(entry.indicatorEnd());
            }
        });
        Map<Object, @Nullable Object> added = new LinkedHashMap<>(wanted);
        added.entrySet().removeIf(field -> own.containsKey(field.getKey()) || old.entrySet().contains(field));
        add(parent, node, inFlow, added);
        return true;
    }

    private boolean updateList(Entry parent, boolean inFlow, List<?> old, List<?> wanted) {
        SourceNode node = parent.value();
        if (node.entries().isEmpty() || wanted.isEmpty()) {
            return false;
        }
        int surplus = old.size() - wanted.size();
        int next = 0;
        for (int i = 0; i < old.size(); i++) {
            if (surplus > 0 && (next == wanted.size() || !Objects.equals(old.get(i), wanted.get(next)))) {
                removed.add(node.entries().get(i).indicatorEnd());
                surplus--;
            } else {
                update(node.entries().get(i), node.isFlow(), old.get(i), wanted.get(next++));
            }
        }
        add(parent, node, inFlow, numbered(wanted.subList(next, wanted.size())));
        return true;
    }

    private void add(@Nullable Entry parent, SourceNode node, boolean inFlow, Map<?, ?> entries) {
        if (!entries.isEmpty()) {
            NewValue children = NewValue.of("", false);
            entries.forEach((key, value) -> children.children().put(String.valueOf(key),
                    json == null ? yaml(value) : value(value, node.entries().getLast())));
            puts.add(editor.add(parent, inFlow, children).getFirst());
        }
    }

    /** The reader may take {@code on} for a string, where Spring sees true. */
    private String key(Entry entry) {
        SourceNode key = entry.keyNode() == null ? null : entry.keyNode().resolved();
        return key != null && key.style() == Style.PLAIN
                ? source.text().substring(key.valueStart(), key.end())
                : entry.key();
    }

    private NewValue value(@Nullable Object value, Entry beside) {
        if (json == null) {
            return yaml(value);
        }
        String text = json.apply(value);
        return NewValue.of("", false)
                .withLiteral(text.contains("\n")
                        ? text.replace("\n", source.newline(beside.start()) + source.indentation(beside.start()))
                        : text);
    }

    /** Lists stay on one line, since rules nest them deeply. */
    private static NewValue yaml(@Nullable Object value) {
        YamlWriter writer = new YamlWriter(false, "");
        NewValue result = NewValue.of(value instanceof Map || value instanceof List ? "" : String.valueOf(value), true);
        return switch (value) {
            case Map<?, ?> map -> {
                map.forEach((key, field) -> result.children().put(String.valueOf(key), yaml(field)));
                yield map.isEmpty() ? result.withLiteral("{}") : result;
            }
            case List<?> list -> result.withLiteral(list.stream().map(element -> writer.flow(yaml(element)))
                    .collect(Collectors.joining(", ", "[", "]")));
            // Readers differ in what they take for a number.
            case String text -> text.matches("(?s)\\p{L}.*")
                    ? result
                    : result.withLiteral(writer.scalar(result, Style.DOUBLE_QUOTED, true));
            case null, default -> result.withLiteral(result.text());
        };
    }

    private static Map<Integer, ?> numbered(List<?> elements) {
        Map<Integer, @Nullable Object> numbered = new LinkedHashMap<>();
        elements.forEach(element -> numbered.put(numbered.size(), element));
        return numbered;
    }
}
