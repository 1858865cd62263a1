package dev.roster.server.protocol.apollo;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.apollo.ApolloConfigs.Config;
import dev.roster.server.config.transfer.PropertiesText;
import dev.roster.server.protocol.port.Response;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Decrypts, parses and encodes a namespace once for all clients of an application. Checks no access. Thread-safe. */
final class ConfigResponses {
    private static final long MAX_BYTES = 32L * 1024 * 1024;
    private static final int ENTRY_BYTES = 2048;
    /** Eviction favors entries that were read often, so old versions would otherwise keep new ones out. */
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    private final Function<Config, Map<String, String>> parser;
    private final Cache<Query, Encoded> encoded = Caffeine.newBuilder().executor(Runnable::run)
            .expireAfterWrite(LIFETIME).maximumWeight(MAX_BYTES).weigher(ConfigResponses::bytes).build();

    /** All that determines a response. The form is the start of the request's path. */
    record Query(String app, Config config, String form) {}

    record Encoded(String releaseKey, Response response) {}

    record ConfigResponse(String appId, String cluster, String namespaceName, Map<String, String> configurations,
            String releaseKey) {}

    ConfigResponses(Function<Config, Map<String, String>> parser) {
        this.parser = parser;
    }

    /** Returns a response that is already encoded. */
    Optional<Encoded> find(Query query) {
        return Optional.ofNullable(encoded.getIfPresent(query));
    }

    /** Encodes a response, or waits for the thread that does. */
    Response get(Query query) {
        return encoded.get(query, this::encode).response;
    }

    private Encoded encode(Query query) {
        Config config = query.config;
        Map<String, String> values = parser.apply(config);
        String releaseKey = config.releaseKey();
        return new Encoded(releaseKey, switch (query.form) {
            case "configs" ->
                Responses.json(new ConfigResponse(query.app, config.cluster(), config.namespace(), values, releaseKey));
            case "configfiles/json" -> Responses.json(values);
            case "configfiles/raw" ->
                Responses.text(config.isFile() ? values.getOrDefault(ApolloConfigs.CONTENT, "") : text(values));
            default -> Responses.text(text(values));
        });
    }

    private static int bytes(Query query, Encoded value) {
        return ENTRY_BYTES + value.response.body().length
                + query.config.releases().stream().mapToInt(release -> 2 * release.content().length()).sum();
    }

    private static String text(Map<String, String> values) {
        PropertiesText text = new PropertiesText();
        values.forEach(text::add);
        return text.toString();
    }
}
