package dev.roster.server.protocol.consul.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.catalog.Lookups.Found;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ServiceKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reads below {@code /v1/catalog} and {@code /v1/health}. */
final class CatalogReads {
    private static final long MAX_CACHED_BYTES = 16 * 1024 * 1024;

    private final Lookups lookups;
    private final String datacenter;

    /** A change of a service wakes all its consumers at once, and most of them send the same query. */
    private final Cache<Question, Response> answers = Caffeine.newBuilder().executor(Runnable::run)
            .maximumWeight(MAX_CACHED_BYTES)
            .weigher((Question question, Response reply) -> 2 * question.toString().length() + reply.body().length)
            .build();

    /** The cache key: all that determines a response about one service, once access has been checked. */
    private record Question(ServiceKey service, long changedAt, Class<?> form, Selection selection, String filter) {}

    /** The parameters that choose instances. Tags match in any case. */
    private record Selection(List<String> tags, List<String> nodeMeta, boolean passing) {
        private static final int MAX_VALUES = 32;

        static Selection of(Request request) {
            return new Selection(values(request, "tag"), values(request, "node-meta"), request.flag("passing"));
        }

        private static List<String> values(Request request, String name) {
            List<String> values = request.texts(name);
            if (values.size() > MAX_VALUES) {
                throw new InvalidArgumentException(name, values.size() + " values", "at most " + MAX_VALUES);
            }
            return values.stream().filter(value -> !value.isEmpty()).toList();
        }

        Stream<ShownInstance> from(IndexedService service) {
            // While a service is protected, those that are down count as callable too.
            return (passing
                    ? service.callable().stream().filter(one -> one.weight() > 0
                            && (one.status() == InstanceStatus.UP || one.isLastResort()
                                    || service.protection().isActive()))
                    : service.instances().stream()).filter(this::includes).map(ShownInstance::new);
        }

        Stream<ShownInstance> from(RegistrySnapshot seen) {
            return seen.services().stream().flatMap(this::from);
        }

        private boolean includes(RegisteredInstance instance) {
            return tags.stream().allMatch(tag -> ConsulTraits.tags(instance).stream().anyMatch(tag::equalsIgnoreCase))
                    && nodeMeta.stream().map(pair -> pair.split(":", 2)).allMatch(pair -> Objects
                            .equals(ConsulTraits.nodeMeta(instance).get(pair[0]), pair.length > 1 ? pair[1] : ""));
        }
    }

    CatalogReads(Lookups lookups, String datacenter) {
        this.lookups = lookups;
        this.datacenter = datacenter;
    }

    List<Endpoint> endpoints() {
        return List.of(
                ofService("health/service/", Wire.HealthEntry.class, one -> Stream
                        .of(new Wire.HealthEntry(one.node(datacenter), one.service(datacenter), one.checks()))),
                ofService("health/checks/", Wire.Check.class,
                        one -> one.checks().stream().filter(check -> !check.serviceId().isEmpty())),
                ofService("catalog/service/", Wire.CatalogEntry.class, one -> Stream.of(catalogEntry(one))),
                lookups.get("catalog/services", (_, request, seen) -> services(request, seen)),
                lookups.get("catalog/nodes", (_, request, seen) -> nodes(request, seen)),
                lookups.get("catalog/node/", (_, request, seen) -> node(request, seen, true)),
                lookups.get("catalog/node-services/", (_, request, seen) -> node(request, seen, false)),
                lookups.get("health/node/",
                        (_, request, seen) -> checks(request, seen, onNode(request, seen).stream(), "any")),
                lookups.get("health/state/", (_, request, seen) -> checks(request, seen,
                        Selection.of(request).from(seen), request.requireRest("Missing check state"))));
    }

    private <T> Endpoint ofService(String path, Class<T> form, Function<ShownInstance, Stream<T>> entries) {
        return lookups.get(path, (_, request, seen) -> {
            String name = request.requireRest("Missing service name");
            Selection selection = Selection.of(request);
            Predicate<T> filter = Lookups.filter(request, form);
            Function<IndexedService, Response> answer = service -> answers.get(
                    new Question(service.key(), service.changedAt(), form, selection, request.text("filter")),
                    _ -> Wire.reply(selection.from(service).filter(ShownInstance::isService).flatMap(entries)
                            .filter(filter).iterator()));
            return Found.ofService(name, seen, "",
                    () -> seen.find(name).map(answer).orElseGet(() -> Wire.reply(List.of())));
        });
    }

