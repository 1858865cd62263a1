package dev.roster.server.manifest;

import dev.roster.server.argument.NamespacePattern;
import dev.roster.server.argument.NamespaceSelector;
import dev.roster.server.manifest.Mistakes.Mistake;
import dev.roster.server.security.UserName;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the objects that files declare. A namespace may be spread over files; everything in it is declared once. */
final class Declarations {

    static final int FORMAT = 1;

    private static final List<Section> IN_NAMESPACE = List.copyOf(EnumSet.range(Section.QUOTA, Section.SERVICES));
    private static final List<String> FIELDS = Stream
            .concat(IN_NAMESPACE.stream().map(section -> section.field), EnvironmentMapper.FIELDS.stream()).toList();

    private final SortedMap<ObjectId, YamlValue> found = new TreeMap<>();
    private final Mistakes mistakes;

    private Declarations(Mistakes mistakes) {
        this.mistakes = mistakes;
    }

    static SortedMap<ObjectId, YamlValue> read(Map<String, String> files, Mistakes mistakes) {
        YamlReader reader = new YamlReader();
        List<YamlValue> documents = new ArrayList<>();
        new TreeMap<>(files).forEach((name, text) -> mistakes.collect(() -> {
            // A failed template or redirection leaves an empty file, which must not prune anything.
            if (text.isBlank()) {
                throw new Mistake(name, 1, 1,
                        "the file is empty; delete it, or write 'namespaces: {}' to declare nothing");
            }
            documents.addAll(reader.read(name, text));
        }));
        // References into an unreadable file would only add misleading mistakes.
        mistakes.requireNone();
        Declarations declarations = new Declarations(mistakes);
        documents.forEach(
                document -> mistakes.collect(() -> declarations.forEach(document.entries(), declarations::topLevel)));
        return declarations.found;
    }

    private void topLevel(YamlValue field) {
        if (field.name().startsWith("x-")) {
            return;
        }
        field.requireNameIn(List.of("version", "users", "groups", "namespaces"));
        switch (field.name()) {
            case "users" ->
                forEach(field.items(), user -> found.putIfAbsent(
                        new ObjectId(Section.USERS, "", user.validated(() -> new UserName(user.text())).value()),
                        user));
            case "groups" ->
                forEach(field.entries(), group -> add(new ObjectId(Section.GROUPS, "", group.name()), group));
            case "namespaces" -> forEach(field.entries(), this::namespace);
            default -> {
                if (field.integer() != FORMAT) {
                    throw field.expected(FORMAT + ", the format that this server reads");
                }
            }
        }
    }

    private void namespace(YamlValue namespace) {
        String ns = namespace.validated(() -> NamespaceSelector.parse(namespace.name())).value();
        boolean isPattern = NamespacePattern.isValid(ns);
        if (!isPattern) {
            ObjectId id = new ObjectId(Section.NAMESPACES, ns, "");
            if (hasSettings(namespace)) {
                found.computeIfPresent(id, (_, first) -> hasSettings(first) ? first : null);
                add(id, namespace);
            } else {
                found.putIfAbsent(id, namespace);
            }
        }
        forEach(namespace.entries(), field -> {
            field.requireNameIn(isPattern ? List.of(Section.GRANTS.field) : FIELDS);
            if (EnvironmentMapper.FIELDS.contains(field.name())) {
                return;
            }
            Section section = IN_NAMESPACE.get(FIELDS.indexOf(field.name()));
            if (section.hasName()) {
                forEach(field.entries(), entry -> add(new ObjectId(section, ns, entry.name()), entry));
            } else {
                add(new ObjectId(section, ns, ""), field);
            }
        });
    }

    /** The fields of the environment itself stand together in one of its files. */
    static boolean hasSettings(YamlValue namespace) {
        return EnvironmentMapper.FIELDS.stream().anyMatch(field -> namespace.find(field).isPresent());
    }

    private void add(ObjectId id, YamlValue value) {
        YamlValue first = found.putIfAbsent(id, value);
        if (first != null) {
            throw value.mistake(id + " is already declared at " + first.file() + ":" + first.line());
        }
    }

    private void forEach(List<YamlValue> values, Consumer<YamlValue> step) {
        values.forEach(value -> mistakes.collect(() -> step.accept(value)));
    }
}
