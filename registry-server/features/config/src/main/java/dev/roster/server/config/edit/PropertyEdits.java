package dev.roster.server.config.edit;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.edit.PropertyEditException.Reason;
import dev.roster.server.config.edit.PropertyNames.Element;
import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SyntaxEditor.Put;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.SourceNode;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringDocuments;
import dev.roster.server.config.spring.SpringName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text in YAML, JSON or properties whose properties can be edited one by one. An edit returns a new instance in which
 * only the lines of that property differ. Each result is loaded with Spring Boot: unless exactly the intended properties
 * changed, the edit throws {@link PropertyEditException}. Not thread-safe.
 *
 * <p>Documents are numbered from 0, as in {@link SpringDocuments}. The number after the last one starts a new document.
 * A document that loses its last property no longer counts, so later ones move up. Values are text, as an application
 * reads them. Secrets are values like any other: pass {@code {secret}…}, and publish the result as usual.
 */
public final class PropertyEdits {

    /** In place of a document's number: among those without conditions, the one in which a property wins, or else the first. */
    public static final int WINNING = Integer.MIN_VALUE;

    public static final int MAX_NAME_CHARACTERS = 1000;
    public static final int MAX_COMMENT_CHARACTERS = 4000;

    /**
     * Limit (Configuration): Characters parsed for the property edits of a request.
     *
     * <p>Bounds the CPU time of a chain of edits, each of which parses the text again: 16 edits of the largest item.
     */
    private static final long MAX_PARSED_CHARACTERS = 16L * 1024 * 1024;

    /** What an edit costs at least, in characters. */
    private static final int MIN_COST = 2048;

    /** What a property costs at least, because aliases can make a short text expensive. */
    private static final int PROPERTY_COST = 16;

    /** How Spring Boot reads a key without a value, an empty list and an empty mapping. */
    static final Set<String> EMPTY = Set.of("", "[]", "{}");

    final DocumentFormat format;
    private final SourceText source;
    private final List<SpringDocument> documents;
    private final Map<Integer, SyntaxEditor> editors = new HashMap<>();
    private @Nullable List<SourceNode> roots;
    private long parsed;

    /** The names by which earlier edits have set properties. */
    private final Map<Assigned, String> assigned;

    private record Assigned(int document, String name) {}

    private PropertyEdits(DocumentFormat format, String content, List<SpringDocument> documents, long parsed,
            Map<Assigned, String> assigned) {
        this.assigned = assigned;
        this.format = format;
        this.source = new SourceText(content);
        this.documents = documents;
        this.parsed = parsed;
    }

    /** Returns whether texts of a format can be edited. */
    public static boolean supports(DocumentFormat format) {
        return format == DocumentFormat.YAML || format == DocumentFormat.PROPERTIES || format == DocumentFormat.JSON;
    }

    /**
     * Reads a text.
     *
     * @throws PropertyEditException if the format is not supported, or the text is invalid or has too many properties
     */
    public static PropertyEdits of(DocumentFormat format, String content) {
        SpringDocuments loaded = supports(format) && format.check(content, false).isEmpty()
                ? SpringDocuments.load(format, content)
                : null;
        if (loaded == null || !loaded.complete()) {
            throw new PropertyEditException(Reason.UNREADABLE, "");
        }
        return new PropertyEdits(format, content, loaded.documents(), 0, Map.of());
    }

    public String content() {
        return source.text();
    }

    /** Returns the text as Spring Boot reads it. */
    public List<SpringDocument> documents() {
        return documents;
    }

    /** Returns the comment of a property; empty if the property cannot have one. */
    public Optional<String> commentOf(int document, String name) {
        return Optional.ofNullable(editor(document, name).comment(name)).map(Comment::text);
    }