    private Wire.CatalogEntry catalogEntry(ShownInstance instance) {
        return Wire.CatalogEntry.of(instance.node(datacenter), instance.service(datacenter));
    }

    private Found services(Request request, RegistrySnapshot seen) {
        if (!request.has("filter") && !request.has("node-meta")) {
            return Found
                    .ofNames(seen,
                            () -> tagsByName(
                                    seen.services().stream()
                                            .filter(service -> !service.instances().stream()
                                                    .allMatch(NodeCheckInstances::isNodeCheck)),
                                    service -> ShownInstance.serviceName(service.instances().getFirst()),
                                    IndexedService::tags));
        }
        Stream<Wire.CatalogEntry> entries = Selection.of(request).from(seen).filter(ShownInstance::isService)
                .map(this::catalogEntry)
                .filter(Lookups.filter(request, Wire.CatalogEntry.class));
        return Found.ofAll(seen,
                () -> tagsByName(entries, Wire.CatalogEntry::serviceName, Wire.CatalogEntry::serviceTags));
    }

    private static <T> Response tagsByName(Stream<T> entries, Function<T, String> name,
            Function<T, Collection<String>> tags) {
        Map<String, Set<String>> all = new TreeMap<>();
        entries.forEach(
                entry -> all.computeIfAbsent(name.apply(entry), _ -> new TreeSet<>()).addAll(tags.apply(entry)));
        return Wire.reply(all);
    }

    private Found nodes(Request request, RegistrySnapshot seen) {
        Stream<Wire.Node> nodes = Selection.of(request).from(seen).map(one -> one.node(datacenter))
                .filter(Lookups.filter(request, Wire.Node.class));
        return Found.ofAll(seen, () -> Wire.reply(Wire.keyed(nodes, Wire.Node::node).values()));
    }

    private Found node(Request request, RegistrySnapshot seen, boolean keyed) {
        record NodeServices(Wire.@Nullable Node node, @Nullable Object services) {}
        List<ShownInstance> instances = onNode(request, seen);
        Stream<Wire.Service> services = instances.stream().filter(ShownInstance::isService)
                .map(one -> one.service(datacenter))
                .filter(Lookups.filter(request, Wire.Service.class));
        if (instances.isEmpty()) {
            return Found.ofAll(seen, () -> Wire.reply(keyed ? null : new NodeServices(null, null)));
        }
        return Found.ofAll(seen, () -> Wire.reply(new NodeServices(instances.getFirst().node(datacenter),
                keyed ? Wire.keyed(services, Wire.Service::id) : services.toList())));
    }

    private static List<ShownInstance> onNode(Request request, RegistrySnapshot seen) {
        return Registrar.onNode(seen, request.requireRest("Missing node name")).stream().map(ShownInstance::new)
                .toList();
    }

    /** Each instance has the checks of its node, which are listed once, the originals before their copies. */
    private static Found checks(Request request, RegistrySnapshot seen, Stream<ShownInstance> instances, String state) {
        Set<List<String>> listed = new HashSet<>();
        List<ShownInstance> all = instances.sorted(Comparator.comparing(ShownInstance::isService)).toList();
        // A node has one serfHealth, though an instance that no agent reports on always shows it as passing.
        Set<String> dead = all.stream().filter(ShownInstance::hasLostItsAgent).map(ShownInstance::nodeName)
                .collect(Collectors.toSet());
        Stream<Wire.Check> checks = all.stream()
                .flatMap(one -> one.checks().stream()
                        .filter(check -> one.hasLostItsAgent() || !dead.contains(check.node())
                                || !check.checkId().equals(ShownInstance.NODE_ALIVE)))
                .filter(check -> state.equals("any") || state.equals(check.status()))
                .filter(check -> !check.serviceId().isEmpty() || listed.add(List.of(check.node(), check.checkId())))
                .filter(Lookups.filter(request, Wire.Check.class));
        return Found.ofAll(seen, () -> Wire.reply(checks.iterator()));
    }
}
