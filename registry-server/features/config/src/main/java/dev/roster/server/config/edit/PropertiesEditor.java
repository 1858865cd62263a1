package dev.roster.server.config.edit;

import dev.roster.server.config.edit.PropertyNames.Element;
import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.edit.SyntaxEditor.Put;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.config.format.SourceNode.Entry;
import dev.roster.server.config.format.TextQuotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proposes edits of a document in the properties format. */
final class PropertiesEditor implements SyntaxEditor {

    /** The suffix of a key whose value is a comma-separated list. */
    private static final String LIST = "[]";

    private static final Pattern SEPARATOR = Pattern.compile("(?<![\\\\ \\t])[ \\t]*+[=:][ \\t]*+$");
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\u\\p{XDigit}{4}");
    private static final Pattern SPECIAL_IN_KEY = Pattern.compile("[ =:]|^[#!]");

    private final SourceText source;
    private final List<Entry> entries;
    private final Map<String, Entry> byKey = new HashMap<>();
    /** The entries at or below each name. */
    private final Map<String, List<Entry>> below = new HashMap<>();
    private final boolean first;
    private final boolean escapesUnicode;

    /**
     * @param root the document, or null for a new one at the end
     * @param first whether no document is before it
     */
    PropertiesEditor(SourceText source, @Nullable SourceNode root, boolean first) {
        this.source = source;
        this.entries = root == null ? List.of() : root.entries();
        this.first = first;
        this.escapesUnicode = root != null
                && UNICODE_ESCAPE.matcher(source.text()).region(root.start(), root.end()).find()
                && source.text().substring(root.start(), root.end()).chars().allMatch(c -> c < 0x80);
        for (Entry entry : entries) {
            byKey.put(entry.key(), entry);
            PropertyNames.lineage(entry.key())
                    .forEach(name -> below.computeIfAbsent(name, _ -> new ArrayList<>()).add(entry));
        }
    }

    @Override
    public List<Edit> put(List<Put> puts) {
        if (entries.isEmpty()) {
            List<String> document = new ArrayList<>(first ? List.of() : List.of("", "#---"));
            puts.forEach(put -> document.addAll(lines(put)));
            return List.of(new Edit(source.append(document)));
        }
        return Edit.together(puts.stream().map(this::put).toList());
    }

    private List<Edit> put(Put put) {
        String name = put.name();
        NewValue value = put.values().size() == 1 ? put.values().get(name) : null;
        Entry entry = byKey.get(name);
        if (value != null && entry != null) {
            return List.of(new Edit(write(entry, escape(value))));
        }
        Entry list = listOf(name);
        if (value == null || list == null) {
            return insert(put);
        }
        List<Splice> elements = elements(list);
        int index = PropertyNames.elements(name).getLast().index();
        String text = escape(value).replace(",", "\\,");
        if (index < elements.size()) {
            Splice old = elements.get(index);
            return List.of(new Edit(new Splice(old.start(), old.end(), text)));
        }
        String comma = elements.size() > 1 && source.text().startsWith(", ", elements.getFirst().end()) ? ", " : ",";
        return List.of(new Edit(new Splice(elements.getLast().end(), list.value().end(), comma + text)));
    }

    private Splice write(Entry entry, String text) {
        SourceNode old = entry.value();
        String key = source.text().substring(entry.start(), old.start());
        boolean bare = !SEPARATOR.matcher(key).find()
                && (old.start() == old.end() || text.startsWith("=") || text.startsWith(":"));
        return new Splice(old.start(), old.end(), bare ? "=" + text : text);
    }

    /** Inserts lines in place of a list or value of that name, before the neighbor, or after the most similar name. */
    private List<Edit> insert(Put put) {
        List<String> lines = lines(put);
        String name = put.name();
        boolean isList = below.containsKey(name + "[0]") || byKey.containsKey(name + LIST);
        List<Entry> replaced = below.getOrDefault(name, List.of()).stream()
                .filter(entry -> entry.key().equals(name) || (isList && entry.key().startsWith(name + "["))).toList();
        if (!replaced.isEmpty()) {
            return List.of(new Edit(Stream.concat(Stream.of(source.insertAbove(replaced.getFirst().start(), lines)),
                    replaced.stream().map(entry -> source.removeLines(entry.start(), entry.value().end()))).toList()));
        }
        Entry next = put.precedes() && put.neighbor() != null ? entryOf(put.neighbor()) : null;
        Entry nearest = next != null
                ? next
                : PropertyNames.lineage(name).reversed().stream().map(below::get).filter(Objects::nonNull).findFirst()
                        .orElse(entries).getLast();
        Edit above = new Edit(source.insertAbove(Comment.of(source, nearest, "#!", -1).top(), lines));
        return next != null
                ? List.of(above)
                : List.of(new Edit(source.insertBelow(nearest.value().end(), lines)), above);
    }

