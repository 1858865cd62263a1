package dev.roster.server.registry.index;

import dev.roster.server.argument.NamespaceName;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The indexes of a member: one for each namespace that a protocol serves, shared by all that do. Thread-safe. */
public final class RegistryIndexes {
    private final Function<NamespaceName, RegistryIndex> factory;
    private final MeterRegistry meters;
    private final Map<NamespaceName, Entry> indexes = new ConcurrentHashMap<>();
    private final Set<NamespaceName> permanent = ConcurrentHashMap.newKeySet();

    private record Entry(RegistryIndex index, List<Meter> meters) {}

    public RegistryIndexes(Function<NamespaceName, RegistryIndex> factory, MeterRegistry meters) {
        this.factory = factory;
        this.meters = meters;
    }

    /** Returns the index of a namespace, and keeps it for ever. */
    public RegistryIndex of(NamespaceName namespace) {
        permanent.add(namespace);
        return borrow(namespace);
    }

    /** Returns an index that is dropped after a while without borrowers or waiters. The caller bounds their number. */
    public RegistryIndex borrow(NamespaceName namespace) {
        return indexes.compute(namespace, (_, known) -> {
            Entry entry = known == null ? open(namespace) : known;
            entry.index.markUsed();
            return entry;
        }).index;
    }

    /** Returns a live view of the namespaces that have an index. */
    public Set<NamespaceName> namespaces() {
        return Collections.unmodifiableSet(indexes.keySet());
    }

    /** Returns an estimate of the heap that they take together. */
    public long bytes() {
        return indexes.values().stream().mapToLong(entry -> entry.index.bytes()).sum();
    }

    /** Builds the indexes before their first reader comes, and drops old changes and idle indexes. To be called now and then; returns at once. */
    public void refresh() {
        indexes.values().forEach(entry -> entry.index.refresh());
        indexes.keySet().forEach(namespace -> indexes.computeIfPresent(namespace, this::unlessIdle));
    }

    private Entry open(NamespaceName namespace) {
        RegistryIndex index = factory.apply(namespace);
        return new Entry(index, index.measure(meters));
    }

    private @Nullable Entry unlessIdle(NamespaceName namespace, Entry entry) {
        if (permanent.contains(namespace) || !entry.index.isIdle()) {
            return entry;
        }
        entry.meters.forEach(meters::remove);
        entry.index.retire();
        return null;
    }
}
