package dev.roster.server.registry.index;

import dev.roster.server.argument.NamespaceName;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The indexes of a member: one for each namespace that a protocol serves, shared by all that do. Thread-safe. */
public final class RegistryIndexes {
    private final Function<NamespaceName, RegistryIndex> factory;
    private final MeterRegistry meters;
    private final Map<NamespaceName, RegistryIndex> indexes = new ConcurrentHashMap<>();

    /** Begins without any. */
    public RegistryIndexes(Function<NamespaceName, RegistryIndex> factory, MeterRegistry meters) {
        this.factory = factory;
        this.meters = meters;
    }

    /** Returns the index of a namespace. It is kept for ever, so whoever takes names from callers must bound their number. */
    public RegistryIndex of(NamespaceName namespace) {
        return indexes.computeIfAbsent(namespace, _ -> {
            RegistryIndex index = factory.apply(namespace);
            index.measure(meters);
            return index;
        });
    }

    /** Returns an estimate of the heap that they take together. */
    public long bytes() {
        return indexes.values().stream().mapToLong(RegistryIndex::bytes).sum();
    }

    /** Builds the indexes before their first reader comes, and drops old changes. To be called now and then; returns at once. */
    public void refresh() {
        indexes.values().forEach(RegistryIndex::refresh);
    }
}