    private List<String> lines(Put put) {
        return put.values().entrySet().stream().map(value -> line(value.getKey(), value.getValue())).toList();
    }

    /** Writes a line with the separator that the document uses. */
    private String line(String name, NewValue value) {
        String separator = "=";
        if (!entries.isEmpty()) {
            Entry model = entries.getFirst();
            Matcher used = SEPARATOR.matcher(source.text().substring(model.start(), model.value().start()));
            separator = used.find() && used.group().length() <= 3 ? used.group() : separator;
        }
        String key = SPECIAL_IN_KEY.matcher(name.replace("\\", "\\\\")).replaceAll("\\\\$0");
        return key + separator + escape(value);
    }

    /** A file that uses Unicode escapes may also be read as ISO 8859-1, so it gets more of them. */
    private String escape(NewValue value) {
        String text = Objects.requireNonNullElseGet(value.literal(),
                () -> TextQuotes.quote(DocumentFormat.PROPERTIES, value.text()));
        return escapesUnicode
                ? text.chars().mapToObj(c -> c < 0x80 ? Character.toString(c) : "\\u%04x".formatted(c))
                        .collect(Collectors.joining())
                : text;
    }

    @Override
    public @Nullable String literal(String name) {
        return Optional.ofNullable(byKey.get(name))
                .map(entry -> source.text().substring(entry.value().start(), entry.value().end()))
                .filter(text -> text.lines().count() == 1 && !text.endsWith("\\")).orElse(null);
    }

    @Override
    public List<Edit> remove(Set<String> names, Set<String> emptied, @Nullable Element element) {
        Entry list = element == null || emptied.contains(element.list()) ? null : listOf(element.name());
        if (list != null && element != null) {
            List<Splice> elements = elements(list);
            int index = Math.min(element.index(), elements.size() - 1);
            return List.of(new Edit(index == 0 && elements.size() > 1
                    ? new Splice(elements.getFirst().start(), elements.get(1).start(), "")
                    : new Splice(elements.get(Math.max(0, index - 1)).end(), elements.get(index).end(), "")));
        }
        List<Entry> removed = entries.stream()
                .filter(entry -> names.contains(entry.key()) || emptied.contains(entry.key().replace(LIST, "")))
                .toList();
        List<Splice> lines = new ArrayList<>();
        for (Entry entry : entries) {
            String renumbered = element == null ? entry.key() : element.renumber(entry.key());
            if (!renumbered.equals(entry.key()) && source.text().startsWith(entry.key(), entry.start())) {
                lines.add(new Splice(entry.start(), entry.start() + entry.key().length(), renumbered));
            }
        }
        // An empty line keeps a comment above apart from a document separator below.
        List<Splice> blanked = new ArrayList<>(lines);
        for (Entry entry : removed) {
            lines.add(source.removeLines(entry.start(), entry.value().end()));
            blanked.add(new Splice(source.lineStart(entry.start()), entry.value().end(), ""));
        }
        return List.of(new Edit(lines), new Edit(blanked));
    }

    /** Returns the comma-separated list that a name is an element of. */
    private @Nullable Entry listOf(String name) {
        List<Element> elements = PropertyNames.elements(name);
        return elements.isEmpty() || !elements.getLast().name().equals(name)
                ? null
                : byKey.get(elements.getLast().list() + LIST);
    }

    /** Returns where the elements of a comma-separated list are. A trailing comma adds none. */
    private List<Splice> elements(Entry list) {
        List<Splice> elements = new ArrayList<>();
        int start = list.value().start();
        int end = list.value().end();
        for (int at = start; at < end; at += source.text().charAt(at) == '\\' ? 2 : 1) {
            if (source.text().charAt(at) == ',') {
                elements.add(new Splice(start, at, ""));
                start = source.skipBlanks(at + 1);
            }
        }
        if (start < end || elements.isEmpty()) {
            elements.add(new Splice(start, end, ""));
        }
        return elements;
    }

    @Override
    public @Nullable Comment comment(String name) {
        Entry entry = entryOf(name);
        return entry == null ? null : Comment.of(source, entry, "#!", -1);
    }

    /** Returns the entry that begins with a property or list. */
    private @Nullable Entry entryOf(String name) {
        return Stream.of(name, name + "[0]", name + LIST, name.replaceFirst("\\[0]$", LIST)).map(byKey::get)
                .filter(Objects::nonNull).findFirst().orElse(null);
    }
}
