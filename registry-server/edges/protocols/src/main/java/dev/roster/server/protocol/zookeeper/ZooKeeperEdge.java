package dev.roster.server.protocol.zookeeper;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.curator.DiscoveryRoots;
import dev.roster.server.kv.znodes.Znodes;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Frames;
import dev.roster.server.protocol.port.Routes;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * What all connections of ZooKeeper's clients share.
 *
 * @param minTimeout shortest timeout of a session
 * @param maxTimeout longest one
 * @param nanos a clock that never jumps
 */
public record ZooKeeperEdge(CallPipeline gate, Znodes znodes, DiscoveryRoots roots, ClusterView cluster,
        Duration minTimeout,
        Duration maxTimeout,
        LongSupplier nanos) {

    /**
     * Limit (ZooKeeper): Size of a request; a larger one closes the connection.
     *
     * <p>The default of ZooKeeper's {@code jute.maxbuffer}.
     */
    private static final int MAX_MESSAGE_BYTES = 0xfffff;

    /** Requests of a connection that are read ahead: enough for one client to fill a batch of writes. */
    private static final int WINDOW = 512;

    /** Returns what its port serves. */
    public Routes routes() {
        Traffic traffic = new Traffic();
        return new Routes(Protocol.ZOOKEEPER,
                new Frames(Integer.BYTES, MAX_MESSAGE_BYTES, maxTimeout,
                        connection -> new RequestSequencer(this, traffic, connection), null, WINDOW, true));
    }

    Duration negotiate(int wantedMillis) {
        return Duration.ofMillis(Math.clamp(wantedMillis, minTimeout.toMillis(), maxTimeout.toMillis()));
    }
}
