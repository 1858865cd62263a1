package dev.roster.console.catalog;

import dev.roster.api.config.EffectiveConfig;
import dev.roster.api.config.EffectiveItem;
import dev.roster.api.config.EffectiveProperty;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One of the items that an application reads.
 *
 * @param values how many values it sets
 * @param effective how many of these nothing overrides
 */
record Layer(EffectiveItem item, int values, int effective) {

    /** The items that exist, the weakest first. */
    static List<Layer> of(EffectiveConfig config) {
        Map<String, Integer> chosen = new HashMap<>();
        Map<String, Integer> lost = new HashMap<>();
        for (EffectiveProperty property : config.properties()) {
            chosen.merge(property.chosen().item(), 1, Integer::sum);
            property.overridden().forEach(origin -> lost.merge(origin.item(), 1, Integer::sum));
        }
        return config.items().stream().filter(item -> item.version() != null).map(item -> {
            int effective = chosen.getOrDefault(item.name(), 0);
            return new Layer(item, effective + lost.getOrDefault(item.name(), 0), effective);
        }).toList();
    }
}