    /** Changes a property, which may be spelled differently (relaxed binding), or adds it. A secret stays one. */
    public PropertyEdits set(int number, String name, String value) {
        int document = resolve(number, name);
        String written = spelling(document, name);
        if (number == WINNING && document > 0 && !sets(document, name)) {
            IntStream.range(0, document).filter(earlier -> sets(earlier, name)).findFirst().ifPresent(profile -> {
                throw new PropertyEditException(Reason.SHARED, name, List.of("its value in document " + (profile + 1)));
            });
        }
        PropertyEdits result = set(document,
                new Put(written, NewValue.of(SecretText.replacing(values(document).get(written), value), false)));
        Map<Assigned, String> names = new HashMap<>(assigned);
        names.put(new Assigned(document, written), name);
        return new PropertyEdits(format, result.content(), result.documents, result.parsed, names);
    }

    /** Adds a property that the document does not have in any spelling. */
    public PropertyEdits add(int number, String name, String value) {
        int document = resolve(number, name);
        String written = spelling(document, name);
        if (values(document).containsKey(written)) {
            throw new PropertyEditException(Reason.EXISTS, name, written.equals(name) ? List.of() : List.of(written));
        }
        return set(number, name, value);
    }

    private PropertyEdits set(int document, Put put) {
        String name = put.name();
        String value = NewValue.of(name, put.values()).text();
        Map<String, String> wanted = values(document);
        requireEffect(document, name);
        if (value.equals(wanted.get(name))) {
            return this;
        }
        SyntaxEditor editor = editor(document, name);
        if (!wanted.containsKey(name)) {
            checkNew(name, wanted);
        }
        for (Element element : PropertyNames.elements(name)) {
            if (has(wanted, element.at(0)) && !editor.defines(element.at(0))) {
                throw new PropertyEditException(Reason.INHERITED, name);
            }
        }
        if (!wanted.containsKey(name) && has(wanted, name + "[0]")) {
            // A comma-separated value takes the place of a list.
            wanted.keySet().removeIf(other -> other.startsWith(name + "["));
        }
        wanted.put(name, value);
        return verified(document, name, editor.put(List.of(put)), List.of(wanted));
    }

    /** Rejects a value that no application would get. */
    private void requireEffect(int document, String name) {
        Map<String, String> own = values(document);
        for (Element element : PropertyNames.elements(name)) {
            if (!EMPTY.contains(own.getOrDefault(element.list(), "")) && !own.containsKey(name)) {
                throw new PropertyEditException(Reason.OVERRIDDEN, name, List.of(element.list()));
            }
        }
        // Conditions and imports belong to their document.
        for (int later = document + 1; later < documents.size()
                && !Setting.identity(name).startsWith("spring.config."); later++) {
            if (conditions(document).entrySet().containsAll(conditions(later).entrySet()) && sets(later, name)) {
                throw new PropertyEditException(Reason.OVERRIDDEN, name, List.of("document " + (later + 1)));
            }
        }
    }

    private Map<String, String> conditions(int document) {
        return Setting.conditions(documents.get(document));
    }

    /** Returns whether a document has a property, or the list that it is in. */
    private boolean sets(int document, String name) {
        return Stream.concat(Stream.of(name), PropertyNames.elements(name).stream().map(Element::list))
                .map(Setting::identity).anyMatch(Setting.of(documents.get(document))::containsKey);
    }

    /** A document for some profiles is chosen only if it is the first, and either has the property or no other would do. */
    private int resolve(int document, String name) {
        if (document != WINNING) {
            return document;
        }
        List<Integer> always = IntStream.range(0, documents.size()).filter(one -> conditions(one).isEmpty()).boxed()
                .toList();
        Predicate<Integer> has = one -> sets(one, name) || has(values(one), spelling(one, name));
        return always.reversed().stream().filter(has).findFirst()
                .orElseGet(() -> always.isEmpty() || has.test(0) ? 0 : always.getFirst());
    }

    private static void checkNew(String name, Map<String, String> values) {
        List<String> segments = PropertyNames.segments(name);
        if (name.isBlank() || name.length() > MAX_NAME_CHARACTERS || !name.equals(name.strip())
                || !PropertyNames.join(segments).equals(name) || segments.contains("[]")
                || !name.codePoints().allMatch(YamlWriter::isVisible)) {
            throw new InvalidArgumentException("name", name,
                    "a property name such as server.port or hosts[0].name, of at"
                            + " most " + MAX_NAME_CHARACTERS + " characters");
        }
        for (Element element : PropertyNames.elements(name)) {
            if (element.index() > 0 && has(values, element.at(0)) && !has(values, element.name())
                    && !has(values, element.at(element.index() - 1))) {
                throw new PropertyEditException(Reason.LIST_GAP, name);
            }
        }
    }

