package dev.roster.server.config.edit;

import dev.roster.server.config.edit.PropertyNames.Element;
import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.config.format.SourceNode.Entry;
import dev.roster.server.config.format.SourceNode.Style;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proposes edits of a YAML document. JSON is treated as YAML in flow style. */
final class YamlEditor implements SyntaxEditor {
    /** What means the same in block and flow style. */
    private static final Pattern LITERAL = Pattern.compile("[\\w.+~-]+");

    private final SourceText source;
    private final @Nullable SourceNode root;
    private final boolean first;
    private final YamlWriter writer;

    /** The entries without children. If a name is written twice, as {@code a.b} and below {@code a}, the last wins. */
    private final Map<String, Place> leaves = new HashMap<>();

    /** The keys that lead to each of them. */
    private final Map<String, List<String>> parents = new HashMap<>();

    /** An entry with its property name, and whether it is inside braces or brackets. */
    private record Place(String name, Entry entry, boolean inFlow) {
        SourceNode value() {
            return entry.value();
        }
    }

    /**
     * @param root the document, or null for a new one at the end
     * @param first whether no document is before it
     */
    YamlEditor(SourceText source, @Nullable SourceNode root, boolean first, boolean json) {
        this.source = source;
        this.root = root;
        this.first = first;
        int step = root == null || root.isFlow()
                ? 2
                : root.entries().stream().filter(entry -> entry.value().style() == Style.BLOCK_MAPPING)
                        .map(entry -> column(entry.value().entries().getFirst()) - column(entry)).findFirst().orElse(2);
        this.writer = new YamlWriter(json, " ".repeat(Math.max(1, step)));
        if (root != null) {
            index(root, "", List.of());
        }
    }

    private void index(SourceNode node, String path, List<String> above) {
        for (Entry entry : node.entries()) {
            String name = entry.nameIn(path);
            if (entry.value().entries().isEmpty()) {
                leaves.put(name, new Place(name, entry, node.isFlow()));
                parents.put(name, above);
            } else {
                index(entry.value(), name, Stream.concat(above.stream(), Stream.of(entry.key())).toList());
            }
        }
    }

    private int column(Entry entry) {
        return source.before(entry.start()).length();
    }

    /** Returns the entries that have this name or contain it, in the order of the text. */
    private List<Place> along(String name) {
        List<Place> places = new ArrayList<>();
        if (root != null) {
            collect(root, "", name, places);
        }
        return places;
    }

    private static void collect(SourceNode node, String path, String name, List<Place> places) {
        int rest = name.startsWith(".", path.length()) ? path.length() + 1 : path.length();
        for (Entry entry : node.entries()) {
            if (name.startsWith(entry.key(), rest) && PropertyNames.isAtOrBelow(name, entry.nameIn(path))) {
                places.add(new Place(entry.nameIn(path), entry, node.isFlow()));
                collect(entry.value(), entry.nameIn(path), name, places);
            }
        }
    }

    private @Nullable Place find(String name) {
        return along(name).reversed().stream().filter(place -> place.name().equals(name)).findFirst().orElse(null);
    }

    @Override
    public boolean defines(String name) {
        return find(name) != null;
    }

    @Override
    public NewValue asWritten(String name, NewValue value) {
        Place place = leaves.get(name);
        if (place == null) {
            return value;
        }
        SourceNode node = place.value();
        String text = source.text().substring(node.valueStart(), node.end());
        String literal = switch (node.style()) {
            case FLOW_LIST -> "[]";
            case FLOW_MAPPING -> "{}";
            case PLAIN -> node.start() == node.valueStart() && !(value.string() && text.equals(value.text()))
                    && LITERAL.matcher(text).matches() ? text : null;
            default -> null;
        };
        return value.as(new NewValue.Written(literal, Stream
                .concat(parents.getOrDefault(name, List.of()).stream(), Stream.of(place.entry().key())).toList()));
    }

    @Override
    public List<Edit> set(String name, NewValue value) {
        Place place = leaves.get(name);
        return place == null ? insert(name, value) : overwrite(place, value);
    }

    @Override
    public List<Edit> replace(String name, Map<String, NewValue> values) {
        Place place = find(name);
        return place == null ? insert(name, NewValue.of(name, values)) : overwrite(place, NewValue.of(name, values));
    }

