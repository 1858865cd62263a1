package dev.roster.server.registry.index;

import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Protection;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.TrafficSplit;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.ServiceKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** A service with its instances. Immutable; snapshots share unchanged services and instances. */
public final class IndexedService {
    private final ServiceKey key;
    private final long changedAt;
    private final @Nullable ServiceDefinition definition;
    private final TreePMap<InstanceId, RegisteredInstance> instances;
    private final TreePMap<String, Integer> tagCounts;
    private final @Nullable TrafficSplit split;

    /** Built lazily, so that a change needs no pass over all instances. Racing readers build equal values. */
    private volatile @Nullable Listing listing;

    private record Listing(List<RegisteredInstance> all, Protection protection, List<RegisteredInstance> callable) {}

    private IndexedService(ServiceKey key, long changedAt, @Nullable ServiceDefinition definition,
            TreePMap<InstanceId, RegisteredInstance> instances, TreePMap<String, Integer> tagCounts,
            @Nullable TrafficSplit split) {
        this.key = key;
        this.changedAt = changedAt;
        this.definition = definition;
        this.instances = instances;
        this.tagCounts = tagCounts;
        this.split = split;
    }

    static IndexedService absent(ServiceKey key) {
        return new IndexedService(key, 0, null, TreePMap.empty(), TreePMap.empty(), null);
    }

    public ServiceKey key() {
        return key;
    }

    /** Returns the revision of its last change, or that at which the index was built if that is later. */
    public long changedAt() {
        return changedAt;
    }

    /** Returns its definition, or the default one. */
    public ServiceDefinition definition() {
        return definition == null ? ServiceDefinition.DEFAULT : definition;
    }

    /** Returns its instances, ordered by id, with the weights of its routing rules; none if it is only defined. */
    public List<RegisteredInstance> instances() {
        return listing().all;
    }

    /** Returns the instances to send callers to: healthy or protected ones, and those of weight 0 only if there are no others. */
    public List<RegisteredInstance> callable() {
        return listing().callable;
    }

    /** Returns the state of the protection threshold. */
    public Protection protection() {
        return listing().protection;
    }

    /** Returns the tags of all its instances as they were declared, in alphabetical order. */
    public Set<String> tags() {
        return tagCounts.keySet();
    }

    /** Returns an instance, if it is registered. */
    public Optional<RegisteredInstance> findInstance(InstanceId id) {
        return Optional.ofNullable(instances.get(id));
    }

    public boolean hasInstances() {
        return !instances.isEmpty();
    }

    boolean exists() {
        return definition != null || hasInstances();
    }

    boolean hasTag(String tag) {
        return tagCounts.containsKey(tag);
    }

    IndexedService defined(@Nullable ServiceDefinition other, long revision) {
        return new IndexedService(key, revision, other, instances, tagCounts, split);
    }

    IndexedService split(@Nullable TrafficSplit other, long revision) {
        return new IndexedService(key, revision, definition, instances, tagCounts, other);
    }

    /** Returns whether it has routing rules, so that the weight of an instance may depend on the others. */
    public boolean isSplit() {
        return split != null;
    }

    /** Returns a copy with another instance of an id; null removes it. */
    IndexedService with(InstanceId id, @Nullable RegisteredInstance instance, long revision) {
        return new IndexedService(key, revision, definition,
                instance == null ? instances.minus(id) : instances.plus(id, instance),
                counted(counted(tagCounts, instance, 1), instances.get(id), -1), split);
    }

    private static TreePMap<String, Integer> counted(TreePMap<String, Integer> before,
            @Nullable RegisteredInstance instance, int step) {
        if (instance == null) {
            return before;
        }
        TreePMap<String, Integer> counts = before;
        for (String tag : ForeignRegistration.tagsOf(instance)) {
            int count = counts.getOrDefault(tag, 0) + step;
            counts = count == 0 ? counts.minus(tag) : counts.plus(tag, count);
        }
        return counts;
    }

    private Listing listing() {
        Listing known = listing;
        if (known == null) {
            List<RegisteredInstance> all = List.copyOf(instances.values());
            all = split == null ? all : split.weigh(definition(), all);
            Protection protection = Protection.of(definition(), all);
            List<RegisteredInstance> offered = all.stream().filter(instance -> protection.lets(instance.status()))
                    .toList();
            List<RegisteredInstance> weighted = offered.stream().filter(instance -> instance.weight() > 0).toList();
            known = new Listing(all, protection, weighted.isEmpty() ? offered : weighted);
            listing = known;
        }
        return known;
    }
}
