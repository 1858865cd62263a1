package dev.roster.controller;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** The objects of one kind in one namespace. It keeps its content, and retries for ever, when its watch fails. */
final class ResourceCache<T extends HasMetadata> {
    /** Paging bounds memory, and makes the first list a consistent read: a stale one could cause deletions. */
    private static final long PAGE = 100;

    private final SharedIndexInformer<T> informer;
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    private final String namespace;
    private final String subject;
    private final Problems problems;
    private boolean wasWatching = true;

    ResourceCache(String kind, String namespace, Informable<T> source, Problems problems) {
        this.namespace = namespace;
        this.subject = "Cannot watch " + kind + " in " + namespace;
        this.problems = problems;
        informer = source.withLimit(PAGE).runnableInformer(0);
        informer.itemStore(new BasicItemStore<T>(Cache::metaNamespaceKeyFunc) {
            @Override
            public T put(String key, T object) {
                // Often larger than the rest. An update without them leaves them as they are.
                object.getMetadata().setManagedFields(List.of());
                return super.put(key, object);
            }
        });
        informer.exceptionHandler((_, failure) -> {
            problems.report(subject, failure);
            return true;
        });
    }

    void start() {
        var _ = informer.start().thenRun(() -> loaded.complete(true));
    }

    void stop() {
        informer.stop();
    }

    /** Reports a watch that is down at two checks in a row; a routine reconnect is shorter. */
    void check() {
        boolean watching = isLoaded() && informer.isWatching();
        if (watching) {
            problems.resolve(subject);
        } else if (isLoaded() && !wasWatching && problems.since(subject).isEmpty()) {
            problems.report(subject, new SyncException("the API server is unreachable or denies access"));
        }
        wasWatching = watching;
    }

    boolean isLoaded() {
        return loaded.isDone();
    }

    void whenLoaded(Runnable task) {
        var _ = loaded.thenRun(task);
    }

    /** Calls the listener with the old and the new state of every object that changes. */
    void onChange(Consumer<T> listener) {
        informer.addEventHandler(new ResourceEventHandler<T>() {
            @Override
            public void onAdd(T object) {
                listener.accept(object);
            }

            @Override
            public void onUpdate(T before, T after) {
                listener.accept(before);
                listener.accept(after);
            }

            @Override
            public void onDelete(T object, boolean finalStateUnknown) {
                listener.accept(object);
            }
        });
    }

    void addIndex(String index, Function<T, Optional<String>> key) {
        informer.addIndexers(Map.of(index, object -> key.apply(object).stream().toList()));
    }

    List<T> byIndex(String index, String key) {
        return informer.getIndexer().byIndex(index, key);
    }

    Optional<T> find(String name) {
        return Optional.ofNullable(informer.getStore().getByKey(namespace + "/" + name));
    }

    List<T> list() {
        return informer.getStore().list();
    }
}