    @Override
    public List<Edit> setAll(Map<String, Map<String, NewValue>> units) {
        List<Splice> splices = new ArrayList<>();
        // Where a mapping and its parent end in the same line, the inner entries must come first.
        Map<String, Insertion> insertions = new TreeMap<>(Comparator.reverseOrder());
        units.forEach((name, values) -> {
            Place place = leaves.containsKey(name) ? leaves.get(name) : find(name);
            if (place == null) {
                Insertion one = insertion(name, NewValue.of(name, values));
                insertions.merge(one.parent == null ? "" : one.parent.name(), one, Insertion::plus);
            } else {
                splices.addAll(overwrite(place, NewValue.of(name, values)).getFirst().splices());
            }
        });
        insertions.values().forEach(one -> splices.addAll(insert(one).getFirst().splices()));
        return List.of(source.with(splices));
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<Edit> overwrite(Place place, NewValue value) {
        SourceNode old = place.value();
        boolean inFlow = place.inFlow() || (old.isFlow() && !value.isScalar());
        if (!value.isScalar() && !inFlow) {
            String indentation = " ".repeat(old.isBlock() && old.isList() == value.isList()
                    ? column(old.entries().getFirst())
                    : column(place.entry()) + writer.step().length());
            return List.of(write(place, anchorOf(old), writer.block(value, value.isList(), indentation)));
        }
        String text = value.isScalar() ? writer.scalar(value, old.style(), inFlow) : writer.flow(value);
        List<Edit> proposals = new ArrayList<>();
        if (old.style() == Style.BLOCK_SCALAR) {
            proposals.addAll(blockScalar(place, value.text()));
        } else if (!old.isBlock() && old.valueStart() < old.end()) {
            proposals.add(source.with(new Splice(old.valueStart(), old.end(), text)));
        }
        proposals.add(write(place, anchorOf(old) + " " + text, List.of()));
        return proposals;
    }

    private static String anchorOf(SourceNode node) {
        return node.anchor().isEmpty() ? "" : " &" + node.anchor();
    }

    /** Replaces everything after the colon or dash. A comment at the end of the first line stays. */
    private Edit write(Place place, String head, List<String> below) {
        SourceNode old = place.value();
        int from = place.entry().indicatorEnd();
        int headEnd = old.end();
        if (old.style() == Style.BLOCK_SCALAR) {
            headEnd = headerEnd(old);
        } else if (old.isBlock() && source.lineEnd(from) < old.valueStart()) {
            headEnd = source.endsLine(from) ? from : source.lineEnd(from);
        }
        StringBuilder lines = new StringBuilder();
        below.forEach(line -> lines.append(source.newline(from)).append(line));
        int lineEnd = source.lineEnd(headEnd);
        int end = old.isBlock() ? source.lineEnd(old.end()) : Math.max(lineEnd, old.end());
        return source.with(new Splice(from, headEnd, head), new Splice(lineEnd, end, lines.toString()));
    }

    private int headerEnd(SourceNode blockScalar) {
        int at = blockScalar.valueStart() + 1;
        while (!source.endsLine(at)) {
            at++;
        }
        return at;
    }

    /** Keeps a block scalar one. Folded style stays only for a single line, since it would join several. */
    private List<Edit> blockScalar(Place place, String text) {
        if (text.isBlank() || !text.codePoints().allMatch(c -> c == '\n' || c == '\t' || YamlWriter.isVisible(c))) {
            return List.of();
        }
        SourceNode old = place.value();
        int body = source.nextLine(old.valueStart());
        String indentation = body < old.end() && !source.after(body).isBlank()
                ? source.indentation(body)
                : " ".repeat(column(place.entry())) + writer.step();
        List<String> lines = text.lines().map(line -> line.isEmpty() ? "" : indentation + line).toList();
        String style = lines.size() == 1 && source.text().startsWith(">", old.valueStart()) ? ">" : "|";
        String chomping = text.endsWith("\n\n") ? "+" : text.endsWith("\n") ? "" : "-";
        String before = source.text().substring(place.entry().indicatorEnd(), old.valueStart());
        return List.of(write(place, before + style + chomping, lines));
    }

    /**
     * New entries of a mapping or list, in two spellings.
     *
     * @param parent null for the document itself
     */
    private record Insertion(@Nullable Place parent, NewValue nested, NewValue dotted) {

        Insertion plus(Insertion other) {
            nested.addAll(other.nested);
            dotted.addAll(other.dotted);
            return this;
        }
    }

    private List<Edit> insert(String name, NewValue value) {
        return insert(insertion(name, value));
    }

    /** Finds the innermost mapping or list that can take a property. */
    private Insertion insertion(String name, NewValue value) {
        // If the name already has children, its value needs a dotted key further out.
        int needed = defines(name) ? 2 : 1;
        // Programs other than Spring read JSON too, so its keys stay as they are written.
        boolean exact = writer.json() && needed == 1 && value.writtenKeys(name, 0, name.length()) != null;
        Place parent = along(name).reversed().stream()
                .filter(place -> PropertyNames.segments(name.substring(place.name().length())).size() >= needed)
                .filter(place -> !exact || value.writtenKeys(name, place.name().length(), name.length()) != null)
                .filter(place -> place.value().isMapping() || place.value().isList() || isEmpty(place.value())
                        || place.value().style() == Style.ALIAS)
                .max(Comparator.comparingInt(place -> place.name().length())).orElse(null);
        int from = parent == null ? 0 : parent.name().length();
        if (exact) {
            List<String> written = value.keys(name, from, name.length());
            return new Insertion(parent, value.below(written), value.below(written));
        }
        List<String> keys = PropertyNames.segments(name.substring(from));
        int list = keys.contains("[0]") ? Math.max(1, keys.indexOf("[0]")) : keys.size();
        return new Insertion(parent, value.below(keys),
                value.below(keys.subList(list, keys.size())).below(List.of(PropertyNames.join(keys.subList(0, list)))));
    }

    private List<Edit> insert(Insertion insertion) {
        NewValue nested = insertion.nested;
        NewValue dotted = insertion.dotted;
        Place parent = insertion.parent;
        if (root == null) {
            List<String> lines = writer.block(nested, false, "");
            Edit alone = source.with(source.append(lines));
            lines.addFirst("---");
            Edit separated = source.with(source.append(lines));
            return first ? List.of(alone, separated) : List.of(separated);
        }
        SourceNode node = parent == null ? root : parent.value();
        if (parent != null && node.entries().isEmpty()) {
            return node.style() == Style.ALIAS ? extend(parent, nested, dotted) : overwrite(parent, nested);
        }
        if (node.isList()) {
            return append(node, nested);
        }
        boolean usesDots = node.entries().stream().anyMatch(entry -> entry.key().contains("."));
        List<Edit> proposals = new ArrayList<>(append(node, usesDots ? dotted : nested));
        proposals.addAll(append(node, usesDots ? nested : dotted));
        return proposals;
    }

    private static boolean isEmpty(SourceNode node) {
        return node.valueStart() == node.end();
    }

    /** Turns an alias of a mapping into a merge, so that one entry can differ. */
    private List<Edit> extend(Place alias, NewValue nested, NewValue dotted) {
        String merge = "<<: " + source.text().substring(alias.value().start(), alias.value().end());
        String indentation = " ".repeat(column(alias.entry())) + writer.step();
        List<Edit> proposals = new ArrayList<>();
        for (NewValue value : List.of(nested, dotted)) {
            List<String> lines = writer.block(value, false, indentation);
            lines.addFirst(indentation + merge);
            proposals.add(alias.inFlow()
                    ? write(alias, " {" + merge + ", " + writer.flowEntries(value, false) + "}", List.of())
                    : write(alias, "", lines));
        }
        return proposals;
    }

    private List<Edit> append(SourceNode node, NewValue value) {
        if (node.isFlow()) {
            return List.of(appendInFlow(node, writer.flowEntries(value, node.isList())));
        }
        Entry last = node.entries().getLast();
        List<String> lines = writer.block(value, node.isList(), " ".repeat(column(last)));
        // A line end after a block scalar at the very end of the text would become part of its value.
        return List.of(source.with(source.insertBelow(node.end(), lines)),
                source.with(source.insertAbove(Comment.of(source, last, "#", -1).top(), lines)));
    }

    private Edit appendInFlow(SourceNode node, String entry) {
        if (node.entries().isEmpty()) {
            return source.with(new Splice(node.valueStart() + 1, node.valueStart() + 1, entry));
        }
        Entry last = node.entries().getLast();
        int end = last.value().end();
        int comma = YamlRemoval.commaAfter(source, last);
        if (!source.startsLine(last.start()) || !source.endsLine(comma < 0 ? end : comma + 1)) {
            return source.with(new Splice(end, end, ", " + entry));
        }
        String line = source.indentation(last.start()) + entry;
        return comma < 0
                ? source.with(new Splice(end, end, ","), source.insertBelow(end, List.of(line)))
                : source.with(source.insertBelow(comma, List.of(line + ",")));
    }

    @Override
    public List<Edit> delete(String name, boolean single, @Nullable Element element) {
        return remove((child, entry) -> single
                ? child.equals(name) && entry.value().entries().isEmpty()
                : PropertyNames.isAtOrBelow(child, name));
    }

    @Override
    public List<Edit> deleteAll(Set<String> names) {
        return remove((child, entry) -> names.contains(child)
                && (entry.value().entries().isEmpty() || entry.value().isList()));
    }

    private List<Edit> remove(BiPredicate<String, Entry> goes) {
        return root == null ? List.of() : source.without(new YamlRemoval(source, goes).from(root));
    }

    @Override
    public @Nullable Comment comment(String name) {
        Place place = writer.json() ? null : leaves.containsKey(name) ? leaves.get(name) : find(name);
        if (place == null || !source.follows(place.entry().start(), " \t-")) {
            return null;
        }
        if (place.value().isBlock()) {
            return Comment.of(source, place.entry(), "#", -1);
        }
        int end = place.value().style() == Style.BLOCK_SCALAR ? headerEnd(place.value()) : place.value().end();
        int next = source.skipBlanks(end);
        if (place.inFlow() && source.text().startsWith(",", next)) {
            next = source.skipBlanks(next + 1);
        }
        return source.endsLine(next)
                ? Comment.of(source, place.entry(), "#", source.text().startsWith("#", next) ? next : -1)
                : null;
    }
}
