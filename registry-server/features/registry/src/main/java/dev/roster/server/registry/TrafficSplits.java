package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;

/** Reads the {@link TrafficSplit}s, which are stored outside the registry. Thread-safe. */
public interface TrafficSplits {
    /** No service has a split. */
    TrafficSplits NONE = new TrafficSplits() {
        @Override
        public List<KeyRange> ranges(NamespaceName namespace) {
            return List.of();
        }

        @Override
        public Optional<ServiceKey> serviceOf(Key key) {
            return Optional.empty();
        }

        @Override
        public Optional<TrafficSplit> find(ReadView view, ServiceKey service) {
            return Optional.empty();
        }

        @Override
        public long changedAt(ReadView view, ServiceKey service) {
            return 0;
        }
    };

    /** Returns ranges with a key for each split of a namespace, which is written when the split changes. */
    List<KeyRange> ranges(NamespaceName namespace);

    /** Returns the service of a key of those ranges. */
    Optional<ServiceKey> serviceOf(Key key);

    /** Returns the split of a service. */
    Optional<TrafficSplit> find(ReadView view, ServiceKey service);

    /** Returns the revision at which it was last changed or removed, 0 for never. */
    long changedAt(ReadView view, ServiceKey service);
}
