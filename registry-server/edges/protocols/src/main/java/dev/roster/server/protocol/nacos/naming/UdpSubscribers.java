package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.platform.FairLimit;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes changes to clients of Nacos 1, which name a UDP port each time they poll. A push goes only to the address of the connection that
 * has polled, never to one that a client names. It is sent once: polling makes up for one that is lost, too large or beyond the limits.
 * Thread-safe.
 */
public final class UdpSubscribers {
    static final Duration LIFETIME = Duration.ofSeconds(30);

    /** Limit (Nacos): UDP subscriptions on a member; further clients only poll. */
    private static final int MAX_SUBSCRIPTIONS = 50_000;
    /** Limit (Nacos): UDP subscriptions of one address. */
    private static final int MAX_PER_ADDRESS = 2000;

    /** Lower ports are those of a machine's own services. */
    private static final int MIN_PORT = 1024;

    private static final int MAX_PLAIN_BYTES = 1024;
    private static final int MAX_DATAGRAM_BYTES = 65_000;
    private static final Logger log = LoggerFactory.getLogger(UdpSubscribers.class);

    private final Lookups lookups;
    private final Reauthorization reauthorization;
    private final Sender sender;
    private final Executor lane;
    private final LongSupplier nanoTime;
    private final Map<Target, Entry> entries = new HashMap<>();
    private final Map<InetAddress, Integer> counts = new HashMap<>();
    private final FairLimit<String> places = new FairLimit<>(MAX_SUBSCRIPTIONS);

    /** The last push, which the other subscribers of its service get next. Confined to the lane. */
    private Map.@Nullable Entry<List<?>, byte[]> last;

    /** Sends datagrams. */
    @FunctionalInterface
    public interface Sender {
        /** Sends one. */
        void send(ByteBuffer datagram, InetSocketAddress to) throws IOException;
    }

    private record Target(InetSocketAddress socket, Query query) {}

    private record Entry(String user, Subscription subscription, long polledAtNanos) {}

    /** Takes a single-threaded executor that encodes and sends all pushes. */
    public UdpSubscribers(Lookups lookups, Reauthorization reauthorization, Sender sender, Executor lane,
            LongSupplier nanoTime) {
        this.lookups = lookups;
        this.reauthorization = reauthorization;
        this.sender = sender;
        this.lane = lane;
        this.nanoTime = nanoTime;
    }

    /** Removes subscribers that no longer poll. Call every few seconds. */
    public synchronized void sweep() {
        long now = nanoTime.getAsLong();
        entries.entrySet().stream().filter(entry -> now - entry.getValue().polledAtNanos > LIFETIME.toNanos())
                .map(Map.Entry::getKey).toList().forEach(this::remove);
    }

    void polled(Caller caller, int port, Query query, RegistrySnapshot seen) {
        if (port >= MIN_PORT) {
            Target target = new Target(new InetSocketAddress(InetAddress.ofLiteral(caller.address()), port), query);
            add(caller.name(), target,
                    new Subscription(lookups.index(caller, query.key().namespace()), caller, query.key(), lane,
                            now -> push(caller, target, now)),
                    seen);
        }
    }

    private synchronized void add(String user, Target target, Subscription subscription, RegistrySnapshot seen) {
        // Keep an existing one: a client ignores the poll response after a push, so its change must be pushed.
        Entry known = entries.computeIfPresent(target,
                (_, entry) -> new Entry(entry.user, entry.subscription, nanoTime.getAsLong()));
        InetAddress address = target.socket.getAddress();
        if (known == null && counts.getOrDefault(address, 0) < MAX_PER_ADDRESS && places.tryTake(user, 1)) {
            entries.put(target, new Entry(user, subscription, nanoTime.getAsLong()));
            counts.merge(address, 1, Integer::sum);
            subscription.followFrom(seen);
        }
    }

    private synchronized void remove(Target target) {
        Entry entry = entries.remove(target);
        if (entry != null) {
            entry.subscription.end();
            places.give(entry.user, 1);
            counts.computeIfPresent(target.socket.getAddress(), (_, count) -> count == 1 ? null : count - 1);
        }
    }

    private void push(Caller caller, Target target, RegistrySnapshot snapshot) {
        if (!reauthorization.holds(caller)) {
            remove(target);
            return;
        }
        try {
            byte[] datagram = datagram(target.query, snapshot);
            if (datagram.length > MAX_DATAGRAM_BYTES) {
                remove(target);
            } else {
                sender.send(ByteBuffer.wrap(datagram), target.socket);
            }
        } catch (IOException e) {
            log.debug("A push to {} is left to its next poll", target.socket, e);
        }
    }

    private byte[] datagram(Query query, RegistrySnapshot snapshot) throws IOException {
        List<?> version = List.of(query, snapshot.revision());
        if (last == null || !last.getKey().equals(version)) {
            String info = new String(Json.bytes(lookups.groupedInfo(query, snapshot)), StandardCharsets.UTF_8);
            last = Map.entry(version,
                    packed(Json.bytes(Map.of("type", "dom", "lastRefTime", snapshot.revision(), "data", info))));
        }
        return last.getValue();
    }

    private static byte[] packed(byte[] plain) throws IOException {
        if (plain.length <= MAX_PLAIN_BYTES) {
            return plain;
        }
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(plain);
        }
        return packed.toByteArray();
    }
}
