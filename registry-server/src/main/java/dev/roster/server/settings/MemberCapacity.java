package dev.roster.server.settings;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.registry.RegistryRules;
import dev.roster.server.subscriber.Subscribers;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The limits that follow a member's heap and open files, unless they are configured.
 *
 * @param instances instances of a namespace
 * @param streams watch streams
 * @param connections connections to the HTTP port; negative for no limit
 * @param protocolConnections connections to all protocol ports
 * @param subscriptions service subscriptions of all streams
 * @param keyWatches etcd v3 watches
 * @param reports configuration reports of clients
 */
public record MemberCapacity(int instances, int streams, int connections, int protocolConnections, int subscriptions,
        int keyWatches, int reports) {

    /** Spring Boot's property for {@link #connections}. */
    public static final String CONNECTIONS = "server.jetty.max-connections";

    /** The default of {@link #connections} with a small heap, if there are enough open files. */
    public static final int BASE_CONNECTIONS = 20_000;

    /** The same for {@link #protocolConnections}. */
    public static final int BASE_PROTOCOL_CONNECTIONS = 10_000;

    /** An instance takes half of this. The store's quota bounds all namespaces together. */
    private static final int HEAP_PER_INSTANCE = 2 << 10;

    /** Streams of 20 KB then take about a third of the heap. */
    private static final int HEAP_PER_STREAM = 56 << 10;

    private static final int HEAP_PER_SUBSCRIPTION = 1 << 10;
    private static final int HEAP_PER_KEY_WATCH = 20 << 10;

    /** For the log, snapshots, other members and health checks, which clients must not deprive of files. */
    private static final int RESERVED_FILES = 1000;

    /** Returns this process's limit of open files; empty where there is none. */
    public static OptionalLong openFiles() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                && unix.getMaxFileDescriptorCount() > 0
                        ? OptionalLong.of(unix.getMaxFileDescriptorCount())
                        : OptionalLong.empty();
    }

    /**
     * Derives the limits that are not configured.
     *
     * @param maxConnections the value of {@value #CONNECTIONS}, null if it is not set
     * @param heap the maximum heap in bytes
     */
    public static MemberCapacity of(RosterProperties roster, ProtocolProperties protocols,
            @Nullable Integer maxConnections, long heap, OptionalLong openFiles) {
        long files = openFiles.orElse(Integer.MAX_VALUE);
        long sockets = Math.max(files / 2, files - RESERVED_FILES);
        int wanted = Objects.requireNonNullElse(roster.watch().maxStreams(), atLeast(1, heap / HEAP_PER_STREAM));
        int foreign = Objects.requireNonNullElse(protocols.maxConnections(),
                (int) Math.min(sockets / 3, atLeast(BASE_PROTOCOL_CONNECTIONS, wanted)));
        // A configured limit of the protocol ports may exceed the open files, which must not close the HTTP port.
        long left = protocols.protocols().isEmpty() ? sockets : Math.max(sockets / 3, sockets - foreign);
        // An application has one connection for its stream, and one for requests.
        int connections = Objects.requireNonNullElse(maxConnections,
                (int) Math.min(left, atLeast(BASE_CONNECTIONS, 2L * wanted)));
        // Below the limit of connections, at which a client would wait instead of being rejected.
        long accepted = connections < 0 ? sockets : Math.min(sockets, connections);
        int streams = Objects.requireNonNullElse(roster.watch().maxStreams(),
                atLeast(1, Math.min(wanted, accepted - accepted / 10)));
        return new MemberCapacity(
                Objects.requireNonNullElse(roster.registry().maxInstancesPerNamespace(),
                        atLeast(RegistryRules.DEFAULT_MAX_INSTANCES, heap / HEAP_PER_INSTANCE)),
                streams, connections, foreign, atLeast(Subscribers.MAX_FOLLOWED, heap / HEAP_PER_SUBSCRIPTION),
                atLeast(KeyLimits.MAX_WATCHES, heap / HEAP_PER_KEY_WATCH),
                atLeast(DeliveryReports.MAX_REPORTS, 2 * (heap / HEAP_PER_STREAM)));
    }

    private static int atLeast(int least, long value) {
        return Math.clamp(value, least, Integer.MAX_VALUE);
    }
}
