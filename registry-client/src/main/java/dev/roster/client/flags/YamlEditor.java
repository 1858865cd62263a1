package dev.roster.client.flags;

import dev.roster.client.flags.YamlTree.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changes YAML only where it differs from the wanted values, so that comments and layout stay. */
final class YamlEditor {

    /** An edit of an anchor also changes its aliases, which the next pass corrects. */
    private static final int PASSES = 4;

    /** Words that are strings in every version of YAML. */
    private static final Pattern PLAIN = Pattern.compile("(?i)(?!(true|false|null|on|off|yes|no|y|n)$)[a-z][\\w.-]*");
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\u2028\\u2029\\ufffe\\uffff]");

    private final int[] text;
    private final String newline;
    private final StringBuilder result = new StringBuilder();
    private int copied;

    private YamlEditor(String yaml) {
        text = yaml.codePoints().toArray();
        newline = yaml.contains("\r\n") ? "\r\n" : "\n";
    }

    /** Returns a text with the wanted values. It is written anew if edits cannot yield them. */
    static String edit(String yaml, Map<String, @Nullable Object> wanted) {
        String edited = yaml;
        try {
            for (int pass = 0; pass < PASSES; pass++) {
                Node root = YamlTree.read(edited);
                if (wanted.equals(root.value())) {
                    return edited;
                }
                YamlEditor editor = new YamlEditor(edited);
                editor.update(root, wanted);
                editor.splice(editor.text.length, editor.text.length, "");
                edited = editor.result.toString();
            }
        } catch (IllegalArgumentException e) {
            // For example, an anchor was removed that is still in use.
        }
        return block(wanted, 0).stripLeading() + "\n";
    }

    private void update(Node node, @Nullable Object wanted) {
        if (Objects.equals(node.value(), wanted)) {
            return;
        }
        boolean hasParts = !node.children().isEmpty();
        if (hasParts && node.value() instanceof Map<?, ?> old && wanted instanceof Map<?, ?> map && !map.isEmpty()
                && (map.keySet().containsAll(old.keySet())
                        || (node.isBlock() && node.children().stream().noneMatch(Node::isMergeKey)))) {
            updateMapping(node, FlagJson.fields(map));
        } else if (hasParts && node.value() instanceof List && wanted instanceof List<?> list && !list.isEmpty()
                && (node.isBlock() || list.size() == node.children().size())) {
            updateSequence(node, list);
        } else {
            replace(node, wanted);
        }
    }

    private void updateMapping(Node node, Map<String, @Nullable Object> wanted) {
        List<Node> children = node.children();
        Map<String, @Nullable Object> added = new LinkedHashMap<>(wanted);
        added.entrySet().removeIf(FlagJson.fields(node.value()).entrySet()::contains);
        for (int i = 0; i < children.size(); i += 2) {
            String key = Coercion.text(children.get(i).value());
            added.remove(key);
            if (wanted.containsKey(key)) {
                update(children.get(i + 1), wanted.get(key));
            } else if (!children.get(i).isMergeKey()) {
                remove(children.get(i).start(), children.get(i + 1));
            }
        }
        if (!node.isBlock()) {
            int end = children.get(children.size() - 1).end();
            added.forEach((key, value) -> splice(end, end, ", " + inline(key) + ": " + inline(value)));
        } else if (!added.isEmpty()) {
            splice(lineEnd(node), lineEnd(node), block(added, column(children.get(0).start())));
        }
    }

    private void updateSequence(Node node, List<?> wanted) {
        int surplus = node.children().size() - wanted.size();
        int next = 0;
        for (Node child : node.children()) {
            if (surplus > 0 && (next == wanted.size() || !Objects.equals(child.value(), wanted.get(next)))) {
                remove(dash(child), child);
                surplus--;
            } else {
                update(child, wanted.get(next++));
            }
        }
        for (Object added : wanted.subList(next, wanted.size())) {
            int indent = column(dash(node.children().get(0)));
            splice(lineEnd(node), lineEnd(node),
                    "\n" + " ".repeat(indent) + "- " + block(added, indent + 2).stripLeading());
        }
    }

    private void replace(Node node, @Nullable Object wanted) {
        boolean empty = node.start() == node.end();
        int first = empty ? ' ' : text[node.start()];
        String value = (first == '"' || first == '\'') && wanted instanceof String word && word.matches("[\\w.-]+")
                ? Character.toString(first) + word + Character.toString(first)
                : inline(wanted);
        // A block sequence may have the indentation of its key, but no other value may.
        String space = empty || (node.isBlock() && first == '-') ? " " : "";
        splice(node.start(), end(node), space + (node.anchor() == null ? "" : "&" + node.anchor() + " ") + value);
    }

    /** Removes an entry of a block, with the line break before it. */
    private void remove(int start, Node last) {
        splice(beforeSpace(start), lineEnd(last), "");
    }

    private void splice(int from, int to, String replacement) {
        while (copied < from) {
            result.appendCodePoint(text[copied++]);
        }
        result.append(replacement.replace("\n", newline));
        copied = Math.max(copied, to);
    }

    /** A block scalar would otherwise end after its line break. */
    private int end(Node node) {
        return Math.max(node.start(), beforeSpace(node.end()));
    }

    private int beforeSpace(int position) {
        int at = position;
        while (at > 0 && text[at - 1] <= ' ') {
            at--;
        }
        return at;
    }

    private int lineEnd(Node node) {
        int at = end(node);
        while (at < text.length && text[at] != '\n' && text[at] != '\r') {
            at++;
        }
        return at;
    }

    private int column(int position) {
        return position - previous('\n', position) - 1;
    }

    private int dash(Node element) {
        return previous('-', element.start());
    }

    private int previous(char wanted, int position) {
        int at = position - 1;
        while (at >= 0 && text[at] != wanted) {
            at--;
        }
        return at;
    }

    /** Writes what follows a colon. */
    private static String block(@Nullable Object value, int indent) {
        StringBuilder lines = new StringBuilder();
        FlagJson.fields(value).forEach((key, field) -> lines.append('\n').append(" ".repeat(indent))
                .append(inline(key)).append(':').append(block(field, indent + 2)));
        return lines.isEmpty() ? " " + inline(value) : lines.toString();
    }

    private static String inline(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(field -> inline(field.getKey()) + ": " + inline(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(YamlEditor::inline).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String word && PLAIN.matcher(word).matches()
                ? word
                : UNPRINTABLE.matcher(FlagJson.compact(value))
                        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
