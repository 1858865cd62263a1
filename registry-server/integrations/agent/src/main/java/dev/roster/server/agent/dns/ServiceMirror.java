package dev.roster.server.agent.dns;

import dev.roster.api.Page;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceSummary;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.WatchOperations;
import dev.roster.client.Watched;
import dev.roster.server.agent.FailureSource;
import dev.roster.server.agent.Wire;
import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.AnswerCache.Kept;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.agent.cache.TokenIdentity.Slot;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.index.RegistryCopy;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

/**
 * Mirrors all services of a namespace that DNS may serve, so that an outage does not affect even those never queried. A
 * stream must name its services, so {@link #look} finds new ones by listing. Thread-safe; {@link #snapshot} never
 * blocks.
 */
public final class ServiceMirror implements FailureSource, AutoCloseable {
    /** How often {@link #look} is to be called. */
    public static final Duration LOOK_EVERY = Duration.ofSeconds(2);

    /** Number of polls for which a removed service stays watched, so that its next instance is seen at once. */
    private static final int LINGER = 150;

    private static final Logger log = LoggerFactory.getLogger(ServiceMirror.class);

    private final RosterClient client;
    private final NamespaceName namespace;
    private final Caller asker;
    private final AnswerCache cache;
    private final Supplier<TokenIdentity> holders;
    private final InstantSource clock;
    private final RegistryCopy copy;
    private volatile boolean complete;
    private volatile Instant confirmedAt;
    private volatile @Nullable String trouble;

    // Guarded by this.
    private final Map<String, Followed> followed = new HashMap<>();
    private TokenIdentity holder;
    private boolean namesUnsaved;

    private static final class Followed {
        private @Nullable Watched<ServiceInstances> watch;
        private @Nullable ServiceInstances state;
        private boolean unsaved;
        private int unlisted;
    }

    /**
     * Starts from the cached state.
     *
     * @param client a client for the namespace, used only by the mirror and closed with it
     * @param asker the caller whose rights DNS uses
     * @param holders supplies the identity of the client's token
     */
    public ServiceMirror(RosterClient client, Caller asker, AnswerCache cache, Supplier<TokenIdentity> holders,
            InstantSource clock,
            MeterRegistry meters) {
        this.client = client;
        this.namespace = new NamespaceName(client.namespace());
        this.asker = asker;
        this.cache = cache;
        this.holders = holders;
        this.clock = clock;
        this.copy = new RegistryCopy(namespace);
        this.holder = holders.get();
        this.confirmedAt = clock.instant();
        restore();
        Gauge.builder("roster.agent.dns.age", () -> Duration.between(confirmedAt, clock.instant()).toSeconds())
                .baseUnit("seconds")
                .description("Time since a server last confirmed the DNS data").register(meters);
    }

    /** Returns how many services it has a copy of. */
    public synchronized int services() {
        return (int) followed.values().stream().filter(one -> one.state != null && one.unlisted == 0).count();
    }

    private synchronized void restore() {
        cache.find(slot("")).ifPresent(names -> {
            for (String name : read(names, String[].class)) {
                cache.find(slot(name)).filter(_ -> isShown(name)).ifPresent(kept -> {
                    follow(name);
                    take(read(kept, ServiceInstances.class));
                });
            }
            followed.values().forEach(one -> one.unsaved = false);
            namesUnsaved = false;
            confirmedAt = clock.instant().minus(names.age());
            complete = true;
        });
    }

    private static <T> T read(Kept kept, Class<T> type) {
        return Wire.JSON.readValue(new ByteBufferBackedInputStream(kept.content()), type);
    }

    /** Returns the slot of a service; an empty name gives that of the name list. */
    private Slot slot(String service) {
        return holder.slot(namespace.value() + "/" + service);
    }

    /**
     * Returns the services.
     *
     * @throws IllegalStateException if they are not known yet, or older than the cache's maximum age
     */
    public RegistrySnapshot snapshot() {
        if (!complete) {
            throw new IllegalStateException("no server has returned the services yet");
        }
        if (Duration.between(confirmedAt, clock.instant()).compareTo(cache.limits().maxAge()) > 0) {
            throw new IllegalStateException("no server has confirmed the services since " + confirmedAt);
        }
        return copy.snapshot(asker);
    }

