package dev.roster.controller;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The responses are scripted. The controller's integration tests use a real API server. */
class ResourceCacheTest {
    private static final String SILENCE = "silence";

    private final List<String> responses = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private final List<Runnable> alarms = new ArrayList<>();
    private final Problems problems = new Problems(InstantSource.fixed(Instant.EPOCH));
    private final Deadlines deadlines = new Deadlines((_, alarm) -> {
        alarms.add(alarm);
        return new CompletableFuture<>();
    });
    private final ResourceCache<ConfigMap> cache = new ResourceCache<>(ConfigMap.class, "shop",
            new ResourceFeed(this::respond, ConfigMap.class, "shop", "a=b"), map -> map, problems);

    @Test
    void listsOnlyMetadataInPagesAndWatchesFromThere() {
        cache.addIndex("all", _ -> Stream.of("key"));
        update(page("next", object("a", 1)), page("", object("b", 2)),
                event("DELETED", object("a", 11)) + event("ADDED", object("c", 12)));

        assertThat(cache.byIndex("all", "key")).extracting(map -> map.getMetadata().getName()).containsExactly("b",
                "c");
        assertThat(requests).allMatch(request -> request.contains("as=PartialObjectMetadata"));
        assertThat(requests.get(1)).startsWith("/api/v1/namespaces/shop/configmaps?labelSelector=a%3Db")
                .contains("continue=next");
        assertThat(requests.get(2)).contains("watch=true", "resourceVersion=10 ");
    }

    @Test
    void aSilentWatchIsReportedAndResumedAtItsLastBookmark() {
        update(page("", object("a", 1)), event("BOOKMARK", object("", 15)));
        assertThat(update(SILENCE)).isFalse();
        assertThat(problems.list()).singleElement().asString().contains("Cannot watch ConfigMaps in shop", "30 s");
        assertThat(names()).containsExactly("a");

        assertThat(update(event("DELETED", object("a", 16)))).isTrue();
        assertThat(requests.getLast()).contains("resourceVersion=15 ");
        assertThat(names()).isEmpty();
        assertThat(problems.list()).isEmpty();
    }

    @Test
    void anExpiredWatchDeletesNothingBeforeAListIsComplete() {
        update(page("", object("a", 1), object("b", 2)), event("ERROR", "{\"code\": 410}"));
        assertThat(update(page("next", object("b", 2)), "{\"items\": [")).isFalse();
        assertThat(names()).containsExactly("a", "b");

        List<String> changed = new ArrayList<>();
        cache.onChange(map -> changed.add(map.getMetadata().getName()));
        changed.clear();
        update(page("", object("b", 2)), "");
        assertThat(names()).containsExactly("b");
        assertThat(changed).containsExactly("a");
    }

    @Test
    void anUnreadableObjectStopsNoOther() {
        update(page("", "{\"metadata\": {\"name\": \"bad\", \"generation\": []}}", object("b", 2)), "");
        assertThat(names()).containsExactly("b");
        assertThat(problems.list()).singleElement().asString().startsWith("Cannot read ConfigMap shop/bad");

        update(event("DELETED", object("bad", 11)));
        assertThat(problems.list()).isEmpty();
    }

    private boolean update(String... bodies) {
        responses.addAll(List.of(bodies));
        boolean result = cache.update(deadlines);
        assertThat(responses).isEmpty();
        return result;
    }

    private InputStream respond(String target, String accept) {
        requests.add(target + " " + accept);
        String body = responses.removeFirst();
        return body.equals(SILENCE) ? new SilentBody() : new ByteArrayInputStream(body.getBytes(UTF_8));
    }

    /** Lets the deadline pass while it is read. */
    @SuppressWarnings("InputStreamSlowMultibyteRead")
    private final class SilentBody extends InputStream {
        @Override
        public int read() throws IOException {
            alarms.getLast().run();
            assertThat(Thread.currentThread().isInterrupted()).isTrue();
            throw new InterruptedIOException();
        }
    }

    private Stream<String> names() {
        return cache.list().stream().map(map -> map.getMetadata().getName()).sorted();
    }

    private static String page(String next, String... objects) {
        return "{\"kind\": \"List\", \"metadata\": {\"resourceVersion\": \"10\", \"continue\": \"%s\"}, \"items\": [%s]}"
                .formatted(next, String.join(",", objects));
    }

    private static String object(String name, int version) {
        return "{\"kind\": \"PartialObjectMetadata\", \"metadata\": {\"name\": \"%s\", \"resourceVersion\": \"%d\"}}"
                .formatted(name, version);
    }

    private static String event(String type, String object) {
        return "{\"type\": \"%s\", \"object\": %s}\n".formatted(type, object);
    }
}
