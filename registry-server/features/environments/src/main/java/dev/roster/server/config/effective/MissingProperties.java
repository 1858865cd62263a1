package dev.roster.server.config.effective;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.check.Forecast.Needs;
import dev.roster.server.config.check.Forecast.Required;
import dev.roster.server.config.check.Forecasts;
import dev.roster.server.config.effective.EffectiveConfig.EffectiveProperty;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.spring.SpringName;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Store;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the properties that a change takes away from an application which cannot start without them. Thread-safe. */
public final class MissingProperties {

    private final Store store;
    private final EffectiveConfigs effective;
    private final Forecasts forecasts;

    /** The next text of an item; empty for a deletion. */
    public record Document(ItemKey item, DocumentFormat format, String content) {}

    public MissingProperties(Store store, EffectiveConfigs effective, Forecasts forecasts) {
        this.store = store;
        this.effective = effective;
        this.forecasts = forecasts;
    }

    /**
     * Returns what an application would lose from one item.
     *
     * @param change all documents that are published together, since a property may move between them
     */
    public List<Required> find(Caller caller, String application, ItemKey item, Map<ItemKey, Document> change) {
        ConfigView items = new ConfigView(store.view());
        return forecasts.needs(caller, item.namespace(), application).stream()
                .filter(needs -> !needs.properties().isEmpty() && needs.items().contains(item.toString()))
                .flatMap(needs -> {
                    Properties own = merge(needs, one -> items.findRelease(one).filter(_ -> one.equals(item)));
                    Properties after = merge(needs, one -> Optional.ofNullable(change.get(one))
                            .map(next -> EffectiveConfigs.unpublished(one, next.format, next.content))
                            .or(() -> items.findRelease(one)));
                    return needs.properties().stream().filter(
                            one -> own.has(one.name()) && after.lacks(one));
                }).distinct().toList();
    }

    private Properties merge(Needs needs, Function<ItemKey, Optional<Release>> items) {
        EffectiveConfig merged = effective.merge(
                needs.items().stream().map(ItemKey::parse).flatMap(item -> items.apply(item).stream()).toList(),
                needs.profiles());
        NavigableMap<String, EffectiveProperty> byName = new TreeMap<>();
        merged.properties().forEach(one -> byName.put(identity(one.name()), one));
        return new Properties(byName, merged.complete());
    }

    private static String identity(String name) {
        return SpringName.of(name).identity();
    }

    private record Properties(NavigableMap<String, EffectiveProperty> byName, boolean complete) {

        /** A list or a nested object is there if a part of it is. */
        boolean has(String name) {
            String own = identity(name);
            return byName.containsKey(own) || !byName.subMap(own + '.', own + '/').isEmpty();
        }

        boolean lacks(Required required) {
            String through = required.through();
            return complete && !has(required.name())
                    && (through == null || Stream.ofNullable(byName.get(identity(through)))
                            .flatMap(one -> one.open().stream()).map(MissingProperties::identity)
                            .anyMatch(identity(required.name())::equals));
        }
    }
}
