package dev.roster.server.protocol.dns;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.protocol.plugin.NamedQueries;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ForeignNames;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Caches the pools of each service until it changes. Only tags that instances have use memory. Thread-safe. */
final class Pools {

    private static final Pool EMPTY = Pool.of(List.of());

    private final boolean onlyPassing;
    private final Cache<IndexedService, Tagged> services = Caffeine.newBuilder().weakKeys().executor(Runnable::run)
            .build();

    private final Cache<List<RegisteredInstance>, Pool> results = Caffeine.newBuilder().weakKeys()
            .executor(Runnable::run).build();

    private record Tagged(Set<String> tags, Map<String, Pool> pools) {}

    Pools(boolean onlyPassing) {
        this.onlyPassing = onlyPassing;
    }

    Pool of(NamedQueries.Found result) {
        return results.get(result.instances(), Pool::of);
    }

    /** Returns the instances that may be called and have a tag, which is in lower case, or empty for all. */
    Pool of(IndexedService service, String tag) {
        Tagged tagged = services.get(service,
                _ -> new Tagged(service.tags().stream().map(ForeignNames::fold).collect(Collectors.toSet()),
                        new ConcurrentHashMap<>()));
        if (!tag.isEmpty() && !tagged.tags.contains(tag)) {
            return EMPTY;
        }
        return tagged.pools.computeIfAbsent(tag, _ -> Pool.of(service.callable().stream()
                .filter(instance -> !onlyPassing || instance.status() == InstanceStatus.UP || instance.isLastResort())
                .filter(instance -> tag.isEmpty()
                        || ForeignRegistration.tagsOf(instance).stream().anyMatch(tag::equalsIgnoreCase))
                .toList()));
    }
}