    /**
     * Deletes a property. If there is none of this name, deletes the list or mapping of this name as a whole. Later
     * elements of a list move up, since Spring Boot rejects gaps. Comment lines above the property stay. A property that
     * has just been set in another spelling gets that spelling instead.
     */
    public PropertyEdits delete(int number, String name) {
        int document = resolve(number, name);
        String written = spelling(document, name);
        String asked = assigned.getOrDefault(new Assigned(document, written), name);
        if (!has(values(document), written)) {
            throw new PropertyEditException(Reason.MISSING, name);
        }
        List<String> lost = assigned.keySet().stream().filter(one -> one.document == document).map(Assigned::name)
                .filter(one -> PropertyNames.isBelow(one, written) && !values(document).containsKey(written)).toList();
        if (!lost.isEmpty()) {
            throw new PropertyEditException(Reason.SHARED, name, lost);
        }
        PropertyEdits result = asked.equals(name)
                ? remove(document, written)
                : asked.equals(written) ? this : respell(document, written, asked);
        // What earlier documents have would take its place.
        for (int earlier = document - 1; earlier >= 0 && number == WINNING
                && PropertyNames.elements(name).isEmpty(); earlier--) {
            if (conditions(earlier).equals(conditions(document)) && has(values(earlier), spelling(earlier, name))) {
                result = result.remove(earlier, spelling(earlier, name));
            }
        }
        return result;
    }

    private PropertyEdits respell(int document, String old, String name) {
        String comment = commentOf(document, old).orElse("");
        NewValue value = NewValue.of(documents.get(document).property(old).value(), false);
        PropertyEdits result = comment(document, old, "").set(document, new Put(name, Map.of(name, value), old, true))
                .remove(document, old);
        return result.commentOf(document, name).isPresent() ? result.comment(document, name, comment) : result;
    }

    private PropertyEdits remove(int document, String name) {
        Map<String, String> before = values(document);
        Map<String, String> wanted = new LinkedHashMap<>(before);
        if (wanted.remove(name) == null) {
            wanted.keySet().removeIf(other -> PropertyNames.isBelow(other, name));
        }
        Element gone = PropertyNames.elements(name).stream()
                .filter(element -> has(before, element.at(0)) && !has(wanted, element.name())).findFirst().orElse(null);
        Map<String, String> renumbered = new LinkedHashMap<>();
        wanted.forEach((other, value) -> {
            String moved = gone == null ? other : gone.renumber(other);
            if (!moved.equals(other) && SecretText.hasToken(value)) {
                throw new PropertyEditException(Reason.MOVES_SECRET, name, List.of(other));
            }
            renumbered.put(moved, value);
        });
        // A YAML mapping with the keys 0, 1 and 2 has the names of a list, but keeps them.
        return verified(document, name,
                editor(document, name).remove(Set.of(name), emptied(document, other -> !wanted.containsKey(other)),
                        gone),
                format == DocumentFormat.PROPERTIES ? List.of(renumbered) : List.of(renumbered, wanted));
    }

    /** Replaces the comment of a property; an empty one removes it. */
    public PropertyEdits comment(int number, String name, String comment) {
        int document = resolve(number, name);
        if (comment.length() > MAX_COMMENT_CHARACTERS || !comment.codePoints()
                .allMatch(c -> c == '\n' || c == '\r' || c == '\t' || c == '\u200d' || YamlWriter.isVisible(c))) {
            throw new InvalidArgumentException("comment", null,
                    "at most " + MAX_COMMENT_CHARACTERS + " characters, without control characters");
        }
        String written = spelling(document, name);
        if (!values(document).containsKey(written)) {
            throw new PropertyEditException(Reason.MISSING, name);
        }
        Comment old = editor(document, name).comment(written);
        if (comment.strip().equals(old == null ? "" : old.text())) {
            return this;
        }
        if (old == null) {
            throw new PropertyEditException(Reason.NO_COMMENT, name);
        }
        return verified(document, written, List.of(old.replace(comment, false)), List.of(values(document)));
    }

