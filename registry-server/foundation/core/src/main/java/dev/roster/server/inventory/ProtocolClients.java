package dev.roster.server.inventory;

import dev.roster.server.platform.FairLimit;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Remembers the recent clients of this member's protocol ports. Thread-safe; cheap enough for every call. */
public final class ProtocolClients {
    /** How long a client without streams is listed after its last call. */
    static final Duration KEPT = Duration.ofMinutes(15);

    /** Limit (Protocols): Clients that a member lists for each protocol. */
    static final int MAX_CLIENTS = 2000;

    /** A full table is searched for idle clients at most this often. */
    private static final long SWEEP_MILLIS = 10_000;

    private final InstantSource clock;
    private final ProtocolReads reads;
    private final Map<String, Table> tables = new ConcurrentHashMap<>();

    public ProtocolClients(InstantSource clock) {
        this.clock = clock;
        this.reads = new ProtocolReads(clock);
    }

    /** Returns what these clients read. */
    public ProtocolReads reads() {
        return reads;
    }

    /** A user at an address; the user is null if the calls were not authenticated. */
    public record ClientId(@Nullable String user, String address) {
        /** Returns whom shared limits charge: all unauthenticated clients count as one. */
        String holder() {
            return user == null ? "" : user;
        }
    }

    /**
     * What a client has done.
     *
     * @param since its first call that is counted
     * @param denied calls that were denied for their credentials or rights
     * @param streams open streams and waiting calls
     */
    public record Activity(ClientId id, Instant since, Instant lastSeen, long calls, long denied, int streams) {

        Activity plus(Activity other) {
            return new Activity(id, since.isBefore(other.since) ? since : other.since,
                    lastSeen.isAfter(other.lastSeen) ? lastSeen : other.lastSeen, calls + other.calls,
                    denied + other.denied, streams + other.streams);
        }
    }

    /** The clients of a protocol; {@code incomplete} if a recent one was left out for lack of room. */
    record Snapshot(List<Activity> clients, boolean incomplete) {}

    /** Counts a call, and returns its client. One that found no room counts without being listed. */
    public Client noteCall(String protocol, @Nullable String user, String address) {
        long now = clock.millis();
        Table table = table(protocol);
        ClientId id = new ClientId(user, address);
        if (!table.clients.containsKey(id) && !table.makeRoom(id, now)) {
            table.incompleteUntil = now + KEPT.toMillis();
            return new Client(now);
        }
        // Within compute, so that a sweep cannot remove a client that is about to open a stream.
        return table.clients.compute(id, (_, known) -> {
            if (known == null) {
                table.places.take(id.holder(), 1);
            }
            Client client = known == null || known.isIdle(now) ? new Client(now) : known;
            client.lastSeen = now;
            client.calls.incrementAndGet();
            return client;
        });
    }

    Snapshot snapshot(String protocol) {
        long now = clock.millis();
        Table table = table(protocol);
        table.sweep(now);
        return new Snapshot(
                table.clients.entrySet().stream().map(one -> one.getValue().activity(one.getKey())).toList(),
                now < table.incompleteUntil);
    }

    private Table table(String protocol) {
        return tables.computeIfAbsent(protocol, _ -> new Table());
    }

    private static final class Table {
        private final Map<ClientId, Client> clients = new ConcurrentHashMap<>();
        private final FairLimit<String> places = new FairLimit<>(MAX_CLIENTS);
        private volatile long nextSweep = Long.MIN_VALUE;
        private volatile long incompleteUntil = Long.MIN_VALUE;

        boolean makeRoom(ClientId id, long now) {
            if (places.total() >= MAX_CLIENTS && now >= nextSweep) {
                sweep(now);
            }
            return places.room(id.holder()) > 0;
        }

        void sweep(long now) {
            nextSweep = now + SWEEP_MILLIS;
            clients.keySet().forEach(id -> clients.computeIfPresent(id, (_, one) -> {
                if (!one.isIdle(now)) {
                    return one;
                }
                places.give(id.holder(), 1);
                return null;
            }));
        }
    }

    /** The counters of one client. */
    public final class Client {
        private final long since;
        private final AtomicLong calls = new AtomicLong();
        private final AtomicLong denied = new AtomicLong();
        private final AtomicInteger streams = new AtomicInteger();
        private volatile long lastSeen;

        private Client(long since) {
            this.since = since;
        }

        public void noteDenial() {
            denied.incrementAndGet();
        }

        public void streamOpened() {
            streams.incrementAndGet();
        }

        public void streamClosed() {
            lastSeen = clock.millis();
            streams.decrementAndGet();
        }

        private boolean isIdle(long now) {
            return streams.get() == 0 && now - lastSeen > KEPT.toMillis();
        }

        private Activity activity(ClientId id) {
            return new Activity(id, Instant.ofEpochMilli(since), Instant.ofEpochMilli(lastSeen), calls.get(),
                    denied.get(), streams.get());
        }
    }
}
