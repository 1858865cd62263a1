package dev.roster.console.services;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.routing.RoutingRules;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Reads the routing item of a service, which every reader of the service may. */
public final class PublishedRules {

    private PublishedRules() {}

    /** Returns the rules; none if there is no valid item. */
    public static RoutingRules of(String ns, String service, Api api) {
        try {
            ConfigItem item = api.ask(
                    ApiCall.get("/namespaces/{namespace}/configs/{item}", ns, RoutingRules.itemName(service)),
                    ConfigItem.class);
            return parse(item.format(), item.content()).map(RoutingRules::read).orElse(RoutingRules.NONE);
        } catch (RefusedException e) {
            // Lanes and services with very long names cannot have such an item.
            if (e.status() == 400 || e.status() == 403 || e.status() == 404) {
                return RoutingRules.NONE;
            }
            throw e;
        }
    }

    /** Returns the fields of a document; empty unless it has valid rules. */
    public static Optional<Map<?, ?>> parse(ConfigFormat format, String text) {
        try {
            Object root = format == ConfigFormat.JSON
                    ? JsonMapper.shared().readValue(text, Object.class)
                    : new Yaml(new DatesAsText()).load(text);
            if (!((root == null ? Map.of() : root) instanceof Map<?, ?> fields)) {
                return Optional.empty();
            }
            var _ = RoutingRules.read(fields);
            return Optional.of(fields);
        } catch (YAMLException | JacksonException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Like Spring and the server, reads the version 2026-01-31 as text. */
    private static final class DatesAsText extends SafeConstructor {
        DatesAsText() {
            super(new LoaderOptions());
            yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
        }
    }
}
