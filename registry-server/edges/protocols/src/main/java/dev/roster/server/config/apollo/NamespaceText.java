package dev.roster.server.config.apollo;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.edit.PropertyEdits;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.transfer.PropertiesText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A document as the keys and values of an Apollo namespace. Secrets stay encrypted, so that a value which is read and
 * written back remains a secret.
 *
 * @param isFile whether the whole document is the value of the key {@code content}
 */
public record NamespaceText(ItemKey item, boolean isFile, DocumentFormat format, String content) {

    private static final Pattern COMMENT = Pattern.compile("\\s*[#!](?!---).*");

    /**
     * What Apollo calls an item.
     *
     * @param comment the comment lines directly above a property, or empty
     */
    public record Entry(String key, String value, String comment) {}

    /** Returns the entries by key, in the order of the document. */
    public Map<String, Entry> entries() {
        if (isFile) {
            return content.isEmpty()
                    ? Map.of()
                    : Map.of(ApolloConfigs.CONTENT, new Entry(ApolloConfigs.CONTENT, content, ""));
        }
        List<String> lines = content.lines().toList();
        Map<String, Entry> entries = new LinkedHashMap<>();
        ApolloConfigs.properties(item, format, content).forEach(property -> {
            int line = property.line() - 1;
            String comment = format != DocumentFormat.PROPERTIES
                    ? ""
                    : lines.subList(commentStart(lines, line), line).stream()
                            .map(one -> one.strip().substring(1).strip()).collect(Collectors.joining("\n"));
            entries.put(property.path(), new Entry(property.path(), property.value(), comment));
        });
        return entries;
    }

    /** Returns the document with an entry set. A secret property stays secret, and an empty comment keeps the old one. */
    public String with(Entry entry) {
        if (isFile) {
            if (!entry.key.equals(ApolloConfigs.CONTENT)) {
                throw new InvalidArgumentException("key", entry.key, "content, the only key of a file");
            }
            return entry.value;
        }
        Entry old = entries().get(entry.key);
        String value = SecretText.replacing(old == null ? null : old.value, entry.value);
        if (format != DocumentFormat.PROPERTIES) {
            return PropertyEdits.of(format, content).set(PropertyEdits.WINNING, entry.key, value).content();
        }
        PropertiesText text = new PropertiesText();
        text.addComment(entry.comment);
        text.add(entry.key, value);
        return replace(entry.key, text.toString().lines().toList(), !entry.comment.isEmpty());
    }

    /** Returns the document without one of its keys. */
    public String without(String key) {
        if (isFile) {
            return "";
        }
        return format == DocumentFormat.PROPERTIES
                ? replace(key, List.of(), true)
                : PropertyEdits.of(format, content).delete(PropertyEdits.WINNING, key).content();
    }

    /** Unlike {@link PropertyEdits}, takes keys literally: Apollo has neither relaxed binding nor lists. */
    private String replace(String key, List<String> replacement, boolean withComment) {
        List<String> lines = new ArrayList<>(content.lines().toList());
        if (!lines.isEmpty() && continues(lines.getLast())) {
            lines.add("");
        }
        List<Integer> starts = ApolloConfigs.properties(item, format, content)
                .filter(property -> property.path().equals(key)).map(property -> property.line() - 1).toList();
        for (int start : starts.reversed()) {
            int last = start;
            while (continues(lines.get(last))) {
                last++;
            }
            List<String> old = lines.subList(withComment ? commentStart(lines, start) : start, last + 1);
            old.clear();
            old.addAll(replacement);
        }
        if (starts.isEmpty()) {
            lines.addAll(replacement);
        }
        String end = content.contains("\r\n") ? "\r\n" : "\n";
        return lines.stream().map(line -> line + end).collect(Collectors.joining());
    }

    private static int commentStart(List<String> lines, int line) {
        int start = line;
        while (start > 0 && COMMENT.matcher(lines.get(start - 1)).matches()
                && (start == 1 || !continues(lines.get(start - 2)))) {
            start--;
        }
        return start;
    }

    private static boolean continues(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }
}
