package dev.roster.console.actions;

import dev.roster.api.registry.Instance;
import dev.roster.console.services.InstanceFilter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a service that somebody means. Lists name them one by one or by what their filter shows; pages of this
 * package by one field with all ids, so that what is done is what was shown.
 *
 * @param id ids, one by one
 * @param ids the same, parted by spaces
 * @param all anything, for all that the filter of the list shows
 * @param q what the filter looks for
 * @param show that of the filter
 * @param version that of the filter
 * @param zone that of the filter
 * @param at when something was decided about them together, as their override tells it
 */
record Choice(@Nullable List<String> id, @Nullable String ids, @Nullable String all, @Nullable String q,
        @Nullable String show, @Nullable String version, @Nullable String zone, @Nullable String at) {

    /** The ids that were named, whether there are such instances or not; empty if they are chosen by something else. */
    List<String> named() {
        Stream<String> one = id == null ? Stream.of() : id.stream();
        Stream<String> many = ids == null ? Stream.of() : Stream.of(ids.split("\\s+"));
        return all != null ? List.of() : Stream.concat(one, many).filter(each -> !each.isBlank()).distinct().toList();
    }

    /** Those that are there. */
    List<Instance> of(Collection<Instance> instances) {
        if (all != null) {
            return instances.stream().filter(new InstanceFilter(q, show, version, zone)::shows).toList();
        }
        if (at != null && !at.isEmpty()) {
            return decidedAt(at, instances);
        }
        Collection<String> named = Set.copyOf(named());
        return instances.stream().filter(instance -> named.contains(instance.id())).toList();
    }

    /** Those about which something was decided at one moment, and nothing since. */
    static List<Instance> decidedAt(String at, Collection<Instance> instances) {
        return instances.stream()
                .filter(instance -> instance.override() != null && instance.override().at().toString().equals(at))
                .toList();
    }
}
