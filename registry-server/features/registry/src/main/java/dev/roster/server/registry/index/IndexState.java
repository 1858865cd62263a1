package dev.roster.server.registry.index;

import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * All that the index holds at one revision. Immutable; checks no access.
 *
 * @param revision the store revision that is shown
 * @param changedAt revision of the last change of anything
 * @param catalogChangedAt revision of the last change of which services there are, which have instances, or which tags
 * @param forgottenAt no service that is neither here nor among the gone has changed after this revision
 * @param services by {@link #order}
 * @param gone services that were removed, by {@link #order}; they keep the revision of their removal
 * @param aliases secondary index of instances
 * @param window the latest changes
 * @param bytes the {@link Footprint} of the services and their instances
 */
record IndexState(long revision, long changedAt, long catalogChangedAt, long forgottenAt,
        TreePMap<String, IndexedService> services, TreePMap<String, IndexedService> gone,
        TreePMap<Alias, InstanceKey> aliases, ChangeWindow window, long bytes) {

    /** The pseudo-protocol of host aliases; no real protocol has an empty label. */
    static final String HOSTS = "";

    /** An alias of one instance. Those of the same protocol and text are neighbours. */
    record Alias(String protocol, String text, String service, String id) {
        static final Comparator<Alias> ORDER = Comparator.comparing(Alias::text).thenComparing(Alias::protocol)
                .thenComparing(Alias::service).thenComparing(Alias::id);
    }

    /** Returns a sort key that keeps case variants of a name adjacent: a space sorts before every name character. */
    static String order(ServiceKey service) {
        return folded(service.name().value()) + ' ' + service.name();
    }

    /** Returns the normalized, case-folded service name. */
    static String folded(String name) {
        return ForeignNames.fold(ForeignNames.service(name).value());
    }

    Optional<RegisteredInstance> findInstance(InstanceKey key) {
        return Optional.ofNullable(services.get(order(key.service())))
                .filter(service -> service.key().equals(key.service()))
                .flatMap(service -> service.findInstance(key.id()));
    }

    Stream<IndexedService> named(String name) {
        return spellings(services, name);
    }

    /** Returns a revision after which none of the wanted services of a name has changed. */
    long changedAt(String name, Predicate<ServiceKey> wanted) {
        return Stream.concat(named(name), spellings(gone, name)).filter(service -> wanted.test(service.key()))
                .mapToLong(IndexedService::changedAt).max().orElse(forgottenAt);
    }

    Collection<InstanceKey> withAlias(String protocol, String text) {
        // A tilde sorts behind every character of a name.
        return aliases.subMap(new Alias(protocol, text, "", ""), new Alias(protocol, text, "~", "")).values();
    }

    private static Stream<IndexedService> spellings(TreePMap<String, IndexedService> all, String name) {
        String folded = folded(name);
        return all.subMap(folded + ' ', folded + '!').values().stream();
    }
}
