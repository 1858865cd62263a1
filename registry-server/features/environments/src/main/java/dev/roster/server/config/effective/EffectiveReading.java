package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.effective.EffectiveConfig.ConditionalDocument;
import dev.roster.server.config.effective.EffectiveConfig.EffectiveProperty;
import dev.roster.server.config.effective.EffectiveConfig.Origin;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.Placeholders;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringDocuments;
import dev.roster.server.config.spring.SpringLists;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.config.spring.SpringStart;
import dev.roster.server.config.spring.SpringStart.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Merges an application's items, later ones overriding earlier ones. Not thread-safe; used for one response. */
final class EffectiveReading {
    private final List<Release> owners = new ArrayList<>();
    private final List<SpringDocument> documents = new ArrayList<>();
    private final List<ConditionalDocument> conditional = new ArrayList<>();
    private boolean complete = true;
    private @Nullable Map<String, String> latest;

    /** Adds an item with its documents as parsed by Spring Boot. */
    void add(Release release, SpringDocuments read) {
        complete &= read.complete();
        DocumentError flaw = read.flaw();
        if (flaw != null) {
            conditional.add(document(release, 1, flaw.line(), flaw.column(), new Verdict(false, List.of(), flaw)));
        }
        for (SpringDocument document : read.documents()) {
            owners.add(release);
            documents.add(document);
        }
    }

    /**
     * Determines the active documents and the winning values.
     *
     * @param prefix what names of properties must begin with, possibly empty
     */
    EffectiveConfig resolve(long revision, List<EffectiveConfig.Source> sources, List<String> profiles, String prefix) {
        List<Release> from = new ArrayList<>();
        List<SpringDocument> active = active(profiles, from);
        return merge(revision, sources, active, from, prefix);
    }

    /**
     * Determines the winning values among active documents; later documents override earlier ones.
     *
     * @param from the item of each document
     */
    EffectiveConfig merge(long revision, List<EffectiveConfig.Source> sources, List<SpringDocument> active,
            List<Release> from, String prefix) {
        String wanted = SpringName.beginning(prefix);
        SpringLists lists = new SpringLists(active);
        Map<String, Deque<Named>> values = new HashMap<>();
        Map<String, List<Named>> hidden = new TreeMap<>();
        int count = 0;
        for (int i = 0; i < active.size(); i++) {
            // If one document spells a name in two ways, the first wins.
            for (SpringName name : active.get(i).names().reversed()) {
                if (!name.isCondition() && name.path().startsWith(wanted)) {
                    if (++count > EffectiveConfigs.MAX_VALUES) {
                        throw new InvalidArgumentException("prefix", prefix,
                                "a prefix that at most " + EffectiveConfigs.MAX_VALUES + " values have");
                    }
                    Named value = new Named(name, origin(from.get(i), active.get(i).property(name.written())));
                    String list = lists.hiddenBy(i, name);
                    if (list.isEmpty()) {
                        values.computeIfAbsent(name.identity(), _ -> new ArrayDeque<>()).addFirst(value);
                    } else {
                        hidden.computeIfAbsent(list, _ -> new ArrayList<>()).add(value);
                    }
                }
            }
        }
        hidden.forEach((list, elements) -> elements.reversed().forEach(element -> {
            Deque<Named> winner = values.getOrDefault(element.name().identity(), values.get(list));
            if (winner != null) {
                winner.addLast(element);
            }
        }));
        Map<String, List<Named>> named = new TreeMap<>();
        values.values().stream().filter(all -> all.stream().anyMatch(one -> one.name().written().startsWith(prefix)))
                .forEach(all -> named.put(all.getFirst().name().written(), List.copyOf(all)));
        List<EffectiveProperty> properties = bounded(named, active);
        return new EffectiveConfig(revision, sources, conditional, properties,
                complete && properties.size() == named.size());
    }

    private record Named(SpringName name, Origin origin) {}

    /** Returns the active documents, and adds the item of each to {@code from}. */
    List<SpringDocument> active(List<String> profiles, List<Release> from) {
        List<Verdict> verdicts = SpringStart.decide(documents, profiles);
        List<SpringDocument> active = new ArrayList<>();
        Release before = null;
        int number = 0;
        for (int i = 0; i < documents.size(); i++) {
            Verdict verdict = verdicts.get(i);
            Release release = owners.get(i);
            number = release.equals(before) ? number + 1 : 1;
            before = release;
            if (verdict.active()) {
                from.add(release);
                active.add(documents.get(i));
            }
            if (!verdict.active() || !verdict.open().isEmpty()) {
                DocumentError flaw = verdict.flaw();
                DocumentProperty place = documents.get(i).condition();
                conditional.add(flaw == null
                        ? document(release, number, place.line(), place.column(), verdict)
                        : document(release, number, flaw.line(), flaw.column(), verdict));
            }
        }
        return active;
    }

    private static ConditionalDocument document(Release release, int number, int line, int column, Verdict verdict) {
        DocumentError flaw = verdict.flaw();
        return new ConditionalDocument(release.item().name(), release.entry().version(), number, line, column,
                verdict.active(), verdict.open(), flaw == null ? null : flaw.problem(),
                flaw == null ? null : flaw.expected());
    }

    /** Returns as many properties as fit into a response. */
    private List<EffectiveProperty> bounded(Map<String, List<Named>> values, List<SpringDocument> active) {
        Placeholders placeholders = new Placeholders(name -> latest(active).get(name));
        List<EffectiveProperty> properties = new ArrayList<>();
        long characters = 0;
        for (List<Named> all : values.values()) {
            List<Origin> origins = all.stream().map(Named::origin).toList();
            characters += origins.stream().mapToLong(origin -> origin.value().length()).sum();
            if (properties.size() == EffectiveConfigs.MAX_PROPERTIES || characters > EffectiveConfigs.MAX_CHARACTERS) {
                break;
            }
            SpringName name = all.getFirst().name();
            properties.add(new EffectiveProperty(name.written(), origins.getFirst(), origins.subList(1, origins.size()),
                    placeholders.open(origins.getFirst().value()), all.stream().map(Named::name)
                            .filter(other -> other.identity().equals(name.identity())).map(SpringName::written)
                            .distinct().skip(1).toList()));
        }
        return properties;
    }

    /** Returns the values of all properties, regardless of the prefix. Lazy, since few responses need them. */
    private Map<String, String> latest(List<SpringDocument> active) {
        Map<String, String> known = latest;
        if (known == null) {
            known = new HashMap<>();
            for (SpringDocument document : active) {
                for (DocumentProperty property : document.properties().values()) {
                    known.put(property.path(), property.value());
                }
            }
            latest = known;
        }
        return known;
    }

    static Origin origin(Release release, DocumentProperty property) {
        return new Origin(property.value(), release.item().name(), release.entry().version(),
                release.entry().action() == Action.STAGED, property.line(), property.column());
    }
}
