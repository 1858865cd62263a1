package dev.roster.system.console;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigItem;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Somebody who calls the API in one namespace. Paths begin below the namespace. */
record Caller(RosterClient client) {

    Caller in(String namespace) {
        return new Caller(client.inNamespace(namespace));
    }

    Caller as(String user) {
        return new Caller(client.as(() -> Credentials.user(user, Company.PASSWORD)));
    }

    void put(String path, Map<String, ?> body) {
        client.api().tell(ApiCall.put(below(path)).body(body));
    }

    /** Writes a key, with a lease of its own if there is a time to live. */
    void putKey(String key, byte[] value, @Nullable Duration ttl) {
        client.api().tell(ApiCall.put(below("/keys/-")).query("key", key).query("ttl", ttl).body(value));
    }

    void putKey(String key, String value) {
        putKey(key, value.getBytes(StandardCharsets.UTF_8), null);
    }

    void post(String path, Map<String, ?> body) {
        client.api().tell(ApiCall.post(below(path)).body(body));
    }

    <T> T post(String path, Map<String, ?> body, Class<T> answer) {
        return client.api().ask(ApiCall.post(below(path)).body(body), answer);
    }

    <T> T get(String path, Class<T> answer) {
        return client.api().ask(ApiCall.get(below(path)), answer);
    }

    <T> List<T> list(String path, Class<T> entry) {
        return client.api().list(ApiCall.get(below(path)), entry).items();
    }

    byte[] download(String path) {
        try (ByteArrayOutputStream bytes = new ByteArrayOutputStream()) {
            client.api().download(ApiCall.get(below(path)), bytes);
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void delete(String path) {
        client.api().tell(ApiCall.delete(below(path)));
    }

    /** Publishes YAML as the version after {@code base}, which is 0 for a new item. */
    void publish(String item, long base, String content, String comment) {
        client.api().tell(ApiCall.put(below("/configs/" + item)).replacing(base)
                .body(Map.of("format", "yaml", "content", content, "comment", comment)));
    }

    void startGrayRelease(String item, long base, Map<String, ?> request) {
        client.api().tell(ApiCall.post(below("/configs/" + item + "/gray-releases")).replacing(base).body(request));
    }

    /** Opens a change set with a draft for each item, based on its present version. */
    ChangeSet draft(String title, Map<String, String> contentByItem) {
        ChangeSet set = post("/change-sets", Map.of("title", title), ChangeSet.class);
        for (var draft : contentByItem.entrySet()) {
            long base = client.configs().find(draft.getKey()).map(ConfigItem::version).orElse(0L);
            set = client.api().ask(ApiCall.put(below("/change-sets/" + set.id() + "/drafts/" + draft.getKey()))
                    .replacing(set.number())
                    .body(Map.of("action", "publish", "baseVersion", base, "format", "yaml", "content",
                            draft.getValue())),
                    ChangeSet.class);
        }
        return set;
    }

    ChangeSet act(ChangeSet set, String action) {
        return act(set, Map.of("action", action));
    }

    ChangeSet act(ChangeSet set, Map<String, ?> request) {
        return client.api().ask(
                ApiCall.post(below("/change-sets/" + set.id() + "/actions")).replacing(set.number()).body(request),
                ChangeSet.class);
    }

    private String below(String path) {
        return "/namespaces/" + client.namespace() + path;
    }
}
