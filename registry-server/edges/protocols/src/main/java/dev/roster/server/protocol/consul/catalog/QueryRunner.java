package dev.roster.server.protocol.consul.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.FailoverInstances;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RemoteInstances;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the instances of a prepared query, here or else in other data centers. Thread-safe; never blocks. */
final class QueryRunner {
    private static final long MAX_CACHED_BYTES = 16 * 1024 * 1024;

    /** An estimate without tags and metadata. */
    private static final int INSTANCE_BYTES = 1024;

    private final NamespaceName namespace;
    private final String datacenter;
    private final RemoteInstances remote;

    /** The expiry covers host maintenance, which changes no version for instances that are not registered here. */
    private final Cache<Question, List<RegisteredInstance>> selected = Caffeine.newBuilder().executor(Runnable::run)
            .expireAfterWrite(Duration.ofSeconds(1)).maximumWeight(MAX_CACHED_BYTES)
            .weigher((Question question, List<RegisteredInstance> found) -> 2 * question.toString().length()
                    + found.size() * INSTANCE_BYTES)
            .build();

    /** The data center is empty for this one. */
    private record Question(PreparedQuery.Selection selection, String datacenter, long version, long changedAt) {}

    /** The instances, their data center, and how many other data centers were tried. */
    record Result(List<RegisteredInstance> instances, String datacenter, int failovers) {}

    QueryRunner(NamespaceName namespace, String datacenter, RemoteInstances remote) {
        this.namespace = namespace;
        this.datacenter = datacenter;
        this.remote = remote;
    }

    Result run(Caller caller, RegistrySnapshot seen, PreparedQuery.Selection selection) {
        Optional<IndexedService> local = seen.find(selection.service());
        ServiceKey service = local.map(IndexedService::key)
                .orElseGet(() -> new ServiceKey(namespace, ForeignNames.service(selection.service())));
        long changedAt = local.map(IndexedService::changedAt).orElse(0L);
        Result result = new Result(local.map(found -> selected.get(new Question(selection, "", 0, changedAt),
                _ -> select(found.instances().stream().filter(one -> !FailoverInstances.isStandIn(one)), selection)))
                .orElse(List.of()), datacenter, 0);
        if (!result.instances.isEmpty() || !caller.may(Role.READER, service.place())) {
            return result;
        }
        for (String other : order(selection.failover())) {
            result = new Result(selected.get(new Question(selection, other, remote.version(other), changedAt),
                    _ -> select(remote.instances(other, service).stream(), selection)), other, result.failovers + 1);
            if (!result.instances.isEmpty()) {
                break;
            }
        }
        return result;
    }

    /** Unknown data centers are skipped, as in Consul. The configured order takes the place of its round-trip times. */
    private List<String> order(PreparedQuery.Failover failover) {
        List<String> known = remote.datacenters(namespace);
        Stream<String> named = Stream.concat(failover.datacenters().stream(),
                failover.targets().stream().flatMap(target -> Stream.of(target.peer(), target.datacenter())));
        return Stream.concat(known.stream().limit(failover.nearestN()), named.filter(known::contains)).distinct()
                .sorted(Comparator.comparing(remote::isBroken)).toList();
    }

    private static List<RegisteredInstance> select(Stream<RegisteredInstance> instances,
            PreparedQuery.Selection selection) {
        return instances.filter(instance -> !NodeCheckInstances.isNodeCheck(instance) && isHealthy(instance, selection)
                && selection.tags().stream().allMatch(
                        tag -> tag.startsWith("!") ? !hasTag(instance, tag.substring(1)) : hasTag(instance, tag))
                && ConsulTraits.nodeMeta(instance).entrySet().containsAll(selection.nodeMeta().entrySet())
                && new ShownInstance(instance).meta().entrySet().containsAll(selection.serviceMeta().entrySet()))
                .toList();
    }

    private static boolean hasTag(RegisteredInstance instance, String tag) {
        return ConsulTraits.tags(instance).stream().anyMatch(tag::equalsIgnoreCase);
    }

    /** Ignoring a check never brings back an instance that is draining or out of service. */
    private static boolean isHealthy(RegisteredInstance instance, PreparedQuery.Selection selection) {
        return instance.weight() > 0 && (instance.status().isHealthy() || instance.status() == InstanceStatus.DOWN)
                && new ShownInstance(instance).checks().stream()
                        .filter(check -> !selection.ignoreCheckIDs().contains(check.checkId()))
                        .map(Wire.Check::status).allMatch(status -> status.equals(Wire.PASSING)
                                || (status.equals(Wire.WARNING)
                                        && (!selection.onlyPassing() || instance.isLastResort())));
    }
}