    /** Lists the services, watches new ones, and saves changes. Call it from one thread. */
    public void look() {
        try {
            Set<String> names = list();
            // The whole stream is denied if it names a service that the token may no longer read.
            adjust(names, client.watch().status().failure() instanceof RosterRejectedException);
            say(names.size() > WatchOperations.MAX_TARGETS
                    ? "DNS watches only " + WatchOperations.MAX_TARGETS
                            + " services: name those that this host needs in roster.protocol.dns.services"
                    : refusalOfStream());
        } catch (RosterRejectedException e) {
            if (e.problem().status() == 401 || e.problem().status() == 403) {
                dropAll();
            }
            say("DNS cannot list the services of the namespace " + namespace.value() + ": " + e.getMessage()
                    + ". roster.agent.token-file needs a token that may read them");
        } catch (RosterException e) {
            log.debug("The services are not listed", e);
        }
        save();
        cache.flush();
    }

    private @Nullable String refusalOfStream() {
        return client.watch().status().failure() instanceof RosterRejectedException refused
                ? "DNS cannot watch the services: " + refused.getMessage()
                : null;
    }

    private Set<String> list() {
        Set<String> names = new LinkedHashSet<>();
        PageRequest request = PageRequest.first().withLimit(1000);
        do {
            Page<ServiceSummary> page = client.registry().list(request);
            page.items().stream().map(ServiceSummary::name).filter(this::isShown).forEach(names::add);
            request = request.withCursor(page.nextCursor());
        } while (request.cursor() != null && names.size() <= WatchOperations.MAX_TARGETS);
        return names;
    }

    private boolean isShown(String service) {
        return asker.may(Role.READER, new ServiceKey(namespace, new ServiceName(service)).place());
    }

    private synchronized void adjust(Set<String> names, boolean refused) {
        boolean full = followed.size() >= WatchOperations.MAX_TARGETS;
        Map.copyOf(followed).forEach((name, one) -> {
            one.unlisted = names.contains(name) ? 0 : one.unlisted + 1;
            if (one.unlisted > (refused || full ? 0 : LINGER)) {
                drop(name);
            }
        });
        for (String name : names) {
            if (!followed.containsKey(name) && followed.size() < WatchOperations.MAX_TARGETS) {
                follow(name);
            }
        }
        noteIfComplete();
        if (followed.isEmpty() || client.watch().status().connected()) {
            confirm();
        }
    }

    private void follow(String name) {
        Followed one = new Followed();
        followed.put(name, one);
        one.watch = client.watch().service(name, this::take);
    }

    /** Called before the stream acknowledges, so a drain ends only when DNS no longer names the instance. */
    private synchronized void take(ServiceInstances service) {
        Followed one = followed.get(service.service());
        if (one != null) {
            copy.put(RecordConverter.of(service));
            namesUnsaved |= one.state == null;
            one.state = service;
            one.unsaved = true;
            noteIfComplete();
        }
    }

    private void noteIfComplete() {
        if (!complete && followed.values().stream().allMatch(one -> one.state != null)) {
            confirmedAt = clock.instant();
            complete = true;
        }
    }

    private void drop(String name) {
        Optional.ofNullable(followed.remove(name)).map(one -> one.watch).ifPresent(Watched::close);
        copy.put(RecordConverter.of(new ServiceInstances(namespace.value(), name, 0, List.of())));
        cache.remove(slot(name));
    }

    private synchronized void dropAll() {
        complete = false;
        List.copyOf(followed.keySet()).forEach(this::drop);
        cache.forget(holder);
    }

    /** Marks entries missing from the cache, as after a token renewal, to be saved again. */
    private void confirm() {
        TokenIdentity now = holders.get();
        if (!now.id().equals(holder.id())) {
            cache.forget(holder);
            holder = now;
        }
        followed.forEach((name, one) -> one.unsaved |= !cache.confirm(slot(name)));
        if (complete) {
            confirmedAt = clock.instant();
            namesUnsaved = true;
        }
    }

    private synchronized void save() {
        followed.forEach((name, one) -> {
            if (one.unsaved && one.state != null) {
                cache.put(slot(name), Wire.JSON.writeValueAsBytes(one.state), 0);
                one.unsaved = false;
            }
        });
        if (complete && namesUnsaved) {
            cache.put(slot(""), Wire.JSON.writeValueAsBytes(followed.keySet()), 0);
            namesUnsaved = false;
        }
    }

    private void say(@Nullable String now) {
        if (now != null && trouble == null) {
            log.warn("{}", now);
        }
        trouble = now;
    }

    @Override
    public List<String> troubles() {
        String now = trouble;
        return now == null ? cache.troubles() : List.of(now);
    }

    @Override
    public void close() {
        client.close();
        save();
        cache.close();
    }
}
