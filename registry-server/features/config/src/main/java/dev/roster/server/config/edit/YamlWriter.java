package dev.roster.server.config.edit;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.SourceNode.Style;
import dev.roster.server.config.format.TextQuotes;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringDocuments;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes keys and values as YAML or JSON, with quotes only where they are needed.
 *
 * @param step one level of indentation
 */
record YamlWriter(boolean json, String step) {
    private static final Pattern JSON_LITERAL = Pattern.compile("true|false|-?(0|[1-9][0-9]*)(\\.[0-9]+)?");
    private static final Pattern SIMPLE_KEY = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_./-]*");

    /** Longer values are always quoted, which saves parsing them. */
    private static final int MAX_PLAIN_CHARACTERS = 1000;

    /** Writes a value on one line, in the given style if possible. */
    String scalar(NewValue value, Style style, boolean inFlow) {
        String literal = value.literal();
        if (literal != null) {
            return literal;
        }
        String text = value.text();
        if (style == Style.DOUBLE_QUOTED || !text.codePoints().allMatch(YamlWriter::isVisible)) {
            return quoted(text);
        }
        if (style == Style.SINGLE_QUOTED) {
            return "'" + text.replace("'", "''") + "'";
        }
        boolean possible = !text.isEmpty() && (!json || JSON_LITERAL.matcher(text).matches());
        return possible && readsBack(text, inFlow, value.string()) ? text : quoted(text);
    }

    /** Unquoted, {@code 010} would become 8, {@code on} true and {@code 1.10} 1.1. */
    private static boolean readsBack(String text, boolean inFlow, boolean asString) {
        if (text.length() > MAX_PLAIN_CHARACTERS || "[{&*!".indexOf(text.charAt(0)) >= 0) {
            return false;
        }
        List<SpringDocument> read = SpringDocuments
                .load(DocumentFormat.YAML, inFlow ? "k: [" + text + "]" : "k: " + text).documents();
        SpringDocument.TypedValue value = read.isEmpty() ? null : read.getFirst().values().get(inFlow ? "k[0]" : "k");
        return value != null && value.value().toString().equals(text) && (!asString || value.value() instanceof String);
    }

    String key(String key) {
        return !json && SIMPLE_KEY.matcher(key).matches() && readsBack(key, true, true) ? key : quoted(key);
    }

    /** Unlike {@link TextQuotes}, leaves text in other scripts readable. */
    private String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            if (c != '"' && c != '\\' && isVisible(c)) {
                out.appendCodePoint(c);
            } else {
                String escaped = TextQuotes.quote(json ? DocumentFormat.JSON : DocumentFormat.YAML,
                        Character.toString(c));
                out.append(escaped, 1, escaped.length() - 1);
            }
        });
        return out.append('"').toString();
    }

    static boolean isVisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE, Character.UNASSIGNED ->
                false;
            default -> true;
        };
    }

    /** Writes a value on one line, in braces or brackets if it has children. */
    String flow(NewValue value) {
        if (value.isScalar()) {
            return scalar(value, Style.PLAIN, true);
        }
        boolean list = value.isList();
        return (list ? "[" : "{") + flowEntries(value, list) + (list ? "]" : "}");
    }

    String flowEntries(NewValue value, boolean list) {
        return value.children().entrySet().stream()
                .map(child -> (list ? "" : key(child.getKey()) + ": ") + flow(child.getValue()))
                .collect(Collectors.joining(", "));
    }

    /** Writes the children of a value as lines within braces or brackets, each but the last with its comma. */
    List<String> flowLines(NewValue value, boolean list, String indentation) {
        List<String> lines = new ArrayList<>();
        value.children().forEach((key, child) -> {
            if (!lines.isEmpty()) {
                lines.add(lines.removeLast() + ",");
            }
            String head = indentation + (list ? "" : key(key) + ": ");
            if (child.isScalar()
                    || (child.isList() && child.children().values().stream().allMatch(NewValue::isScalar))) {
                lines.add(head + flow(child));
            } else {
                lines.add(head + (child.isList() ? "[" : "{"));
                lines.addAll(flowLines(child, child.isList(), indentation + step));
                lines.add(indentation + (child.isList() ? "]" : "}"));
            }
        });
        return lines;
    }

    /** Writes the children of a value as indented lines. */
    List<String> block(NewValue value, boolean list, String indentation) {
        List<String> lines = new ArrayList<>();
        value.children().forEach((key, child) -> {
            String head = indentation + (list ? "-" : key(key) + ":");
            if (child.isScalar()) {
                lines.add(head + " " + scalar(child, Style.PLAIN, false));
            } else if (list) {
                List<String> nested = block(child, child.isList(), indentation + "  ");
                lines.add(head + nested.removeFirst().substring(head.length()));
                lines.addAll(nested);
            } else {
                lines.add(head);
                lines.addAll(block(child, child.isList(), indentation + step));
            }
        });
        return lines;
    }
}
