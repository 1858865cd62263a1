package dev.roster.server.config.edit;

import dev.roster.server.config.edit.KeyOrder.Group;
import dev.roster.server.config.edit.KeyOrder.MapKey;
import dev.roster.server.config.edit.SettingsText.Slot;
import dev.roster.server.config.format.DocumentProperty;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies to a target what a source has changed in their base. An undo is such a merge: its base is the bad version, and its
 * source the one before. It merges lines, edits the structure where they collide, and checks the result. Not thread-safe.
 */
public final class DocumentMerge {

    /** Each one costs a pass over all four texts. */
    private static final int MAX_PROFILES = 50;

    private final SettingsText base;
    private final SettingsText source;
    private final SettingsText target;

    /** The merged lines, with the target's where they collide; null if they are no usable text. */
    private final @Nullable SettingsText merged;
    private final boolean collides;
    private final Map<Group, Boolean> reordered = new HashMap<>();

    public DocumentMerge(SettingsText base, SettingsText source, SettingsText target) {
        this.base = base;
        this.source = source;
        this.target = target;
        LineMerge lines = base.format == target.format && source.format == target.format
                ? LineMerge.of(base.content, source.content, target.content, (_, own) -> own,
                        PropertyEdits.supports(target.format))
                : null;
        this.merged = lines == null ? null : read(lines.text());
        this.collides = merged == null || lines == null || lines.collisions() > 0;
    }

    private @Nullable SettingsText read(String content) {
        try {
            SettingsText text = SettingsText.ofAny(target.format, content);
            // Lines that the target already has in another place would be there twice.
            return text.duplicates() > Math.max(source.duplicates(), target.duplicates())
                    || text.repeated().stream()
                            .anyMatch(slot -> !source.repeated().contains(slot) && !target.repeated().contains(slot))
                                    ? null
                                    : text;
        } catch (PropertyEditException e) {
            return null;
        }
    }

    /** Returns the settings that the source has changed, and in which the target does not follow it yet. */
    public List<Slot> changes() {
        List<Slot> changed = source.differences(base);
        // What the source removes may have moved to another profile in the target.
        Map<String, Setting> gone = new HashMap<>();
        changed.stream().filter(slot -> source.get(slot) == null && target.get(slot) == null)
                .forEach(slot -> gone.put(slot.identity(), Objects.requireNonNull(base.get(slot))));
        return Stream.concat(changed.stream().filter(slot -> !target.agrees(source, slot)),
                target.slots().stream().filter(slot -> base.get(slot) == null && source.get(slot) == null
                        && Setting.same(target.get(slot), gone.get(slot.identity()), UnaryOperator.identity())))
                .toList();
    }

    /** Returns whether the target has changed a setting too, or has set it once more. In a list, only the same elements count. */
    public boolean isContested(Slot slot) {
        return (!target.agrees(base, slot) && !mergesElements(slot))
                || (target.repeated().contains(slot) && !base.repeated().contains(slot)) || respellsReorderedMap(slot);
    }

    /** A map that is written anew would get the source's order. */
    private boolean respellsReorderedMap(Slot slot) {
        Setting old = base.get(slot);
        Setting next = source.get(slot);
        return old != null && next != null && !old.name().equals(next.name())
                && KeyOrder.keysOf(slot, old).stream().map(MapKey::group)
                        .anyMatch(group -> !next.name().startsWith(group.parent())
                                && reordered.computeIfAbsent(group, _ -> !target.order().agrees(base.order(), group)));
    }

    private boolean mergesElements(Slot slot) {
        if (merged == null || Stream.of(base, source, target, merged).anyMatch(text -> text.get(slot) == null)) {
            return false;
        }
        LineMerge list = LineMerge.of(elements(base, slot), elements(source, slot), elements(target, slot),
                (_, own) -> own, true);
        // In properties, lines carry their indexes, which must have no gap. And both sides may have added an element.
        Setting result = Objects.requireNonNull(merged.get(slot));
        return list.collisions() == 0 && list.text().equals(elements(merged, slot))
                && result.values().getLast().path()
                        .startsWith(result.name() + "[" + (list.text().lines().count() - 1) + "]")
                && repeats(list.text()) <= Math.max(repeats(elements(source, slot)), repeats(elements(target, slot)));
    }