    /** Returns a value as it is written into a text of some format. */
    NewValue newValue(int document, String name, DocumentFormat target) {
        Object value = Objects.requireNonNull(documents.get(document).values().get(name)).value();
        NewValue plain = NewValue.of(value.toString(), value instanceof String && format != DocumentFormat.PROPERTIES);
        return format == target ? editor(document, name).asWritten(name, plain) : plain;
    }

    /** Returns the names that have no property at or below them once some properties of a document are gone. */
    Set<String> emptied(int document, Predicate<String> goes) {
        Map<Boolean, Set<String>> names = values(document).keySet().stream().collect(Collectors.partitioningBy(goes,
                Collectors.flatMapping(name -> PropertyNames.lineage(name).stream(),
                        Collectors.toCollection(HashSet::new))));
        Set<String> emptied = Objects.requireNonNull(names.get(true));
        emptied.removeAll(Objects.requireNonNull(names.get(false)));
        return emptied;
    }

    /** Returns the first proposal that changes one document to one of the wanted states, and nothing else. */
    private PropertyEdits verified(int document, String name, List<Edit> proposals, List<Map<String, String>> wanted) {
        return verified(name, proposals,
                result -> wanted.stream().anyMatch(state -> differences(document, name, state, result).isEmpty())
                        ? Optional.empty()
                        : Optional.of(explain(document, name, differences(document, name, wanted.getFirst(), result),
                                result)));
    }

    /** Returns the first proposal that Spring Boot can load, and against which there is no objection. */
    PropertyEdits verified(String name, List<Edit> proposals,
            Function<PropertyEdits, Optional<PropertyEditException>> objections) {
        PropertyEditException rejection = null;
        for (String proposal : proposals.stream().flatMap(source::results).distinct().toList()) {
            if (parsed > MAX_PARSED_CHARACTERS) {
                throw new PropertyEditException(Reason.TOO_MANY, name);
            }
            int properties = documents.stream().mapToInt(one -> one.properties().size()).sum();
            parsed += Math.max(Math.max(MIN_COST, proposal.length()), PROPERTY_COST * properties);
            Optional<DocumentError> error = format.check(proposal, false);
            SpringDocuments loaded = error.isEmpty() ? SpringDocuments.load(format, proposal) : null;
            if (loaded == null || !loaded.complete()) {
                if (rejection == null && error.filter(one -> one.problem().contains("undefined alias")).isPresent()) {
                    rejection = new PropertyEditException(Reason.SHARED, name);
                } else if (error.filter(one -> one.problem().contains("does not end a document")).isPresent()) {
                    rejection = new PropertyEditException(Reason.SEPARATOR, name);
                }
                continue;
            }
            PropertyEdits result = new PropertyEdits(format, proposal, loaded.documents(), parsed, assigned);
            Optional<PropertyEditException> objection = objections.apply(result);
            if (objection.isEmpty()) {
                return result;
            }
            rejection = Objects.requireNonNullElse(rejection, objection.get());
        }
        throw rejection == null ? new PropertyEditException(Reason.LAYOUT, name) : rejection;
    }

    private PropertyEditException explain(int document, String name, List<String> differences, PropertyEdits result) {
        if (format == DocumentFormat.PROPERTIES) {
            boolean joined = result.documents.size() < documents.size();
            return new PropertyEditException(joined ? Reason.SEPARATOR : Reason.LAYOUT, name);
        }
        List<String> others = differences.stream().filter(other -> !PropertyNames.isAtOrBelow(other, name)).toList();
        if (others.isEmpty() || result.content().equals(content())) {
            return new PropertyEditException(content().contains("*") ? Reason.INHERITED : Reason.LAYOUT, name);
        }
        return gainsComment(values(document).get(others.getFirst()), result.values(document).get(others.getFirst()))
                ? new PropertyEditException(Reason.LAYOUT, name)
                : new PropertyEditException(Reason.SHARED, name, others);
    }

