package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Limit;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the connections to all ports of a member, and the memory that they hold: requests that are being read or
 * processed, and unsent responses.
 *
 * <p>At half of the memory, connections that hold much get "busy" errors, and their streams pause. At three quarters
 * all streams pause. When the memory is exhausted, or the shortage persists, the connection that holds most is closed:
 * a client that never reads would not read an error either, and must not lock others out. Thread-safe.
 */
public final class Connections {

    /** The error for a connection that may start no more requests. */
    static final String BUSY = "too many requests and unread responses on this connection; nothing was done";

    /** A connection holds much at (memory / this) or more. */
    private static final int MUCH = 64;

    private static final Logger log = LoggerFactory.getLogger(Connections.class);

    private final int max;
    private final long maxBytes;
    private final Set<Connection> all = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> byAddress = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final Counter tooMany;
    private final Counter tooLarge;
    private final Rejections rejections;

    /** Whether half of the memory has been taken all the time since the last {@link #relieve}. */
    private volatile boolean scarce;
    private volatile BooleanSupplier current = () -> true;

    /**
     * Creates the limits.
     *
     * @param max maximum connections, 2 or more; one address may have half of them
     * @param maxBytes maximum memory that they hold together
     */
    public Connections(int max, long maxBytes, MeterRegistry meters) {
        this.max = max;
        this.maxBytes = maxBytes;
        this.tooMany = dropped("connections", meters);
        this.tooLarge = dropped("memory", meters);
        this.rejections = new Rejections(meters);
        Gauge.builder("roster.protocol.connections", all, Set::size)
                .description("Open connections of foreign protocols").register(meters);
        Gauge.builder("roster.protocol.memory", bytes, AtomicLong::get).baseUnit("bytes")
                .description("Memory held by requests and unsent responses of other protocols").register(meters);
    }

    private static Counter dropped(String limit, MeterRegistry meters) {
        return Counter.builder("roster.protocol.dropped").tag("limit", limit)
                .description("Connections closed by a limit: connections or memory").register(meters);
    }

    /** Adds a connection, which must be removed in any case; returns whether it is within the limits. */
    boolean add(Connection connection) {
        all.add(connection);
        boolean fits = byAddress.merge(connection.address(), 1, Integer::sum) <= max / 2 && all.size() <= max;
        if (!fits) {
            tooMany.increment();
            connection.noteRejection(Limit.CONNECTIONS, "a member takes " + max
                    + " connections, half of them from one address (roster.protocol.max-connections)");
        }
        return fits;
    }

    /**
     * Keeps no gRPC or HTTP connection alive while a read replica is not current. Ending its streams is not enough: a
     * client would retry on the same connection, which a load balancer does not move.
     */
    public void guardWith(BooleanSupplier isCurrent) {
        current = isCurrent;
    }

    /** Closes all gRPC connections. Call it when the replica has ceased to be current. */
    public void cutGrpc() {
        all.stream().filter(Connection::isGrpc).forEach(Connection::cut);
    }

    boolean keepsAlive() {
        return current.getAsBoolean();
    }

    Rejections rejections() {
        return rejections;
    }

    void remove(Connection connection) {
        byAddress.computeIfPresent(connection.address(), (_, count) -> count == 1 ? null : count - 1);
        all.remove(connection);
    }

    boolean hasRoomBeside(long held) {
        return held < maxBytes / MUCH || bytes.get() < maxBytes / 2;
    }

    boolean isNearlyFullWith(long more) {
        return bytes.get() + more >= maxBytes / 4 * 3;
    }

    /** Counts more memory, or less. */
    void count(long change) {
        long now = bytes.addAndGet(change);
        if (now > maxBytes && change > 0) {
            cutWhile(_ -> bytes.get() > maxBytes);
        } else if (scarce && now < maxBytes / 2) {
            scarce = false;
        }
    }

    /** Ends a shortage that outlasted the previous call, so no stream waits forever. Call every few seconds. */
    public void relieve() {
        if (scarce) {
            cutWhile(largest -> !largest.mayPush());
        }
        scarce = bytes.get() >= maxBytes / 2;
    }

    void cutAll() {
        all.forEach(Connection::cut);
    }

    private synchronized void cutWhile(Predicate<Connection> needed) {
        while (true) {
            Connection largest = all.stream().max(Comparator.comparingLong(Connection::held)).orElse(null);
            if (largest == null || largest.held() <= 0 || !needed.test(largest)) {
                return;
            }
            log.warn("A connection from {} holds {} bytes and is closed: memory is short (roster.protocol.max-memory)",
                    largest.address(), largest.held());
            tooLarge.increment();
            largest.cut();
        }
    }
}
