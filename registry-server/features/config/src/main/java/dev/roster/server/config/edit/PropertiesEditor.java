package dev.roster.server.config.edit;

import dev.roster.server.config.edit.PropertyNames.Element;
import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.config.format.SourceNode.Entry;
import dev.roster.server.config.format.TextQuotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Proposes edits of a document in the properties format. */
final class PropertiesEditor implements SyntaxEditor {

    /** The suffix of a key whose value is a comma-separated list. */
    private static final String LIST = "[]";

    private static final Pattern SEPARATOR = Pattern.compile("(?<![\\\\ \\t])[ \\t]*+[=:][ \\t]*+$");
    private static final Pattern SPECIAL_IN_KEY = Pattern.compile("[ =:]|^[#!]");

    private final SourceText source;
    private final List<Entry> entries;
    private final Map<String, Entry> byKey = new HashMap<>();
    private final boolean first;

    /**
     * @param root the document, or null for a new one at the end
     * @param first whether no document is before it
     */
    PropertiesEditor(SourceText source, @Nullable SourceNode root, boolean first) {
        this.source = source;
        this.entries = root == null ? List.of() : root.entries();
        this.first = first;
        entries.forEach(entry -> byKey.put(entry.key(), entry));
    }

    @Override
    public List<Edit> set(String name, NewValue value) {
        Entry entry = byKey.get(name);
        if (entry != null) {
            return List.of(source.with(write(entry, escape(value.text()))));
        }
        Entry list = listOf(name);
        if (list == null) {
            return insert(name, List.of(line(name, value)), List.of());
        }
        List<Splice> elements = elements(list);
        int index = PropertyNames.elements(name).getLast().index();
        String text = escape(value.text()).replace(",", "\\,");
        if (index < elements.size()) {
            Splice old = elements.get(index);
            return List.of(source.with(new Splice(old.start(), old.end(), text)));
        }
        String comma = elements.size() > 1 && source.text().startsWith(", ", elements.getFirst().end()) ? ", " : ",";
        return List.of(source.with(new Splice(elements.getLast().end(), list.value().end(), comma + text)));
    }

    private Splice write(Entry entry, String text) {
        SourceNode old = entry.value();
        String key = source.text().substring(entry.start(), old.start());
        boolean bare = !SEPARATOR.matcher(key).find()
                && (old.start() == old.end() || text.startsWith("=") || text.startsWith(":"));
        return new Splice(old.start(), old.end(), bare ? "=" + text : text);
    }

    @Override
    public List<Edit> replace(String name, Map<String, NewValue> values) {
        List<String> lines = values.entrySet().stream().map(value -> line(value.getKey(), value.getValue())).toList();
        return insert(name, lines, below(name));
    }

    @Override
    public List<Edit> setAll(Map<String, Map<String, NewValue>> units) {
        if (entries.isEmpty()) {
            return insert("", units.values().stream().flatMap(values -> values.entrySet().stream())
                    .map(value -> line(value.getKey(), value.getValue())).toList(), List.of());
        }
        List<Splice> splices = new ArrayList<>();
        units.forEach((name, values) -> {
            NewValue single = values.size() == 1 ? values.get(name) : null;
            List<Edit> edits = single == null ? replace(name, values) : set(name, single);
            // Only the last way to remove lines leaves the rest of the text alone.
            splices.addAll((single == null && !below(name).isEmpty() ? edits.getLast() : edits.getFirst()).splices());
        });
        return List.of(source.with(splices));
    }

    @Override
    public List<Edit> deleteAll(Set<String> names) {
        return source.without(entries.stream()
                .filter(entry -> names.contains(entry.key())
                        || PropertyNames.elements(entry.key()).stream()
                                .anyMatch(element -> names.contains(element.list())))
                .map(entry -> source.removeLines(entry.start(), entry.value().end())).toList());
    }

    /** Inserts lines in place of the first replaced entry, or else after the entry with the most similar name. */
    private List<Edit> insert(String name, List<String> lines, List<Entry> replaced) {
        if (entries.isEmpty()) {
            List<String> document = new ArrayList<>(first ? List.of() : List.of("", "#---"));
            document.addAll(lines);
            return List.of(source.with(source.append(document)));
        }
        if (!replaced.isEmpty()) {
            List<Splice> splices = new ArrayList<>(List.of(source.insertAbove(replaced.getFirst().start(), lines)));
            replaced.forEach(entry -> splices.add(source.removeLines(entry.start(), entry.value().end())));
            return source.without(splices);
        }
        Entry nearest = entries.getLast();
        for (int length = 1; length < name.length(); length++) {
            String parent = name.substring(0, length);
            if (PropertyNames.isBelow(name, parent)) {
                nearest = entries.reversed().stream().filter(entry -> PropertyNames.isAtOrBelow(entry.key(), parent))
                        .findFirst().orElse(nearest);
            }
        }
        return List.of(source.with(source.insertBelow(nearest.value().end(), lines)),
                source.with(source.insertAbove(Comment.of(source, nearest, "#!", -1).top(), lines)));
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
        return key + separator + escape(value.text());
    }

    private static String escape(String text) {
        return TextQuotes.quote(DocumentFormat.PROPERTIES, text);
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Edit> delete(String name, boolean single, @Nullable Element element) {
        List<Entry> removed = below(name).stream().filter(entry -> !single || entry.key().equals(name)).toList();
        Entry list = listOf(name);
        if (removed.isEmpty() && list != null && element != null) {
            List<Splice> elements = elements(list);
            int index = PropertyNames.elements(name).getLast().index();
            if (elements.size() > 1) {
                return List.of(source.with(index == 0
                        ? new Splice(elements.getFirst().start(), elements.get(1).start(), "")
                        : new Splice(elements.get(index - 1).end(), elements.get(index).end(), "")));
            }
            removed = List.of(list);
        }
        List<Splice> lines = new ArrayList<>();
        for (Entry entry : entries) {
            String renumbered = element == null ? entry.key() : element.renumber(entry.key());
            if (!renumbered.equals(entry.key()) && source.text().startsWith(entry.key(), entry.start())) {
                lines.add(new Splice(entry.start(), entry.start() + entry.key().length(), renumbered));
            }
        }
        // An empty line keeps a comment above apart from a document separator below.
        List<Splice> emptied = new ArrayList<>(lines);
        for (Entry entry : removed) {
            lines.add(source.removeLines(entry.start(), entry.value().end()));
            emptied.add(new Splice(source.lineStart(entry.start()), entry.value().end(), ""));
        }
        List<Edit> proposals = new ArrayList<>(source.without(lines));
        proposals.add(source.with(emptied));
        return proposals;
    }

    private List<Entry> below(String name) {
        return entries.stream().filter(entry -> PropertyNames.isAtOrBelow(entry.key(), name)).toList();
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
    public boolean defines(String name) {
        return true;
    }

    @Override
    public @Nullable Comment comment(String name) {
        Entry entry = byKey.get(name);
        if (entry == null && name.endsWith("[0]")) {
            entry = listOf(name);
        }
        return entry == null ? null : Comment.of(source, entry, "#!", -1);
    }
}