    /** An indented comment becomes part of a block scalar when the keys between the two are deleted. */
    private static boolean gainsComment(@Nullable String before, @Nullable String after) {
        return before != null && after != null && after.startsWith(before.stripTrailing())
                && after.substring(before.stripTrailing().length()).matches("(?s)\\s+#.*");
    }

    /** Returns the properties of a result that are not as intended. An empty parent may give way to a new child. */
    private List<String> differences(int document, String name, Map<String, String> wanted, PropertyEdits result) {
        List<Map<String, String>> expected = new ArrayList<>();
        for (int i = 0; i < Math.max(documents.size(), document + 1); i++) {
            expected.add(i == document ? wanted : values(i));
        }
        expected.removeIf(Map::isEmpty);
        List<Map<String, String>> actual = new ArrayList<>();
        for (int i = 0; i < result.documents.size(); i++) {
            actual.add(result.values(i));
        }
        actual.removeIf(Map::isEmpty);
        Set<String> different = new LinkedHashSet<>();
        for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
            Map<String, String> should = i < expected.size() ? expected.get(i) : Map.of();
            Map<String, String> is = i < actual.size() ? actual.get(i) : Map.of();
            should.forEach((other, value) -> {
                boolean filled = !is.containsKey(other) && EMPTY.contains(value) && PropertyNames.isBelow(name, other)
                        && has(is, other);
                if (!filled && !value.equals(is.get(other))) {
                    different.add(other);
                }
            });
            is.keySet().stream().filter(other -> !should.containsKey(other)).forEach(different::add);
            Iterator<String> order = should.keySet().stream()
                    .filter(other -> is.containsKey(other) && !other.equals(name)).iterator();
            is.keySet().stream().filter(other -> should.containsKey(other) && !other.equals(name))
                    .filter(other -> !other.equals(order.next())).forEach(different::add);
        }
        return List.copyOf(different);
    }

    /** Returns a modifiable copy of a document's values; empty for the document after the last. */
    private Map<String, String> values(int document) {
        Map<String, String> values = new LinkedHashMap<>();
        if (document < documents.size()) {
            documents.get(document).properties().forEach((name, property) -> values.put(name, property.value()));
        }
        return values;
    }

    private static boolean has(Map<String, String> values, String name) {
        return values.keySet().stream().anyMatch(other -> PropertyNames.isAtOrBelow(other, name));
    }

    /** Returns how the document spells a property, list or mapping; the name itself if it has none. */
    private String spelling(int document, String name) {
        checkDocument(document, name);
        if (name.isEmpty() || name.length() > MAX_NAME_CHARACTERS) {
            checkNew(name, Map.of());
        }
        if (document == documents.size() || has(values(document), name)) {
            return name;
        }
        String identity = SpringName.of(name).identity();
        int length = PropertyNames.segments(name).size();
        for (SpringName other : documents.get(document).names()) {
            if (other.identity().equals(identity)) {
                return other.written();
            }
            if (other.identity().startsWith(identity + ".")) {
                List<String> segments = PropertyNames.segments(other.written());
                return PropertyNames.join(segments.subList(0, Math.min(length, segments.size())));
            }
        }
        return name;
    }

    private void checkDocument(int document, String name) {
        if (document < 0 || document > (format == DocumentFormat.JSON ? 0 : documents.size())) {
            throw new PropertyEditException(Reason.NO_DOCUMENT, name);
        }
    }

    /** Returns the editor of a document. Any number after the last one starts a new document. */
    SyntaxEditor editor(int document, String name) {
        checkDocument(Math.min(document, format == DocumentFormat.JSON ? document : documents.size()), name);
        if (roots == null) {
            roots = SourceNode.documents(format, content());
        }
        SourceNode root = document < roots.size() ? roots.get(document) : null;
        return editors.computeIfAbsent(document, _ -> format == DocumentFormat.PROPERTIES
                ? new PropertiesEditor(source, root, document == 0)
                : new YamlEditor(source, root, document == 0, format == DocumentFormat.JSON));
    }
}
