package dev.roster.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects of one kind in one namespace. It keeps its content while its feed fails. */
final class ResourceCache<T extends HasMetadata> {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private final Class<T> type;
    private final String namespace;
    private final ResourceFeed feed;
    private final UnaryOperator<T> trim;
    private final Problems problems;
    private final Map<String, T> objects = new HashMap<>();
    private final Map<String, Index<T>> indexes = new HashMap<>();
    private final List<Consumer<T>> listeners = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    private final Set<String> unreadable = new HashSet<>();

    private record Index<T>(Function<T, Stream<String>> keys, Map<String, Set<String>> names) {
        void add(String name, T object) {
            keys.apply(object).forEach(key -> names.computeIfAbsent(key, _ -> HashSet.newHashSet(1)).add(name));
        }

        void remove(String name, T object) {
            keys.apply(object).forEach(
                    key -> names.computeIfPresent(key, (_, set) -> set.remove(name) && set.isEmpty() ? null : set));
        }
    }

    /** @param trim returns what is kept of an object */
    ResourceCache(Class<T> type, String namespace, ResourceFeed feed, UnaryOperator<T> trim, Problems problems) {
        this.type = type;
        this.namespace = namespace;
        this.feed = feed;
        this.trim = trim;
        this.problems = problems;
    }

    /** Lists if it has to, and then watches for some seconds. One thread calls it repeatedly. Returns false on failure. */
    boolean update(Deadlines deadlines) {
        String subject = "Cannot watch " + type.getSimpleName() + "s in " + namespace;
        try {
            if (!feed.canWatch()) {
                deadlines.run(subject, this::reload);
                loaded.complete(true);
            }
            deadlines.runStrictly(
                    () -> feed.watch(() -> problems.resolve(subject), this::put, json -> remove(nameOf(json))));
            return true;
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                problems.report(subject, e);
            }
            return false;
        }
    }

    private void reload() {
        Set<String> gone = new HashSet<>(unreadable);
        list().forEach(object -> gone.add(object.getMetadata().getName()));
        feed.list(json -> {
            gone.remove(nameOf(json));
            put(json);
        });
        gone.forEach(this::remove);
    }

    /** An object that cannot be read is reported, and keeps its previous state. */
    private void put(JsonNode json) {
        String name = nameOf(json);
        try {
            change(name, trim.apply(JSON.convertValue(withoutBulk((ObjectNode) json), type)));
        } catch (RuntimeException e) {
            unreadable.add(name);
            problems.report(subject(name), e);
        }
    }

    private static JsonNode withoutBulk(ObjectNode json) {
        // These would be those of PartialObjectMetadata.
        json.remove(List.of("apiVersion", "kind"));
        // Often larger than the rest. An update without them leaves them as they are.
        json.withObjectProperty("metadata").remove("managedFields");
        if (json.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
        return json;
    }

    private void remove(String name) {
        change(name, null);
    }

    private void change(String name, @Nullable T after) {
        T before = store(name, after);
        if (after == null || !after.equals(before)) {
            Stream.concat(Stream.ofNullable(before), Stream.ofNullable(after))
                    .forEach(object -> listeners.forEach(listener -> listener.accept(object)));
        }
        if (unreadable.remove(name)) {
            problems.resolve(subject(name));
        }
    }

    private synchronized @Nullable T store(String name, @Nullable T after) {
        T before = after == null ? objects.remove(name) : objects.put(name, after);
        for (Index<T> index : indexes.values()) {
            if (before != null) {
                index.remove(name, before);
            }
            if (after != null) {
                index.add(name, after);
            }
        }
        return before;
    }

    private String subject(String name) {
        return "Cannot read " + type.getSimpleName() + " " + namespace + "/" + name;
    }

    private static String nameOf(JsonNode json) {
        return json.path("metadata").path("name").asString("");
    }

    boolean isLoaded() {
        return loaded.isDone();
    }

    void whenLoaded(Runnable task) {
        var _ = loaded.thenRun(task);
    }

    /** Calls the listener with every known object, and then with the old and the new state of each that changes. */
    void onChange(Consumer<T> listener) {
        listeners.add(listener);
        list().forEach(listener);
    }

    /** Call it before the first update. */
    synchronized void addIndex(String index, Function<T, Stream<String>> keys) {
        indexes.put(index, new Index<>(keys, new HashMap<>()));
    }

    synchronized List<T> byIndex(String index, String key) {
        return Optional.ofNullable(indexes.get(index)).orElseThrow().names().getOrDefault(key, Set.of()).stream()
                .sorted().flatMap(name -> find(name).stream()).toList();
    }

    synchronized Optional<T> find(String name) {
        return Optional.ofNullable(objects.get(name));
    }

    synchronized List<T> list() {
        return List.copyOf(objects.values());
    }
}
