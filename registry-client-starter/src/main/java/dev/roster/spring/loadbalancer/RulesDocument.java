package dev.roster.spring.loadbalancer;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.internal.JsonAsYaml;
import dev.roster.routing.RoutingRules;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;

/** Parses the item with a service's rules, to the same values as the server that has validated it. */
final class RulesDocument extends SafeConstructor {

    private RulesDocument(LoaderOptions options) {
        super(options);
        yamlConstructors.put(Tag.TIMESTAMP, yamlConstructors.get(Tag.STR));
    }

    /**
     * Returns the rules of an item.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static RoutingRules read(ConfigItem item) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        String yaml = item.format() == ConfigFormat.JSON ? JsonAsYaml.of(item.content()) : item.content();
        try {
            for (Object document : new Yaml(new RulesDocument(options)).loadAll(yaml)) {
                if (document instanceof Map<?, ?> fields) {
                    return RoutingRules.read(fields);
                }
            }
            return RoutingRules.NONE;
        } catch (YAMLException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
