package dev.roster.server.config.edit;

import dev.roster.server.config.edit.KeyOrder.MapKey;
import dev.roster.server.config.edit.PropertyEditException.Reason;
import dev.roster.server.config.edit.SettingsText.Document;
import dev.roster.server.config.edit.SettingsText.Slot;
import dev.roster.server.config.edit.SourceText.Edit;
import dev.roster.server.config.edit.SyntaxEditor.Put;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives some settings of a target the state that they have in a source, and checks the result as Spring Boot reads it. Each step
 * edits all settings at once, so the text is parsed only a few times.
 *
 * @param taken for each of these settings, the text that has its new state
 * @param moved the keys that get the source's order
 * @param base what both were made of; null if they are unrelated
 */
record SettingsEditor(SettingsText target, SettingsText source, Map<Slot, SettingsText> taken, Set<MapKey> moved,
        @Nullable SettingsText base) {

    private static final String ON_PROFILE = "spring.config.activate.on-profile";

    /**
     * Values are first copied as they are written, which keeps quotes, aliases and inheritance. What is still wrong then is
     * written out.
     *
     * @param merged a text that is probably nearer to the result than the target
     * @throws PropertyEditException if no attempt gives exactly the intended properties, in the intended order
     */
    SettingsText edit(@Nullable SettingsText merged) {
        return Optional.ofNullable(merged).filter(start -> wrong(start).stream().allMatch(this::isRepairable))
                .flatMap(start -> attempt(() -> repair(repair(start, true), false)))
                .or(() -> attempt(() -> repair(repair(withoutMoved(), true), false)))
                .orElseGet(() -> checked(repair(withoutMoved(), false)));
    }

    /** A setting that stays must keep its lines. If the source has changed it, a single line can be copied back. */
    private boolean isRepairable(Slot slot) {
        Setting own = target.get(slot);
        return taken.containsKey(slot) || own == null
                || (base != null && !base.agrees(source, slot) && PropertyEdits.supports(target.format)
                        && target.edits().editor(own.document(), "").literal(own.name()) != null);
    }

    private Optional<SettingsText> attempt(Supplier<SettingsText> edit) {
        try {
            return Optional.of(checked(edit.get()));
        } catch (PropertyEditException e) {
            return Optional.empty();
        }
    }

    private SettingsText checked(SettingsText result) {
        Stream.concat(wrong(result).stream(),
                Stream.concat(taken.keySet().stream(), target.repeated().stream())
                        .filter(slot -> !hidesAlike(result, slot)))
                .findFirst().ifPresent(slot -> {
                    throw new PropertyEditException(Reason.LAYOUT, result.nameOf(slot, wanted(slot)));
                });
        if (!moved.isEmpty() || !result.hasKeysOf(target)) {
            result.order().disorder(target.order(), source.order(), moved).ifPresent(group -> {
                throw new PropertyEditException(Reason.ORDER, group.parent());
            });
        }
        return result;
    }

    /** An overridden value still gives a map its key, in its spelling and at its place. An undo must bring back an override as such. */
    private boolean hidesAlike(SettingsText result, Slot slot) {
        if (!taken.containsKey(slot)) {
            return !source.repeated().contains(slot) || result.repeated().contains(slot);
        }
        Setting hidden = result.first(slot);
        return hidden == null || (Stream.of(wanted(slot).first(slot), wanted(slot).get(slot))
                .anyMatch(one -> one != null && one.name().equals(hidden.name()))
                && (base == null || !source.overrides(target, slot) || result.repeated().contains(slot)));
    }

    private SettingsText wanted(Slot slot) {
        return taken.getOrDefault(slot, target);
    }

    /** Returns the settings that are not as intended. An empty mapping gives way to a child. */
    private Set<Slot> wrong(SettingsText text) {
        return Stream.of(source.slots().stream(), target.slots().stream().filter(slot -> source.get(slot) == null),
                text.slots().stream().filter(slot -> source.get(slot) == null && target.get(slot) == null))
                .flatMap(slots -> slots)
                .filter(slot -> !text.agrees(wanted(slot), slot)).filter(slot -> {
                    Setting setting = wanted(slot).get(slot);
                    return setting == null || text.get(slot) != null || text.format == DocumentFormat.PROPERTIES
                            || !PropertyEdits.EMPTY.contains(setting.text())
                            || !text.order().has(KeyOrder.keysOf(slot, setting).getLast());
                }).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private SettingsText withoutMoved() {
        return moved.isEmpty()
                ? target
                : remove(target, (slot, setting) -> KeyOrder.keysOf(slot, setting).stream().anyMatch(moved::contains)
                        ? Set.copyOf(setting.spellings())
                        : Set.of(), _ -> true);
    }

    private SettingsText repair(SettingsText start, boolean asWritten) {
        // An alias that was not selected is never replaced by a copy of its value.
        List<Slot> wrong = wrong(start).stream().filter(slot -> asWritten || taken.containsKey(slot)).toList();
        if (wrong.isEmpty()) {
            return start;
        }
        List<Slot> written = wrong.stream().filter(slot -> wanted(slot).get(slot) != null)
                .sorted(Comparator.comparingInt(slot -> -setting(slot).document())).toList();
        Set<String> dropped = base == null ? new HashSet<>() : base.lines();
        dropped.removeAll(source.lines());
        // New values come before removals, so that their parents stay. But a value and a mapping cannot share a key,
        // and an override goes if the value that it hides is the right one.
        Set<MapKey> names = new HashSet<>();
        Set<MapKey> parents = new HashSet<>();
        for (Slot slot : written) {
            List<MapKey> keys = KeyOrder.keysOf(slot, setting(slot));
            names.add(keys.getLast());
            // A respelled property is written anew, with its comment.
            Optional.ofNullable(start.get(slot)).filter(old -> !old.name().equals(setting(slot).name()))
                    .map(old -> start.edits().editor(old.document(), "").comment(old.name()))
                    .ifPresent(comment -> dropped.addAll(comment.linesAbove()));
            parents.addAll(keys.subList(0, keys.size() - 1));
        }
        Set<Slot> all = Set.copyOf(wrong);
        SettingsText text = remove(start, (slot, setting) -> {
            List<MapKey> keys = wanted(slot).get(slot) == null ? KeyOrder.keysOf(slot, setting) : null;
            return (keys != null
                    ? parents.contains(keys.getLast()) || keys.stream().anyMatch(names::contains)
                    : all.contains(slot) && setting.equals(start.get(slot)) && start.overrides(wanted(slot), slot))
                            ? Set.copyOf(setting.spellings())
                            : Set.of();
        }, dropped::contains);
        Set<Slot> inherited = new HashSet<>();
        SettingsText filled = put(text, written, asWritten, inherited);
        return comment(start, remove(filled, (slot, setting) -> {
            Setting kept = wanted(slot).get(slot);
            return !all.contains(slot) || (kept != null && !setting.equals(filled.get(slot)))
                    ? Set.of()
                    : setting.spellings().stream()
                            .filter(kept == null || inherited.contains(slot)
                                    ? _ -> true
                                    : Predicate.not(Set.copyOf(kept.spellings())::contains))
                            .collect(Collectors.toSet());
        }, dropped::contains), written);
    }

    private Setting setting(Slot slot) {
        return Objects.requireNonNull(wanted(slot).get(slot));
    }

    /**
     * Removes properties, and the conditions of a document that has nothing else and that the source lacks.
     *
     * @param surplus returns the {@link Setting#spellings} that go
     */
    private SettingsText remove(SettingsText text, BiFunction<Slot, Setting, Set<String>> surplus,
            Predicate<String> commentGoes) {
        List<List<Edit>> edits = new ArrayList<>();
        Set<Slot> slots = new LinkedHashSet<>();
        for (Document document : text.documents) {
            Set<String> names = new HashSet<>();
            document.settings().forEach((identity, setting) -> {
                Slot slot = new Slot(document.conditions(), identity);
                Set<String> going = surplus.apply(slot, setting);
                if (going.isEmpty()) {
                    return;
                }
                setting.values().stream().map(DocumentProperty::path)
                        .filter(path -> going.contains(PropertyNames.withoutIdleDots(path))).forEach(names::add);
                slots.add(slot);
                if (going.containsAll(setting.spellings())) {
                    names.add(setting.name());
                }
            });
            if (names.isEmpty()) {
                continue;
            }
            Set<String> paths = text.edits().documents().get(document.number()).properties().keySet();
            if (paths.stream().allMatch(path -> names.contains(path) || SpringName.of(path).isCondition())
                    && source.documents.stream().noneMatch(one -> one.conditions().equals(document.conditions()))) {
                names.addAll(paths);
            }
            Set<String> emptied = text.edits().emptied(document.number(), names::contains);
            SyntaxEditor editor = text.edits().editor(document.number(), "");
            edits.add(editor.remove(names, emptied, null));
            emptied.stream().map(editor::comment).filter(Objects::nonNull)
                    .forEach(comment -> edits.add(List.of(comment.without(commentGoes))));
        }
        return apply(text, edits, slots);
    }

    /** @param inherited collects the settings whose own entry has to go, because the source inherits them */
    private SettingsText put(SettingsText text, List<Slot> slots, boolean asWritten, Set<Slot> inherited) {
        Placement placement = new Placement(text);
        Map<Integer, List<Put>> puts = new TreeMap<>();
        Map<Map<String, String>, List<Put>> added = new LinkedHashMap<>();
        for (Slot slot : slots) {
            SettingsText from = wanted(slot);
            Setting setting = setting(slot);
            Setting old = text.get(slot);
            boolean isPlacedBySource = Optional.ofNullable(source.get(slot))
                    .filter(one -> one.name().equals(setting.name())).isPresent();
            Placement.Place place = placement.of(slot, isPlacedBySource ? source : from);
            SyntaxEditor theirs = from.edits().editor(setting.document(), "");
            SyntaxEditor ours = text.edits().editor(old == null ? 0 : old.document(), "");
            boolean literally = asWritten && from.format == text.format;
            for (var unit : units(text, slot, old, literally).entrySet()) {
                String name = unit.getKey();
                if (asWritten && !literally && old != null && Objects.toString(ours.literal(name)).startsWith("*")) {
                    // The alias may follow its anchor.
                    continue;
                }
                if (literally && !theirs.defines(name)) {
                    if (old != null && ours.defines(name) && ours.mayInherit(name) && name.equals(setting.name())) {
                        inherited.add(slot);
                    }
                    continue;
                }
                Map<String, NewValue> values = new LinkedHashMap<>();
                unit.getValue().forEach((path, own) -> values.put(own,
                        from.edits().newValue(setting.document(), path, text.format)
                                .withLiteral(literally ? theirs.literal(path) : null)));
                String literal = literally && text.format != DocumentFormat.PROPERTIES ? theirs.literal(name) : null;
                Put put = new Put(
                        values.size() == 1 && unit.getValue().containsKey(name)
                                ? values.keySet().iterator().next()
                                : name,
                        literal == null || unit.getValue().containsKey(name)
                                ? values
                                : Map.of(name, NewValue.of("", false).withLiteral(literal)),
                        place.neighbor(), place.precedes());
                (place.document() < 0
                        ? added.computeIfAbsent(slot.conditions(), _ -> conditions(from, slot, text.format))
                        : puts.computeIfAbsent(place.document(), _ -> new ArrayList<>())).add(put);
            }
        }
        int next = text.documents.size();
        for (List<Put> document : List.copyOf(added.values()).reversed()) {
            puts.put(next++, document);
        }
        return apply(text, puts.entrySet().stream()
                .map(one -> text.edits().editor(one.getKey(), one.getValue().getLast().name()).put(one.getValue()))
                .toList(), slots);
    }

    /**
     * Returns what is written in one piece, each with the names of its values in the source and here. A list of the same shape
     * is edited by value, which keeps the comments in it.
     */
    private Map<String, Map<String, String>> units(SettingsText text, Slot slot, @Nullable Setting old,
            boolean literally) {
        SettingsText from = wanted(slot);
        Setting setting = setting(slot);
        String first = setting.values().getFirst().path();
        boolean alike = old != null && old.spellings().equals(setting.spellings());
        boolean byValue = first.equals(setting.name()) || (alike && old != null
                && text.edits().editor(old.document(), first).defines(first)
                && (!literally || from.edits().editor(setting.document(), first).defines(first)));
        Map<String, Map<String, String>> units = new LinkedHashMap<>();
        for (int i = 0; i < setting.values().size(); i++) {
            DocumentProperty value = setting.values().get(i);
            DocumentProperty own = alike && byValue && old != null ? old.values().get(i) : null;
            if (own == null || !text.agrees(own, from, value)) {
                units.computeIfAbsent(
                        byValue || !value.path().startsWith(setting.name() + "[") ? value.path() : setting.name(),
                        _ -> new LinkedHashMap<>()).put(value.path(), own == null ? value.path() : own.path());
            }
        }
        return units;
    }

    /** Returns what a new document begins with. */
    private static List<Put> conditions(SettingsText from, Slot slot, DocumentFormat format) {
        int number = Objects.requireNonNull(from.get(slot)).document();
        SpringDocument model = from.edits().documents().get(number);
        Stream<Put> puts = Setting.conditions(model).equals(slot.conditions())
                ? model.names().stream().filter(SpringName::isCondition).map(SpringName::written)
                        .map(name -> new Put(name, from.edits().newValue(number, name, format)))
                : slot.conditions().values().stream().map(profile -> new Put(ON_PROFILE, NewValue.of(profile, true)));
        return puts.collect(Collectors.toCollection(ArrayList::new));
    }

    /**
     * Copies the comments of new properties and their new parents, and without a base also those of changed ones. A respelled
     * property keeps its own, unless it is copied with another.
     */
    private SettingsText comment(SettingsText start, SettingsText text, List<Slot> slots) {
        Map<Comment, Edit> edits = new LinkedHashMap<>();
        for (Slot slot : slots) {
            Setting setting = setting(slot);
            Setting own = text.get(slot);
            if (own == null) {
                continue;
            }
            Stream<String> parents = start.missingKeys(slot, setting).map(MapKey::name);
            Setting old = start.get(slot);
            boolean isNew = old == null || !old.spellings().equals(setting.spellings());
            Stream.concat(parents, base == null || isNew
                    ? Stream.concat(Stream.of(setting.name()), setting.values().stream().map(DocumentProperty::path))
                    : Stream.empty()).forEach(name -> {
                        Comment theirs = wanted(slot).edits().editor(setting.document(), name).comment(name);
                        if (old != null && isNew && name.equals(setting.name())
                                && (base != null || theirs == null || theirs.text().isEmpty())) {
                            theirs = start.edits().editor(old.document(), name).comment(old.name());
                        }
                        Comment ours = text.edits().editor(own.document(), name).comment(name);
                        if (theirs != null && ours != null && !theirs.text().isEmpty()
                                && !theirs.text().equals(ours.text())) {
                            edits.putIfAbsent(ours, ours.replace(theirs.text(), theirs.trailing() >= 0));
                        }
                    });
        }
        try {
            return apply(text, edits.values().stream().map(List::of).toList(), List.of());
        } catch (PropertyEditException e) {
            // For example, a comment cannot follow #---.
            return text;
        }
    }

    /** Makes edits of some settings that leave right what is right. */
    private SettingsText apply(SettingsText text, List<List<Edit>> edits, Collection<Slot> slots) {
        if (edits.isEmpty()) {
            return text;
        }
        Set<Slot> open = wrong(text);
        open.addAll(slots);
        String name = slots.stream().findFirst().map(slot -> text.nameOf(slot, wanted(slot))).orElse("");
        return new SettingsText(text.edits().verified(name, Edit.together(edits), edited -> {
            SettingsText result = new SettingsText(edited);
            List<String> others = wrong(result).stream().filter(slot -> !open.contains(slot))
                    .map(slot -> result.nameOf(slot, wanted(slot))).toList();
            return others.isEmpty() && result.duplicates() <= text.duplicates()
                    ? Optional.empty()
                    : Optional.of(text.format == DocumentFormat.PROPERTIES
                            ? new PropertyEditException(Reason.SEPARATOR, name)
                            : new PropertyEditException(Reason.SHARED, name, others));
        }));
    }
}
