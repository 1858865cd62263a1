package dev.roster.server.config.edit;

import dev.roster.server.config.edit.KeyOrder.Group;
import dev.roster.server.config.edit.KeyOrder.MapKey;
import dev.roster.server.config.edit.KeyOrder.Neighbors;
import dev.roster.server.config.edit.SettingsText.Document;
import dev.roster.server.config.edit.SettingsText.Slot;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds where a setting goes in a text, so that it has the same place among the others as in a model. Not thread-safe. */
final class Placement {

    private final SettingsText text;
    private final Map<SettingsText, Map<Group, Map<MapKey, Neighbors>>> neighbors = new HashMap<>();
    private final Map<SettingsText, Map<Integer, Integer>> counterparts = new HashMap<>();

    /** By conditions: the first document that has them. */
    private final Map<Map<String, String>, Integer> first = new HashMap<>();

    /** By relaxed name: the first document that sets it under some condition. */
    private final Map<String, Integer> conditional = new HashMap<>();

    /**
     * See {@link SyntaxEditor.Put}.
     *
     * @param document negative for a new one
     */
    record Place(int document, @Nullable String neighbor, boolean precedes) {}

    Placement(SettingsText text) {
        this.text = text;
        for (Document document : text.documents) {
            first.putIfAbsent(document.conditions(), document.number());
            if (!document.conditions().isEmpty()) {
                document.settings().keySet().forEach(identity -> conditional.putIfAbsent(identity, document.number()));
            }
        }
    }

    Place of(Slot slot, SettingsText model) {
        Setting setting = Objects.requireNonNull(model.first(slot));
        MapKey key = text.missingKeys(slot, setting).findFirst().orElse(null);
        Neighbors beside = key == null
                ? new Neighbors(null, null)
                : Objects.requireNonNull(neighbors.computeIfAbsent(model, _ -> new HashMap<>())
                        .computeIfAbsent(key.group(), group -> text.order().neighbors(group, model.order())).get(key));
        Setting previous = beside.previous();
        Setting next = beside.next();
        int document = counterparts.computeIfAbsent(model, this::counterparts).getOrDefault(setting.document(),
                first.getOrDefault(slot.conditions(), -1));
        Setting old = text.get(slot);
        Setting always = text.get(new Slot(Map.of(), slot.identity()));
        if (old != null) {
            document = old.document();
        } else {
            if (key != null && key.group().matters()) {
                // The keys of later documents come first.
                document = Math.max(Math.min(document, previous == null ? document : previous.document()),
                        next == null ? -1 : next.document());
            }
            if (always != null && always.document() > document) {
                document = -1;
            } else if (slot.conditions().isEmpty() && conditional.getOrDefault(slot.identity(), document) < document) {
                document = first.getOrDefault(Map.of(), -1);
            }
        }
        Setting neighbor = next != null && next.document() == document ? next : previous;
        return neighbor == null || neighbor.document() != document
                ? new Place(document, null, false)
                : new Place(document, neighbor.values().getFirst().path(), neighbor.equals(next));
    }

    /** Returns for documents of a model the one here that has the most of their settings. */
    private Map<Integer, Integer> counterparts(SettingsText model) {
        Map<Integer, Integer> best = new HashMap<>();
        for (Document document : model.documents) {
            document.settings().keySet().stream().map(identity -> text.get(new Slot(document.conditions(), identity)))
                    .filter(Objects::nonNull)
                    .collect(Collectors.groupingBy(Setting::document, TreeMap::new, Collectors.counting()))
                    .entrySet().stream().max(Map.Entry.comparingByValue())
                    .ifPresent(most -> best.put(document.number(), most.getKey()));
        }
        return best;
    }
}
