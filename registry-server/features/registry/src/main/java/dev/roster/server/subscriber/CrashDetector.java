package dev.roster.server.subscriber;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.Peers;
import dev.roster.server.registry.SuspectedInstances;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import dev.roster.server.subscriber.InstanceConnections.Evidence;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a crashed process by its stream, which the kernel closes at once. The member that sees the close waits a
 * moment, asks all members whether the instance has come back, and {@linkplain SuspectedInstances suspects} it if not.
 * Streams that a member ends, or loses with its own process, cause nothing. Neither does silence, so a paused
 * application or a dead host is left to the TTL.
 *
 * <p>A reachable member that does not respond may have the new stream, and prevents the verdict.
 * After the write all members are asked again, once they have applied it. So a stream that opens meanwhile is either
 * seen by that second request, or finds its instance suspected and restores it.
 *
 * <p>While a service cannot spare an instance, the verdict waits, because a successor may register. Meanwhile all members
 * know it as one of the {@link LostConnections}.
 *
 * <p>Thread-safe. Only {@link #tick} blocks, and its calls must not overlap.
 */
public final class CrashDetector {

    /** Time between calls of {@link #tick}. */
    public static final Duration INTERVAL = Duration.ofMillis(100);

    /** How long a process has to come back: one second. Counted in ticks, so that a pause of this member is left out. */
    static final int GRACE_TICKS = 10;

    /** A connection without a verdict by then is left to the TTL. */
    static final Duration GIVE_UP = Duration.ofSeconds(30);

    /** Keeps a request to a few kilobytes. */
    private static final int ASKED_TOGETHER = 32;

    /** Enough to report an outage; asking about more would burden the members in a mass failure. */
    private static final int MAX_LOST = 256;

    private static final String SUBJECT = "instance-connections";
    private static final String LOST_SUBJECT = "lost-connections";
    private static final int VERSION = 1;
    private static final Logger log = LoggerFactory.getLogger(CrashDetector.class);

    private final boolean enabled;
    private final SuspectedInstances instances;
    private final InstanceConnections connections;
    private final LostConnections lost;
    private final Peers peers;
    private final ClusterView cluster;
    private final Store store;
    private final LongSupplier nanoTime;
    private final Counter suspected;
    private final Map<InstanceKey, Closed> closed = new ConcurrentHashMap<>();
    private final Set<InstanceKey> returned = ConcurrentHashMap.newKeySet();

    /** Those that may have been suspected, until the members have been asked again. */
    private final Set<Closed> unconfirmed = ConcurrentHashMap.newKeySet();
    /** The closed connections that show a crash, but whose service can spare no instance. */
    private final Set<InstanceKey> kept = ConcurrentHashMap.newKeySet();
    private volatile Set<InstanceKey> announced = Set.of();

    private volatile long ticks;

    /**
     * A connection that waits for its verdict.
     *
     * @param address empty if an agent has reported it
     * @param revision of this member when it closed
     */
    private record Closed(InstanceKey instance, String address, boolean proxied, long at, long revision, long dueTick) {
        Closed dueAt(long tick) {
            return new Closed(instance, address, proxied, at, revision, tick);
        }
    }

    /** The stream of an instance. Only the first call counts. */
    public interface Connection {
        /** Records its end; {@code byClient} is false if this member has ended it. */
        void ended(boolean byClient);
    }

    /**
     * Registers the handler for requests from other members.
     *
     * @param enabled false to suspect no instance; this member still responds to the others, and restores
     */
    public CrashDetector(boolean enabled, SuspectedInstances instances, LostConnections lost, Peers peers,
            ClusterView cluster, Store store,
            LongSupplier nanoTime, MeterRegistry meters) {
        this.enabled = enabled;
        this.instances = instances;
        this.connections = new InstanceConnections(nanoTime);
        this.lost = lost;
        this.peers = peers;
        this.cluster = cluster;
        this.store = store;
        this.nanoTime = nanoTime;
        this.suspected = Counter.builder("roster.registry.suspected")
                .description("Instances that were taken out of lookups because their connection closed")
                .register(meters);
        peers.answer(SUBJECT, this::answer);
        peers.answer(LOST_SUBJECT, this::receiveLost);
    }

    /** Returns whether the caller's stream may stand for an instance. */
    public static boolean mayAnnounce(Caller caller, InstanceKey instance) {
        return caller.may(Role.APPLICATION, instance.service().place());
    }

    /**
     * Records a stream of an instance that its caller {@linkplain #mayAnnounce may announce}.
     *
     * @param address the other end of its TCP connection, which may be a proxy
     * @param proxied whether the request shows that it is one
     */
    public Connection opened(InstanceKey instance, String address, boolean proxied) {
        InstanceConnections.Stream stream = connections.opened(instance, address);
        restoreSoon(instance);
        AtomicBoolean ended = new AtomicBoolean();
        return byClient -> {
            if (ended.compareAndSet(false, true)) {
                boolean registered = instances.isRegistered(instance);
                connections.ended(stream, byClient, registered);
                if (byClient && registered) {
                    judgeSoon(instance, address, proxied);
                }
            }
        };
    }

    /** Records that an instance runs, although no member may have a stream of its own from it. */
    public void reportAlive(Caller caller, InstanceKey instance) {
        caller.require(Role.APPLICATION, instance.service().place());
        if (instances.isRegistered(instance)) {
            connections.reported(instance);
            restoreSoon(instance);
        }
    }

    /** Records that an agent has seen the stream of an instance close. */
    public void reportClosed(Caller caller, InstanceKey instance) {
        caller.require(Role.APPLICATION, instance.service().place());
        if (instances.isRegistered(instance)) {
            judgeSoon(instance, "", false);
        }
    }

    private void judgeSoon(InstanceKey instance, String address, boolean proxied) {
        if (enabled) {
            closed.put(instance, new Closed(instance, address, proxied, nanoTime.getAsLong(),
                    store.view().revision().value(), ticks + GRACE_TICKS));
        }
    }

    private void restoreSoon(InstanceKey instance) {
        if (instances.isSuspected(instance)) {
            returned.add(instance);
        }
    }

    /** Returns whether {@link #tick} has anything to do. */
    public boolean hasWork() {
        return !closed.isEmpty() || !returned.isEmpty() || !unconfirmed.isEmpty() || !announced.isEmpty()
                || connections.remembersAny();
    }

    /** Restores the instances that have come back, and judges the connections whose time is up. */
    public void tick() {
        long tick = ticks + 1;
        ticks = tick;
        connections.forgetOld();
        closed.values().removeIf(one -> age(one).compareTo(GIVE_UP) > 0
                || connections.evidence(one.instance, one.address, age(one)).alive());
        unconfirmed.removeIf(one -> age(one).compareTo(GIVE_UP.plusSeconds(10)) > 0);
        try {
            for (InstanceKey instance : List.copyOf(returned)) {
                // If the write fails, its next heartbeat restores it.
                returned.remove(instance);
                restore(instance);
            }
            confirm();
            List<Closed> postponed = new ArrayList<>();
            due(tick, postponed).stream().gather(Gatherers.windowFixed(ASKED_TOGETHER)).forEach(this::judge);
            postponed.stream().limit(MAX_LOST).gather(Gatherers.windowFixed(ASKED_TOGETHER)).forEach(this::keep);
            announceLost(tick);
        } catch (StoreException | CorruptStateException e) {
            log.debug("Closed connections are judged again at the next tick", e);
        }
    }

    /** Postpones those whose service can spare none, all to the same tick, so that it is read once a second. */
    private List<Closed> due(long tick, List<Closed> postponed) {
        Map<ServiceKey, Boolean> canSpare = new HashMap<>();
        List<Closed> due = new ArrayList<>();
        for (Closed one : closed.values().stream().filter(one -> one.dueTick <= tick).toList()) {
            if (canSpare.computeIfAbsent(one.instance.service(), instances::canSpareOne)) {
                due.add(one);
            } else {
                closed.replace(one.instance, one, one.dueAt(tick + GRACE_TICKS - tick % GRACE_TICKS));
                postponed.add(one);
            }
        }
        return due;
    }

    private void judge(List<Closed> due) {
        List<Evidence> evidence = ask(due, 0);
        for (int i = 0; i < due.size(); i++) {
            Closed one = due.get(i);
            if (evidence.get(i).showsCrash(one.proxied) && age(one).compareTo(GIVE_UP) <= 0) {
                if (!instances.canSpareOne(one.instance.service())) {
                    continue;
                }
                // Before the write, whose outcome may be unknown.
                unconfirmed.add(one);
                if (instances.suspect(one.instance, one.revision, age(one))) {
                    suspected.increment();
                    log.info("Instance {} is no longer offered: its connection has closed", one.instance);
                } else if (!instances.canSpareOne(one.instance.service())) {
                    continue;
                }
            }
            closed.remove(one.instance, one);
        }
        confirm();
    }

    private void keep(List<Closed> postponed) {
        List<Evidence> evidence = ask(postponed, 0);
        for (int i = 0; i < postponed.size(); i++) {
            Closed one = postponed.get(i);
            if (evidence.get(i).showsCrash(one.proxied)) {
                kept.add(one.instance);
            } else {
                kept.remove(one.instance);
            }
        }
    }

    private void announceLost(long tick) {
        kept.retainAll(closed.keySet());
        if (kept.equals(announced) && (kept.isEmpty() || tick % GRACE_TICKS != 0)) {
            return;
        }
        announced = Set.copyOf(kept);
        List<Closed> all = closed.values().stream().filter(one -> kept.contains(one.instance)).toList();
        ValueWriter writer = new ValueWriter(VERSION).text(peers.self()).count(all.size());
        all.forEach(one -> write(writer, one.instance).duration(age(one)));
        byte[] message = writer.toBytes();
        peers.others().forEach(member -> {
            var _ = peers.ask(member, LOST_SUBJECT, message);
        });
        receiveLost(message);
    }

    private byte[] receiveLost(byte[] message) {
        ValueReader reader = new ValueReader(message, VERSION);
        String member = reader.text("member");
        Map<InstanceKey, Duration> ages = new HashMap<>();
        for (int left = reader.count("connections"); left > 0; left--) {
            ages.put(readInstance(reader), reader.duration("age"));
        }
        lost.replace(member, ages);
        return new ValueWriter(VERSION).toBytes();
    }

    private static ValueWriter write(ValueWriter writer, InstanceKey instance) {
        return writer.text(instance.service().namespace().value()).text(instance.service().name().value())
                .text(instance.id().value());
    }

    private static InstanceKey readInstance(ValueReader reader) {
        return InstanceKey.of(reader.text("namespace"), reader.text("service"), reader.text("id"));
    }

    private void confirm() {
        if (unconfirmed.isEmpty()) {
            return;
        }
        List<Closed> taken = List.copyOf(unconfirmed);
        List<Evidence> since = ask(taken, Outcome.await(store.linearizableView()).revision().value());
        IntStream.range(0, taken.size()).filter(i -> since.get(i).alive()).forEach(i -> restore(taken.get(i).instance));
        unconfirmed.clear();
    }

    private void restore(InstanceKey instance) {
        if (instances.restore(instance)) {
            log.info("Instance {} is offered again: it has reconnected", instance);
        }
    }

    private Duration age(Closed one) {
        return Duration.ofNanos(nanoTime.getAsLong() - one.at);
    }

    /**
     * Returns the evidence of all members for each connection.
     *
     * @param revision what they must have applied first
     * @throws StoreException if this member is not ready, or a reachable one does not respond
     */
    private List<Evidence> ask(List<Closed> due, long revision) {
        ClusterState state = cluster.state();
        if (!state.isReady()) {
            throw new StoreException.StoreUnavailableException(INTERVAL);
        }
        Set<String> down = state.members().stream().filter(member -> !member.reachable()).map(ClusterMember::id)
                .collect(Collectors.toSet());
        ValueWriter writer = new ValueWriter(VERSION).number(revision).count(due.size());
        due.forEach(one -> write(writer, one.instance).text(one.address)
                .number(age(one).toNanos()));
        byte[] request = writer.toBytes();
        List<CompletableFuture<byte[]>> asked = peers.others().stream().filter(member -> !down.contains(member))
                .map(member -> peers.ask(member, SUBJECT, request)).toList();
        List<ValueReader> responses = asked.stream().map(one -> new ValueReader(Outcome.await(one), VERSION)).toList();
        return due.stream()
                .map(one -> responses.stream()
                        .map(next -> new Evidence(next.flag("alive"), next.flag("closed"), next.flag("survived")))
                        .reduce(connections.evidence(one.instance, one.address, age(one)), Evidence::and))
                .toList();
    }

    private byte[] answer(byte[] request) {
        long received = nanoTime.getAsLong();
        ValueReader reader = new ValueReader(request, VERSION);
        ReadView _ = Outcome.await(store.viewNotBefore(new Revision(reader.number("revision"))));
        ValueWriter response = new ValueWriter(VERSION);
        for (int left = reader.count("connections"); left > 0; left--) {
            InstanceKey instance = readInstance(reader);
            Evidence known = connections.evidence(instance, reader.text("address"),
                    Duration.ofNanos(reader.number("age") + nanoTime.getAsLong() - received));
            response.flag(known.alive()).flag(known.othersClosed()).flag(known.othersSurvived());
        }
        reader.end();
        return response.toBytes();
    }
}
