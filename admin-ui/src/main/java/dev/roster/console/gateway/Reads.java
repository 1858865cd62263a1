package dev.roster.console.gateway;

import dev.roster.api.config.ConfigRead;
import dev.roster.api.config.ConfigReadResult;
import dev.roster.api.config.ConfigReadResults;
import dev.roster.api.config.ConfigReadsRequest;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and checks many items of a namespace with few calls. */
public record Reads(Api api, String namespace) {
    /** At up to six bytes each in JSON, these fit into a body. */
    private static final int MAX_CHARACTERS = 256 * 1024;

    private static final JsonMapper BODIES = JsonMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES).build();

    /** The response to one read. */
    public record Result<T>(Optional<T> body, String problem) {}

    /** Returns a read below an item: a check of the document, or without one a {@code GET}. */
    public static ConfigRead of(String item, String below, @Nullable PublishRequest document) {
        return new ConfigRead(document == null ? "GET" : "POST",
                "/configs/" + UriUtils.encode(item, StandardCharsets.UTF_8) + below, document, null);
    }

    /** Returns a result for each read. One that was rejected has the code of its problem instead of a body. */
    public <T> List<Result<T>> ask(List<ConfigRead> reads, Class<T> type) {
        List<Result<T>> results = new ArrayList<>();
        while (results.size() < reads.size()) {
            List<ConfigRead> batch = fitting(reads.subList(results.size(), reads.size()));
            for (ConfigReadResult one : api.ask(ApiCall.post("/namespaces/{namespace}/config-reads", namespace)
                    .readOnly().body(new ConfigReadsRequest(batch)), ConfigReadResults.class).results()) {
                results.add(new Result<>(Optional.ofNullable(one.body()).map(body -> BODIES.convertValue(body, type)),
                        one.problem() == null ? "" : one.problem().code()));
            }
        }
        return results;
    }

    /** Returns the first reads, and at least one. */
    private static List<ConfigRead> fitting(List<ConfigRead> reads) {
        int count = 0;
        for (long characters = 0; count < reads.size(); count++) {
            characters += Optional.ofNullable(reads.get(count).document()).map(PublishRequest::content).orElse("")
                    .length();
            if (characters > MAX_CHARACTERS && count > 0) {
                break;
            }
        }
        return reads.subList(0, count);
    }
}
