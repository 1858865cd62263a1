package dev.roster.server.protocol.apollo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.apollo.ApolloConfigs.Config;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.protocol.apollo.ConfigResponses.Query;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConfigResponsesTest {
    private final AtomicInteger parsed = new AtomicInteger();
    private final ConfigResponses responses = new ConfigResponses(config -> {
        parsed.incrementAndGet();
        return Map.of("a", config.releases().getFirst().content());
    });

    @Test
    void clientsOfOneReleaseShareOneResponse() {
        assertThat(IntStream.range(0, 100).parallel().mapToObj(_ -> responses.get(query("shop", "1", "configs")))
                .distinct()).hasSize(1);
        assertThat(parsed).hasValue(1);
    }

    @Test
    void applicationsContentsAndFormsStayApart() {
        assertThat(body("shop", "1", "configs")).contains("\"appId\":\"shop\"", "{\"a\":\"1\"}");
        assertThat(body("bank", "1", "configs")).contains("\"appId\":\"bank\"");
        assertThat(body("shop", "2", "configs")).contains("{\"a\":\"2\"}");
        assertThat(body("shop", "1", "configfiles/json")).isEqualTo("{\"a\":\"1\"}");
    }

    private String body(String app, String content, String form) {
        return new String(responses.get(query(app, content, form)).body(), StandardCharsets.UTF_8);
    }

    private static Query query(String app, String content, String form) {
        ReleaseEntry entry = new ReleaseEntry(1, ReleaseEntry.Action.PUBLISHED, DocumentFormat.PROPERTIES, "", null,
                null, Instant.EPOCH, "admin", 1);
        Release release = new Release(new ItemKey(NamespaceName.DEFAULT, new ItemName("shared")), entry, content);
        return new Query(app, new Config("default", "shared", List.of(release)), form);
    }
}
