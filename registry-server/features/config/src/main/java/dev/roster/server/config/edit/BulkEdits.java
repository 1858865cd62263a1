package dev.roster.server.config.edit;

import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SourceText.Splice;
import dev.roster.server.config.format.DocumentProperty;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Copies and deletes many settings of a document with their comments, and parses the text a few times in all. Where its layout
 * does not allow that, it edits them one by one.
 *
 * @param charge is given each text before it is parsed again, and may throw to end the work
 */
public record BulkEdits(Consumer<String> charge) {

    /** A setting of another text. */
    public record Source(Setting setting, PropertyEdits text, int document) {}

    /**
     * Gives settings the values that they have in other texts. A setting without a comment there keeps its own.
     *
     * @throws PropertyEditException if one cannot be edited on its own
     */
    public PropertyEdits copy(PropertyEdits text, int document, List<Source> sources) {
        if (sources.isEmpty()) {
            return text;
        }
        Map<String, Setting> own = document < text.documents().size()
                ? Setting.of(text.documents().get(document))
                : Map.of();
        Map<String, String> wanted = text.values(document);
        Map<String, Map<String, NewValue>> units = new LinkedHashMap<>();
        Map<String, String> comments = new HashMap<>();
        Set<String> inherited = new HashSet<>();
        Set<String> mappings = parents(wanted.keySet());
        for (Source source : sources) {
            Setting old = own.get(Setting.identity(source.setting.name()));
            String name = old == null ? source.setting.name() : old.name();
            Map<String, NewValue> values = new LinkedHashMap<>();
            for (String theirs : names(source.setting)) {
                String ours = name + theirs.substring(Math.min(theirs.length(), source.setting.name().length()));
                source.text.commentOf(source.document, theirs).filter(comment -> !comment.isEmpty())
                        .ifPresent(comment -> comments.put(ours, comment));
                if (source.text.documents().get(source.document).properties().containsKey(theirs)) {
                    values.put(ours, source.text.newValue(source.document, theirs, text));
                }
            }
            parents(Set.of(source.setting.name())).stream().filter(parent -> !mappings.contains(parent))
                    .forEach(parent -> source.text.commentOf(source.document, parent)
                            .ifPresent(comment -> comments.put(parent, comment)));
            Set<String> replaced = old == null ? Set.of() : paths(old);
            if (replaced.equals(values.keySet())) {
                // A list of the same shape keeps the comments inside.
                values.forEach((path, value) -> {
                    if (!text.holds(document, path, value)) {
                        units.put(path, Map.of(path, value));
                        if (source.text.isInherited(source.document, path) && text.isInherited(document, path)) {
                            inherited.add(path);
                        }
                    }
                });
            } else {
                units.put(name, values);
            }
            wanted.keySet().removeAll(replaced);
            values.forEach((path, value) -> wanted.put(path, value.text()));
        }
        PropertyEdits result = null;
        if (!inherited.isEmpty()) {
            // What both texts inherit may follow its anchor, and should not be written out.
            Map<String, Map<String, NewValue>> anchored = new LinkedHashMap<>(units);
            anchored.keySet().removeAll(inherited);
            result = attempt(text, document, text.editor(document, "").setAll(anchored), wanted);
        }
        if (result == null && sources.size() > 1) {
            result = attempt(text, document, text.editor(document, "").setAll(units), wanted);
        }
        if (result == null) {
            result = text;
            for (Source source : sources) {
                charge.accept(result.content());
                result = result.copy(document, source.setting.name(), source.text, source.document);
            }
        }
        return commented(result, document, comments);
    }

    /**
     * Deletes settings of a document. Their comments stay.
     *
     * @throws PropertyEditException if one cannot be deleted on its own
     */
    public PropertyEdits delete(PropertyEdits text, int document, List<Setting> settings) {
        Map<String, String> wanted = text.values(document);
        settings.forEach(setting -> wanted.keySet().removeAll(paths(setting)));
        PropertyEdits result = settings.size() <= 1
                ? null
                : attempt(text, document,
                        text.editor(document, "")
                                .deleteAll(settings.stream().map(Setting::name).collect(Collectors.toSet())),
                        wanted);
        if (result == null) {
            result = text;
            for (Setting setting : settings) {
                charge.accept(result.content());
                result = result.delete(document, setting.name());
            }
        }
        return result;
    }

    /** Removes the comments of some settings, and of the mappings that have nothing else, as far as the layout allows. */
    public PropertyEdits uncomment(PropertyEdits text, int document, List<Setting> settings) {
        Set<String> names = settings.stream().flatMap(setting -> names(setting).stream())
                .collect(Collectors.toCollection(HashSet::new));
        Set<String> others = new HashSet<>(text.values(document).keySet());
        others.removeAll(names);
        names.addAll(parents(names));
        names.removeAll(parents(others));
        return commented(text, document, names.stream().collect(Collectors.toMap(name -> name, _ -> "")));
    }

    private static Set<String> parents(Set<String> names) {
        Set<String> parents = new HashSet<>();
        for (String name : names) {
            for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
                parents.add(name.substring(0, dot));
            }
        }
        return parents;
    }

    private PropertyEdits commented(PropertyEdits text, int document, Map<String, String> comments) {
        List<Splice> splices = new ArrayList<>();
        comments.forEach((name, wanted) -> {
            Comment comment = text.editor(document, name).comment(name);
            if (comment != null && !comment.text().equals(wanted)) {
                splices.addAll(comment.replace(wanted).splices());
            }
        });
        return splices.isEmpty()
                ? text
                : Objects.requireNonNullElse(
                        attempt(text, document, List.of(new SourceText(text.content()).with(splices)),
                                text.values(document)),
                        text);
    }

    private @Nullable PropertyEdits attempt(PropertyEdits text, int document, List<Edit> edits,
            Map<String, String> wanted) {
        charge.accept(text.content());
        try {
            return text.verified(document, "", edits, List.of(wanted));
        } catch (PropertyEditException e) {
            return null;
        }
    }

    private static Set<String> paths(Setting setting) {
        return setting.values().stream().map(DocumentProperty::path)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns the names that can have a comment: a list and its elements. */
    private static Set<String> names(Setting setting) {
        Set<String> names = paths(setting);
        names.add(setting.name());
        return names;
    }
}
