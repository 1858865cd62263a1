package dev.roster.spring.discovery;

import dev.roster.api.Page;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceSummary;
import dev.roster.client.PageRequest;
import dev.roster.client.RegistryOperations;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.WatchOperations;
import dev.roster.client.Watched;
import dev.roster.routing.Lanes;
import dev.roster.spring.client.SpringTests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The services that this application has looked up, kept up to date by the client's stream: the first lookup of a
 * service waits briefly for the server, and so do those that begin meanwhile. Every later one is served from memory.
 * While Roster is down the last good response stays. Thread-safe.
 */
public final class ServiceView implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceView.class);
    private static final int PAGE = 1000;

    /** A test without a server logs one line for all parts of the starter. */
    private final boolean inTest = SpringTests.isStartingContext();
    private final RosterClient client;
    private final Duration lookupTimeout;
    private final Consumer<ServiceInstances> onChange;
    private final Map<String, Watched<ServiceInstances>> watched = new ConcurrentHashMap<>();

    /** Has every service of {@link #watched}. Complete once the first lookup has returned, which takes a limited time. */
    private final Map<String, CompletableFuture<Boolean>> firstLookups = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable ServiceNames> lastNames = new AtomicReference<>();
    private volatile boolean namesWereReceived;
    private volatile boolean namesAreOld;

    /**
     * Creates a view.
     *
     * @param onChange notified of each change, by the client's listener thread
     */
    ServiceView(RosterClient client, Duration lookupTimeout, Consumer<ServiceInstances> onChange) {
        this.client = client;
        this.lookupTimeout = lookupTimeout;
        this.onChange = onChange;
    }

    /** Returns the instances of a service that may be called; none if none are known while Roster is away. */
    List<ServiceInstance> instances(String service) {
        Watched<ServiceInstances> known = watched.get(service);
        if (known != null) {
            firstLookup(service).join();
            return convert(known.current());
        }
        if (watched.size() >= WatchOperations.MAX_TARGETS) {
            return convert(ask(service));
        }
        return convert(follow(service).flatMap(first -> firstAnswer(service, first)));
    }

    /** Same as {@link #instances}, without blocking. */
    public CompletableFuture<List<ServiceInstance>> instancesLater(String service) {
        Watched<ServiceInstances> known = watched.get(service);
        if (known != null) {
            return firstLookup(service).thenApply(done -> convert(known.current()));
        }
        if (watched.size() >= WatchOperations.MAX_TARGETS) {
            return CompletableFuture.supplyAsync(() -> convert(ask(service)));
        }
        return follow(service)
                .map(first -> first.fromServer().thenApply(Optional::of)
                        .completeOnTimeout(Optional.empty(), lookupTimeout.toMillis(),
                                TimeUnit.MILLISECONDS)
                        .whenComplete((answer, failure) -> firstLookup(service).complete(true))
                        .thenApply(answer -> convert(answer.or(first::current))))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    /** Returns the names of all services; the last known ones while Roster is away. Asks the server. */
    List<String> names() {
        try {
            List<String> names = new ArrayList<>();
            PageRequest request = PageRequest.first().withLimit(PAGE);
            // Without repetition: Spring Cloud's health indicator asks for the names each time that it is asked itself.
            RegistryOperations registry = client.retryingFor(Duration.ZERO).registry();
            Page<ServiceSummary> page = registry.list(request);
            page.items().forEach(service -> names.add(service.name()));
            while (page.nextCursor() != null) {
                page = registry.list(request.withCursor(page.nextCursor()));
                page.items().forEach(service -> names.add(service.name()));
            }
            // A gateway would make a route for each name.
            names.removeIf(Lanes::isCompanion);
            namesWereReceived = true;
            namesAreOld = false;
            lastNames.updateAndGet(last -> last == null ? new ServiceNames(names, 0) : last.with(names));
            return List.copyOf(names);
        } catch (RosterException e) {
            if (!namesAreOld && (namesWereReceived || !inTest)) {
                LOG.warn("Using the last known service names: {}", e.getMessage());
            }
            namesAreOld = true;
            lastNames.compareAndSet(null, new ServiceNames(List.of(), 0));
            return Objects.requireNonNull(lastNames.get()).names();
        }
    }

    /** Returns what {@link #names} returned last, or null before its first call. Never blocks. */
    @Nullable
    ServiceNames lastNames() {
        return lastNames.get();
    }

    /** Returns what is known of the services that have been looked up, by name. Never blocks. */
    public Map<String, Watched<ServiceInstances>> followed() {
        Map<String, Watched<ServiceInstances>> services = new TreeMap<>(watched);
        services.keySet().removeIf(Lanes::isCompanion);
        return services;
    }

    /** Returns what is known of a service that has been looked up. Never blocks. */
    public Optional<ServiceInstances> known(String service) {
        return Optional.ofNullable(watched.get(service)).flatMap(Watched::current);
    }

    /** Returns the known instances of a service that may be called. Never blocks. */
    public List<ServiceInstance> callable(String service) {
        return convert(known(service));
    }

    /** Returns the ids of the known instances of a service that may be called. Never blocks. */
    public Set<String> callableIds(String service) {
        return known(service).stream()
                .flatMap(all -> all.instances().stream().filter(one -> isCallable(one, all.protection().active())))
                .map(Instance::id).collect(Collectors.toSet());
    }

    /** Returns the registered instance behind a chosen one, which the servlet Gateway wraps. Never blocks. */
    public Optional<RosterServiceInstance> resolve(ServiceInstance chosen) {
        return chosen instanceof RosterServiceInstance own
                ? Optional.of(own)
                : known(String.valueOf(chosen.getServiceId())).flatMap(all -> all.instances().stream()
                        .filter(one -> one.port() == chosen.getPort() && one.host().equals(chosen.getHost()))
                        .findFirst())
                        .map(RosterServiceInstance::new);
    }

    /**
     * Fails if the server refuses this application.
     *
     * @throws RosterRejectedException if it does
     */
    void probe() {
        if (client.watch().status().failure() instanceof RosterRejectedException refused) {
            throw refused;
        }
    }

    private Optional<Watched<ServiceInstances>> follow(String service) {
        try {
            return Optional.of(watched.computeIfAbsent(service, name -> {
                Watched<ServiceInstances> subscription = client.watch().service(name, onChange);
                firstLookups.put(name, new CompletableFuture<>());
                return subscription;
            }));
        } catch (IllegalArgumentException e) {
            LOG.debug("Invalid service name '{}'", service);
            return Optional.empty();
        }
    }

    private CompletableFuture<Boolean> firstLookup(String service) {
        return Objects.requireNonNull(firstLookups.get(service));
    }

    // More services than one stream holds: rather a request each time than none found.
    private Optional<ServiceInstances> ask(String service) {
        try {
            return client.registry().find(service);
        } catch (RosterException e) {
            LOG.warn("The instances of {} are not known: {}", service, e.getMessage());
            return Optional.empty();
        }
    }

    private Optional<ServiceInstances> firstAnswer(String service, Watched<ServiceInstances> first) {
        try {
            Optional<ServiceInstances> answer = first.await(lookupTimeout);
            if (first.origin() != Watched.Origin.SERVER) {
                LOG.warn("Roster is unreachable: the instances of {} are {}", service,
                        answer.isPresent() ? "the last known ones" : "not known");
            }
            return answer;
        } catch (RosterRejectedException e) {
            LOG.error("Roster rejected the lookup of {}: {}", service, e.getMessage());
            return first.current();
        } finally {
            firstLookup(service).complete(true);
        }
    }

    private static List<ServiceInstance> convert(Optional<ServiceInstances> state) {
        return state
                .map(service -> service.instances().stream()
                        .filter(instance -> isCallable(instance, service.protection().active()))
                        .<ServiceInstance>map(RosterServiceInstance::new).toList())
                .orElse(List.of());
    }

    /** As lookups of healthy instances are answered: while too few are, those that are down are among them. */
    private static boolean isCallable(Instance instance, boolean protectedService) {
        return instance.status().isHealthy() || (protectedService && instance.status() == InstanceStatus.DOWN);
    }

    @Override
    public void close() {
        watched.values().forEach(Watched::close);
    }
}
