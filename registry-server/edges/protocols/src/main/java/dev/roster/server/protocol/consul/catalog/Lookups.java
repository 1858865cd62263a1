package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Queries;
import dev.roster.server.protocol.consul.Queries.Reading;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.SharedResponses;
import dev.roster.server.protocol.consul.filter.Filter;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds endpoints that read the registry, with support for blocking queries. */
final class Lookups {
    /**
     * Spring's client calls these without its token, and reports its application unhealthy if they are denied. Such
     * callers get empty results.
     */
    private static final Set<String> OPEN = Set.of("catalog/services", "catalog/service/", "catalog/nodes",
            "health/checks/", "agent/services");

    /** The reads by which clients discover a service. Spring's client asks {@code health/checks} about itself. */
    private static final Set<String> DISCOVERY = Set.of("health/service/", "catalog/service/");

    /** The reads across services that depend only on the registry and the caller's rights. */
    private static final Set<String> SHARED = Set.of("catalog/services", "catalog/nodes", "catalog/node/",
            "catalog/node-services/", "health/node/", "health/state/");

    private final Function<Caller, ProtocolReads.Recorder> reads;
    private final NamespaceName namespace;
    private final RegistryIndex index;
    private final Queries queries;
    private final SharedResponses shared = new SharedResponses();

    /** Limits concurrent filters and whole-catalog responses, to leave cores for reports and registrations. */
    private final Semaphore turns = new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

    /** Reads the registry once. It parses its parameters eagerly, so that a bad one is rejected before any wait. */
    interface Lookup {
        Found find(Caller caller, Request request, RegistrySnapshot seen);
    }

    /** What was found, and how to wait until it may be different. */
    record Found(Reading reading, Function<RegistryIndex, CompletableFuture<?>> change, boolean costly) {
        static Found ofService(String service, RegistrySnapshot seen, String hash, Supplier<Response> reply) {
            return new Found(new Reading(seen.changedAt(service), hash, reply), index -> index.changeOf(service, seen),
                    false);
        }

        static Found ofNames(RegistrySnapshot seen, Supplier<Response> reply) {
            return new Found(new Reading(seen.catalogChangedAt(), reply), index -> index.catalogChange(seen), false);
        }

        static Found ofAll(RegistrySnapshot seen, Supplier<Response> reply) {
            return new Found(new Reading(seen.changedAt(), reply), index -> index.anyChange(seen), true);
        }
    }

    Lookups(NamespaceName namespace, RegistryIndex index, Queries queries,
            Function<Caller, ProtocolReads.Recorder> reads) {
        this.reads = reads;
        this.namespace = namespace;
        this.index = index;
        this.queries = queries;
    }

    /** Returns the endpoint at a path below {@code /v1/}. */
    Endpoint get(String path, Lookup lookup) {
        Operation read = Operation.read(path.replace('/', ' ').strip().replace(' ', '.'));
        boolean open = OPEN.contains(path);
        return Endpoint.async("GET", "/v1/" + path, open ? read.open() : read, (caller, request) -> {
            // Callers without read access may neither block nor filter.
            if (!open || Stream.of("index", "hash", "filter").anyMatch(request::has)) {
                caller.requireSomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES);
            }
            CompletableFuture<Response> response = answer(caller, request, lookup, SHARED.contains(path));
            if (DISCOVERY.contains(path)) {
                noteSubscriber(caller, request, response);
            }
            return response;
        });
    }

    private CompletableFuture<Response> answer(Caller caller, Request request, Lookup lookup, boolean isShared) {
        // Cleared before the wait, so that it does not pin an old registry snapshot.
        AtomicReference<@Nullable Found> last = new AtomicReference<>();
        Supplier<Reading> read = () -> {
            RegistrySnapshot seen = RegistryIndex.await(index.current(caller));
            Found found = lookup.find(caller, request, seen);
            last.set(found);
            Reading reading = found.reading();
            Supplier<Response> reply = found.costly() || request.has("filter")
                    ? () -> inTurn(reading.reply())
                    : reading.reply();
            Object source = seen.showsAll() ? seen.changedAt() : List.of(seen.changedAt(), caller.rights());
            return new Reading(reading.index(), reading.hash(),
                    isShared ? () -> shared.get(request, source, reply) : reply);
        };
        LongFunction<CompletableFuture<?>> change = _ -> Objects.requireNonNull(last.getAndSet(null)).change()
                .apply(index);
        // Without read access the response is empty, so freshness does not matter.
        return caller.maySomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES)
                ? queries.answer(request, read, change)
                : queries.answerLocally(request, read, change);
    }

    /** A name that no service has is listed only while a query waits for it. */
    private void noteSubscriber(Caller caller, Request request, CompletableFuture<Response> response) {
        String name = request.requireRest("Missing service name");
        var _ = index.current(caller).thenAccept(seen -> {
            Optional<ServiceKey> existing = seen.find(name).map(IndexedService::key);
            AccessScope service = existing.orElseGet(() -> new ServiceKey(namespace, ForeignNames.service(name)))
                    .place();
            if (caller.may(Role.READER, service)) {
                ProtocolReads.Recorder recorder = reads.apply(caller);
                existing.ifPresent(_ -> recorder.read(service));
                if (request.mayWait()) {
                    ProtocolReads.Watch watch = recorder.watch(service);
                    var _ = response.whenComplete((_, _) -> {
                        existing.ifPresent(_ -> recorder.read(service));
                        watch.close();
                    });
                }
            }
        });
    }

    private Response inTurn(Supplier<Response> reply) {
        turns.acquireUninterruptibly();
        try {
            return reply.get();
        } finally {
            turns.release();
        }
    }

    /** Returns the test that the parameter {@code filter} asks for. */
    static <T> Predicate<T> filter(Request request, Class<T> type) {
        return Filter.parse(request.text("filter"), type).matcher();
    }
}
