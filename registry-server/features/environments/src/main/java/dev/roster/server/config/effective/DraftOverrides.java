package dev.roster.server.config.effective;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringDocuments;
import dev.roster.server.config.spring.SpringLists;
import dev.roster.server.config.spring.SpringName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds the changed properties of a draft that applications would not get. Used for one response. */
final class DraftOverrides {

    /** Maximum applications, and characters of their items in all, since this runs while the user types. */
    private static final int MAX_TARGETS = 8;
    private static final int MAX_CHARACTERS = 8 * 1024 * 1024;

    private final Release draft;
    private final SpringDocuments loaded;
    private final List<DocumentProperty> changed;
    private final Function<ItemKey, Optional<Release>> items;
    private long characters;
    private int evaluated;

    /** @param items returns the current version of another item, if the caller may read it */
    DraftOverrides(Release draft, SpringDocuments loaded, List<DocumentProperty> changed,
            Function<ItemKey, Optional<Release>> items) {
        this.draft = draft;
        this.loaded = loaded;
        this.changed = changed;
        this.items = items;
    }

    /** Skips applications that import the item by another name than theirs, since its precedence is not known then. */
    List<DraftReview.Overridden> find(List<Target> readers) {
        List<DraftReview.Overridden> found = new ArrayList<>();
        for (Target target : readers.stream().filter(one -> one.items().contains(draft.item().name()))
                .limit(MAX_TARGETS).toList()) {
            if (changed.isEmpty() || characters > MAX_CHARACTERS) {
                break;
            }
            List<DraftReview.Overridden> overridden = find(target, target.items());
            // Clients do not report the order of their profiles, so only what holds in both directions is known.
            if (target.profiles().size() > 1 && !overridden.isEmpty()) {
                overridden.retainAll(find(target,
                        new Target(target.namespace(), target.application(), target.profiles().reversed()).items()));
            }
            found.addAll(overridden);
            if (characters <= MAX_CHARACTERS) {
                evaluated++;
            }
        }
        return found;
    }

    /** Returns how many readers {@link #find(List)} has evaluated in full. */
    int evaluated() {
        return evaluated;
    }

    /** Returns the changed lines that are in a document which was not evaluated, or that such a one may override. */
    List<Integer> uncertainLines(boolean allEvaluated) {
        Set<Integer> conditional = new HashSet<>();
        Map<String, Integer> lastSetIn = new HashMap<>();
        for (int i = 0; i < loaded.documents().size(); i++) {
            SpringDocument document = loaded.documents().get(i);
            if (!allEvaluated || !hasPlainCondition(document)) {
                for (SpringName name : document.names()) {
                    lastSetIn.put(name.identity(), i);
                    if (name.isCondition()) {
                        conditional.add(i);
                    }
                }
            }
        }
        return changed.stream()
                .filter(one -> conditional.contains(one.document())
                        || lastSetIn.getOrDefault(SpringName.of(one.path()).identity(), 0) > one.document())
                .map(DocumentProperty::line).distinct().toList();
    }

    private EffectiveReading read(List<ItemName> order) {
        EffectiveReading reading = new EffectiveReading();
        for (ItemName name : order) {
            if (name.equals(draft.item().name())) {
                characters += draft.content().length();
                reading.add(draft, loaded);
            } else if (characters <= MAX_CHARACTERS) {
                items.apply(new ItemKey(draft.item().namespace(), name)).ifPresent(release -> {
                    characters += release.content().length();
                    reading.add(release, release.documents());
                });
            }
        }
        return reading;
    }

    private List<DraftReview.Overridden> find(Target target, List<ItemName> order) {
        List<Release> owners = new ArrayList<>();
        List<SpringDocument> active = read(order).active(target.profiles(), owners);
        SpringLists lists = new SpringLists(active);
        Map<Integer, Integer> draftDocuments = new HashMap<>();
        for (int i = 0; i < active.size(); i++) {
            if (owners.get(i).item().equals(draft.item()) && !active.get(i).names().isEmpty()) {
                draftDocuments.put(active.get(i).condition().document(), i);
            }
        }
        // What would win over each property: the same name, or the list that hides it.
        Map<DocumentProperty, String> rivals = new HashMap<>();
        for (DocumentProperty property : changed) {
            SpringName name = SpringName.of(property.path());
            Integer document = draftDocuments.get(property.document());
            String list = document == null ? "" : lists.hiddenBy(document, name);
            rivals.put(property, list.isEmpty() ? name.identity() : list);
        }
        Map<String, Winner> winners = winners(active, Set.copyOf(rivals.values()));
        List<DraftReview.Overridden> found = new ArrayList<>();
        for (DocumentProperty property : changed) {
            Integer document = draftDocuments.get(property.document());
            Winner winner = winners.get(rivals.get(property));
            if (document == null) {
                if (hasPlainCondition(loaded.documents().get(property.document()))) {
                    found.add(new DraftReview.Overridden(target, property.path(), property.line(), null, 0));
                }
            } else if (winner != null && winner.document > document) {
                found.add(new DraftReview.Overridden(target, property.path(), property.line(),
                        owners.get(winner.document).item().name(), winner.line));
            }
        }
        return found;
    }

    /** Only the application can evaluate a placeholder or a cloud platform. */
    private static boolean hasPlainCondition(SpringDocument document) {
        return document.telling().stream().noneMatch(name -> document.property(name).value().contains("${")
                || SpringName.of(name).path().endsWith("oncloudplatform"));
    }

    private record Winner(int document, int line) {}

    /** Returns the last document that sets each name, as a value or as the first element of a list. */
    private static Map<String, Winner> winners(List<SpringDocument> active, Set<String> wanted) {
        Map<String, Winner> winners = new HashMap<>();
        for (int i = 0; i < active.size(); i++) {
            for (SpringName name : active.get(i).names().reversed()) {
                int first = name.written().indexOf("[0]");
                String list = first > 0 ? SpringName.of(name.written().substring(0, first)).path() : name.identity();
                for (String key : List.of(name.identity(), list)) {
                    if (wanted.contains(key)) {
                        winners.put(key, new Winner(i, active.get(i).property(name.written()).line()));
                    }
                }
            }
        }
        return winners;
    }
}
