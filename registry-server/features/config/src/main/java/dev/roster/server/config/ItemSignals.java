package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Watch;
import dev.roster.server.store.Watch.WatchListener;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Notifies listeners of possible item changes, using one store watch per member. Subscribe first and then read to miss
 * nothing. Thread-safe. Listeners must only hand work to another thread; callers must bound their number.
 */
public final class ItemSignals implements AutoCloseable {

    private final Store store;

    // All below is guarded by this.

    /** By item or namespace. */
    private final Map<Object, Set<Subscription>> subscriptions = new HashMap<>();
    private @Nullable Watch watch;

    /** The store watch starts with the first subscription. */
    public ItemSignals(Store store) {
        this.store = store;
    }

    /** Subscribes to items, which need not exist. Checks no access. */
    public Subscription follow(Collection<ItemKey> items, Runnable listener) {
        return subscribe(List.copyOf(items), listener);
    }

    /** Subscribes to all items whose names differ from these only in case. */
    public Subscription followInAnyCase(Collection<ItemKey> items, Runnable listener) {
        return subscribe(items.stream().map(ItemSignals::inAnyCase).distinct().toList(), listener);
    }

    private static String inAnyCase(ItemKey item) {
        return item.namespace() + "/" + ItemSpellings.lowerCase(item.name());
    }

    /** Subscribes to the set of item names in a namespace. */
    public Subscription followNames(NamespaceName namespace, Runnable listener) {
        return subscribe(List.of(namespace), listener);
    }

    @Override
    public void close() {
        // Outside the lock: closing waits for a running callback, which may need the lock.
        takeWatch().ifPresent(Watch::close);
    }

    private synchronized Optional<Watch> takeWatch() {
        Optional<Watch> taken = Optional.ofNullable(watch);
        watch = null;
        return taken;
    }

    private synchronized void ensureWatch() {
        if (watch == null) {
            watch = store.watch(ConfigChanges.deliveryRanges(), store.view().revision(), new Changes());
        }
    }

    private synchronized Subscription subscribe(List<?> subjects, Runnable listener) {
        ensureWatch();
        Subscription subscription = new Subscription(subjects, listener);
        subjects.forEach(subject -> subscriptions.computeIfAbsent(subject, _ -> new HashSet<>()).add(subscription));
        return subscription;
    }

    private synchronized void unsubscribe(Subscription subscription) {
        for (Object subject : subscription.subjects) {
            subscriptions.computeIfPresent(subject, (_, all) -> all.remove(subscription) && all.isEmpty() ? null : all);
        }
    }

    private synchronized List<Runnable> listeners(Set<Object> subjects) {
        return subjects.stream().flatMap(subject -> subscriptions.getOrDefault(subject, Set.of()).stream()).distinct()
                .map(one -> one.listener).toList();
    }

    private synchronized List<Runnable> allListeners() {
        return listeners(subscriptions.keySet());
    }

    public final class Subscription {

        private final List<?> subjects;
        private final Runnable listener;

        private Subscription(List<?> subjects, Runnable listener) {
            this.subjects = subjects;
            this.listener = listener;
        }

        /** Cancels the subscription. A notification in flight may still arrive. */
        public void cancel() {
            unsubscribe(this);
        }
    }

    private final class Changes implements WatchListener {

        @Override
        public void onEvents(Revision revision, List<KeyEvent> events) {
            Set<Object> subjects = new HashSet<>();
            for (KeyEvent event : events) {
                ItemKey item = ConfigChanges.item(event.key());
                subjects.add(item);
                subjects.add(inAnyCase(item));
                if (ConfigChanges.changesMoreThanContent(event)) {
                    subjects.add(item.namespace());
                }
            }
            listeners(subjects).forEach(Runnable::run);
        }

        @Override
        public void onCompacted(Revision oldest) {
            try {
                takeWatch().ifPresent(_ -> ensureWatch());
            } finally {
                allListeners().forEach(Runnable::run);
            }
        }
    }
}
