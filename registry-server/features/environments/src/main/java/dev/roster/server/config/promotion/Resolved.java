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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** What an application gets on one side of a promotion, as settings. Secrets are encrypted. Immutable. */
final class Resolved {
    private final Map<ItemName, Release> releases = new LinkedHashMap<>();
    private final Map<String, Origin> origins = new HashMap<>();
    private final Map<String, Setting> settings;
    private final List<ConditionalDocument> conditional;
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
        this.conditional = config.documents();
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

    /** Returns whether a document of an item, numbered from 0, is active. */
    boolean isActive(ItemName item, int document) {
        return conditional.stream()
                .noneMatch(one -> one.item().equals(item) && one.number() == document + 1 && !one.active());
    }
}
