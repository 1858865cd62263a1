package dev.roster.server.config.promotion;

import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.edit.Setting;
import dev.roster.server.config.effective.EffectiveConfig;
import dev.roster.server.config.effective.EffectiveConfig.ConditionalDocument;
import dev.roster.server.config.effective.EffectiveConfig.Origin;
import dev.roster.server.config.effective.EffectiveConfigs;
import dev.roster.server.config.effective.Target;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.spring.SpringDocument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What an application gets on one side of a promotion, as settings. Secrets are encrypted. Immutable. */
final class Resolved {
    private final Map<ItemName, Release> releases = new LinkedHashMap<>();
    private final Map<String, Origin> origins = new HashMap<>();
    private final Map<String, Setting> settings;
    /** By item and relaxed name: the conditions of the active documents that set it, in their order. */
    private final Map<ItemName, Map<String, List<Map<String, String>>>> setBy = new HashMap<>();
    private final Set<Map<String, String>> active = new HashSet<>();
    private final boolean complete;

    Resolved(EffectiveConfigs configs, Target target, Function<ItemName, Optional<Release>> items) {
        target.items().forEach(item -> items.apply(item).ifPresent(release -> releases.put(item, release)));
        EffectiveConfig config = configs.merge(List.copyOf(releases.values()), target.profiles());
        config.properties().forEach(property -> origins.put(property.name(), property.chosen()));
        this.settings = Setting.group(config.properties().stream()
                .map(one -> new DocumentProperty(0, one.name(), one.chosen().value(), one.chosen().line(),
                        one.chosen().column()))
                .sorted(Comparator.comparingInt(DocumentProperty::line).thenComparingInt(DocumentProperty::column))
                .toList());
        releases.forEach((item, release) -> {
            Map<String, List<Map<String, String>>> names = setBy.computeIfAbsent(item, _ -> new HashMap<>());
            Set<Integer> inactive = config.documents().stream().filter(one -> one.item().equals(item) && !one.active())
                    .map(ConditionalDocument::number).collect(Collectors.toSet());
            int number = 0;
            for (SpringDocument document : release.documents().documents()) {
                if (!inactive.contains(++number)) {
                    Map<String, String> conditions = Setting.conditions(document);
                    active.add(conditions);
                    Setting.of(document).keySet()
                            .forEach(name -> names.computeIfAbsent(name, _ -> new ArrayList<>()).add(conditions));
                }
            }
        });
        this.complete = config.complete();
    }

    /** Returns the settings by relaxed name. */
    Map<String, Setting> settings() {
        return settings;
    }

    /** Returns the items that exist; later ones take precedence. */
    Map<ItemName, Release> releases() {
        return releases;
    }

    boolean isComplete() {
        return complete;
    }

    /** Returns where a setting comes from, with its value for display. */
    Origin origin(Setting setting) {
        Origin first = Objects.requireNonNull(origins.get(setting.values().getFirst().path()));
        return new Origin(setting.text(), first.item(), first.version(), false, first.line(), first.column());
    }

    /** Returns the conditions of an item's active documents that have a setting. The last one wins. */
    List<Map<String, String>> conditions(ItemName item, String identity) {
        return setBy.getOrDefault(item, Map.of()).getOrDefault(identity, List.of());
    }

    /** Returns whether a document with these conditions is active. */
    boolean isActive(Map<String, String> conditions) {
        return active.contains(conditions);
    }
}