    private static long repeats(String lines) {
        return lines.lines().count() - lines.lines().distinct().count();
    }

    /** Returns whether the target has the lines that the source adds, and none of those that it removes. */
    private boolean hasLines() {
        Set<String> added = source.lines();
        Set<String> removed = base.lines();
        added.removeAll(base.lines());
        removed.removeAll(source.lines());
        return !(added.isEmpty() && removed.isEmpty()) && target.lines().containsAll(added)
                && Collections.disjoint(target.lines(), removed);
    }

    /** Writes each element as one line, without its index. */
    private static String elements(SettingsText text, Slot slot) {
        Setting list = Objects.requireNonNull(text.get(slot));
        Map<String, String> elements = new LinkedHashMap<>();
        for (DocumentProperty value : list.values()) {
            int end = value.path().indexOf(']', list.name().length()) + 1;
            elements.merge(value.path().substring(0, end),
                    list.name() + value.path().substring(end) + "=" + value.value() + "\0", String::concat);
        }
        return LineMerge.join(List.copyOf(elements.values()));
    }

    /**
     * Returns the target with some of the {@link #changes}, and with the source's changes of order, comments and layout.
     * Empty if that would change anything else, or lose a change that no setting shows.
     *
     * @param reorders is given each map that both sides have reordered, and returns whether the source's order wins
     */
    public Optional<String> with(Collection<Slot> slots, Predicate<String> reorders) {
        Map<Slot, SettingsText> taken = new HashMap<>();
        slots.forEach(slot -> taken.put(slot,
                merged != null && !target.agrees(base, slot) && mergesElements(slot) ? merged : source));
        Set<MapKey> moved = new HashSet<>();
        var moves = source.order().movedFrom(base.order());
        moves.forEach((group, keys) -> {
            boolean follows = target.order().agrees(source.order(), group);
            boolean isContested = target.order().respells(base.order(), group)
                    || !(follows || target.order().agrees(base.order(), group));
            String map = SettingsText.withConditions(group.parent(),
                    Objects.requireNonNullElse(group.conditions(), Map.of()));
            if ((!isContested || reorders.test(map)) && !follows) {
                moved.addAll(keys);
            }
        });
        if (collides && !PropertyEdits.supports(target.format)) {
            return Optional.empty();
        }
        if (collides && moves.isEmpty() && source.differences(base).isEmpty()) {
            return Optional.of(target.content).filter(_ -> hasLines());
        }
        try {
            SettingsText result = new SettingsEditor(target, source, taken, moved, base).edit(merged);
            return Optional.of(result.content)
                    .filter(_ -> (!collides && result.equals(merged)) || keepsOrderAcrossDocuments(result));
        } catch (PropertyEditException e) {
            return Optional.empty();
        }
    }

    /** An edit of the structure may put an entry into another document, and so before or behind those of a profile. */
    private boolean keepsOrderAcrossDocuments(SettingsText result) {
        return (source.documents.size() < 2 && target.documents.size() < 2) || Stream
                .concat(Stream.of(Map.<String, String>of()),
                        result.documents.stream().map(SettingsText.Document::conditions))
                .distinct().limit(MAX_PROFILES).allMatch(conditions -> {
                    KeyOrder model = source.orderUnder(conditions);
                    KeyOrder old = base.orderUnder(conditions);
                    KeyOrder own = target.orderUnder(conditions);
                    Set<MapKey> moved = new HashSet<>();
                    model.movedFrom(old)
                            .forEach((group, keys) -> moved.addAll(own.agrees(old, group) ? keys : List.of()));
                    return result.orderUnder(conditions).disorder(own, model, moved).isEmpty();
                });
    }
}
