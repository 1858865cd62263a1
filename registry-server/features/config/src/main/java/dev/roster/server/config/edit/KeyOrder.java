package dev.roster.server.config.edit;

import dev.roster.server.config.edit.SettingsText.Slot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The orders in a text that an application can notice. Spring Boot binds the keys of a map as they are written, those of later
 * documents first, and any parent may be a map. The same order decides which of a property's values wins.
 */
final class KeyOrder {

    /** The children of a parent under some conditions. Without conditions: all conditions under which a property is set. */
    record Group(@Nullable Map<String, String> conditions, String parent) {

        /** No application binds the top level to a map. */
        boolean matters() {
            return !parent.isEmpty();
        }
    }

    record MapKey(Group group, String name) {}

    /** The nearest settings between which a new key belongs. */
    record Neighbors(@Nullable Setting previous, @Nullable Setting next) {}

    private record Position(int index, Setting first) {}

    private static final String UNCONDITIONAL = Map.of().toString();

    private final Map<Group, SequencedMap<String, Position>> groups = new LinkedHashMap<>();

    /** Keys that are written in several places. They move when one of their properties comes or goes. */
    private final Set<MapKey> scattered = new HashSet<>();

    /** A setting that is repeated under the same conditions has its place in a map from its first document. */
    KeyOrder(Map<Slot, Setting> winning, Map<Slot, Setting> first) {
        Comparator<Map.Entry<Slot, Setting>> laterFirst = Comparator.comparingInt(one -> -one.getValue().document());
        winning.entrySet().stream().sorted(laterFirst).forEach(one -> add(
                new MapKey(new Group(null, one.getKey().identity()), one.getKey().conditions().toString()),
                one.getValue()));
        first.entrySet().stream().sorted(laterFirst)
                .forEach(one -> keysOf(one.getKey(), one.getValue()).forEach(key -> add(key, one.getValue())));
    }

    /** Returns the keys that lead to a setting, outermost first. */
    static List<MapKey> keysOf(Slot slot, Setting setting) {
        List<MapKey> keys = new ArrayList<>();
        for (String name : PropertyNames.lineage(PropertyNames.withoutIdleDots(setting.name()))) {
            keys.add(new MapKey(new Group(slot.conditions(), keys.isEmpty() ? "" : keys.getLast().name), name));
        }
        return keys;
    }

    private void add(MapKey key, Setting setting) {
        SequencedMap<String, Position> group = groups.computeIfAbsent(key.group, _ -> new LinkedHashMap<>());
        Position known = group.putIfAbsent(key.name, new Position(group.size(), setting));
        if (known != null && (known.index < group.size() - 1 || known.first.document() != setting.document())) {
            scattered.add(key);
        }
    }

    private @Nullable Position find(MapKey key) {
        return groups.getOrDefault(key.group, Collections.emptySortedMap()).get(key.name);
    }

    boolean has(MapKey key) {
        return find(key) != null;
    }

    private int index(MapKey key) {
        return Objects.requireNonNull(find(key)).index;
    }

    private boolean isWhole(MapKey key) {
        return has(key) && !scattered.contains(key);
    }

    private List<MapKey> keys(Group group, Predicate<MapKey> wanted) {
        return groups.getOrDefault(group, Collections.emptySortedMap()).keySet().stream()
                .map(name -> new MapKey(group, name))
                .filter(wanted).toList();
    }

    /** Returns whether those of some keys that this text has are in its order. */
    private boolean isOrdered(List<MapKey> keys) {
        int[] indexes = keys.stream().filter(this::has).mapToInt(this::index).toArray();
        return IntStream.range(1, indexes.length).allMatch(i -> indexes[i - 1] < indexes[i]);
    }

    /** Returns whether the keys of a group that another text has too are in the same order there. */
    boolean agrees(KeyOrder other, Group group) {
        return other.isOrdered(keys(group, key -> isWhole(key) && other.isWhole(key)));
    }

    /** Returns whether this text has a key of another's group in a different spelling, its own or a parent's. */
    boolean respells(KeyOrder other, Group group) {
        return other.keys(group, key -> !has(key)).stream()
                .map(key -> Objects.requireNonNull(other.find(key)).first.name())
                .anyMatch(name -> has(
                        new MapKey(new Group(null, Setting.identity(name)), String.valueOf(group.conditions))));
    }

    /** Returns, by group, the keys that have to move to give another text this order. */
    Map<Group, List<MapKey>> movedFrom(KeyOrder other) {
        Map<Group, List<MapKey>> moved = new LinkedHashMap<>();
        Predicate<MapKey> common = key -> isWhole(key) && other.isWhole(key);
        groups.keySet().stream().filter(group -> group.matters() && !agrees(other, group)).forEach(group -> {
            List<MapKey> keys = keys(group, common);
            moved.put(group, LineMerge.unmatched(other.keys(group, common).stream().map(MapKey::name).toList(),
                    keys.stream().map(MapKey::name).toList()).mapToObj(keys::get).toList());
        });
        return moved;
    }

    /** Returns for each key that a group has in a model the last of its predecessors here, and the first of its successors. */
    Map<MapKey, Neighbors> neighbors(Group group, KeyOrder model) {
        List<MapKey> keys = model.keys(group, _ -> true);
        Map<MapKey, Neighbors> neighbors = new HashMap<>();
        Position last = null;
        for (MapKey key : keys) {
            neighbors.put(key, new Neighbors(last == null ? null : last.first, null));
            last = has(key) && (last == null || index(key) > last.index) ? find(key) : last;
        }
        Position first = null;
        for (MapKey key : keys.reversed()) {
            neighbors.merge(key, new Neighbors(null, first == null ? null : first.first),
                    (before, after) -> new Neighbors(before.previous, after.next));
            first = has(key) && (first == null || index(key) < first.index) ? find(key) : first;
        }
        return neighbors;
    }

    /** Returns a group in which this result of an edit is not as intended. */
    Optional<Group> disorder(KeyOrder target, KeyOrder source, Set<MapKey> moved) {
        Predicate<MapKey> placed = key -> !target.has(key) || moved.contains(key);
        return groups.keySet().stream().filter(Group::matters)
                .filter(group -> !target
                        .isOrdered(keys(group, key -> !placed.test(key) && isWhole(key) && target.isWhole(key)))
                        || !follows(source, group, placed) || hidesProfile(source, group, placed))
                .findFirst();
    }

    /** If the other keys contradict the source, a placed one must still precede its successors, or they might hide it. */
    private boolean follows(KeyOrder source, Group group, Predicate<MapKey> placed) {
        if (source.isOrdered(keys(group, placed.negate()))) {
            return source.isOrdered(keys(group, _ -> true));
        }
        int latest = -1;
        for (MapKey key : keys(group, source::has)) {
            if (placed.test(key) && source.index(key) < latest) {
                return false;
            }
            latest = Math.max(latest, source.index(key));
        }
        return true;
    }

    private boolean hidesProfile(KeyOrder source, Group group, Predicate<MapKey> placed) {
        MapKey always = new MapKey(group, UNCONDITIONAL);
        return group.conditions == null && has(always) && placed.test(always)
                && !keys(group, key -> index(key) > index(always) && !source.has(key)).isEmpty();
    }
}
