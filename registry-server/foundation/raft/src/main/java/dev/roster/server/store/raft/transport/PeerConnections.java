package dev.roster.server.store.raft.transport;

import io.atomix.cluster.messaging.impl.ProtocolReply;
import io.atomix.cluster.messaging.impl.ProtocolRequest;
import io.atomix.utils.net.Address;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the connections that this member has opened. Each one asks for its peer's {@link MemberIdentity} before it is
 * used and then every 1 to 5 s, and is closed when the wrong peer answers, or none. Atomix 3.1.12 keeps a connection
 * whose requests time out, and Linux retransmits to a vanished node for 15 minutes.
 *
 * <p>Silence is counted in probes, on the connection's event loop, so a pause of this process counts as one. The peer
 * answers on its event loop too, however busy its Raft thread is. While responses arrive from a peer anyway, most
 * probes to it are skipped.
 */
final class PeerConnections {

    static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    /** Connections are closed after so many probes without a byte on any connection to their IP address and port. */
    static final int SILENT_PEER_PROBES = 5;

    /** The limit for one connection whose peer answers on others: its probes may be queued behind a large message. */
    static final int SILENT_CONNECTION_PROBES = 30;

    /** An unused connection still needs probes: it can break alone, and the peer closes idle ones. */
    static final int MAX_SKIPPED_PROBES = 4;

    /** Atomix numbers its requests from 1. */
    private static final long PROBE_ID = 0;

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final PeerVerifier verifier;
    private final NameLookup names;
    private final Set<Connection> verified = ConcurrentHashMap.newKeySet();
    private final Map<Address, String> reported = new ConcurrentHashMap<>();

    PeerConnections(PeerVerifier verifier, NameLookup names) {
        this.verifier = verifier;
        this.names = names;
    }

    /**
     * Finds the IP address for a new connection: that of a verified one that is still open, otherwise by DNS. Atomix
     * opens connections on demand, and an election must not wait for a DNS server that went down with the leader's
     * node.
     */
    CompletableFuture<InetAddress> locate(Address to) {
        return verified.stream().filter(connection -> connection.dialed.equals(to)).findAny()
                .map(open -> CompletableFuture.completedFuture(open.endpoint.getAddress()))
                .orElseGet(() -> names.resolve(to.host()).thenCompose(addresses -> addresses.isEmpty()
                        ? CompletableFuture.failedFuture(report(to, "its name does not resolve"))
                        : CompletableFuture.completedFuture(addresses.getFirst())));
    }

    /**
     * Returns the handler that watches a connection; it belongs between Atomix's decoder and its dispatcher.
     *
     * @param usable completed once the right peer has answered
     */
    ChannelHandler watch(Address dialed, InetSocketAddress endpoint, CompletableFuture<Channel> usable) {
        return new Connection(dialed, endpoint, usable);
    }

    /**
     * Returns the open connections to an address, or none if one of them has missed a probe. While the result is the same
     * and not empty, the same process is responding there.
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    Set<?> responsive(Address to) {
        Set<Connection> open = new HashSet<>();
        for (Connection connection : verified) {
            if (connection.dialed.equals(to)) {
                if (connection.missedProbe && connection.silentProbes > 1) {
                    return Set.of();
                }
                open.add(connection);
            }
        }
        return open;
    }

    /** Logs a reason once, although connections are retried several times a second. */
    private ConnectException report(Address to, String reason) {
        if (!reason.equals(reported.put(to, reason))) {
            LOG.warn("No connection to {}: {}", to, reason);
        }
        return new ConnectException(to + " can't be reached: " + reason);
    }

    private final class Connection extends ChannelInboundHandlerAdapter {

        private final Address dialed;
        private final InetSocketAddress endpoint;
        private final CompletableFuture<Channel> usable;
        private volatile int silentProbes;
        private volatile boolean missedProbe;
        /** Whether a response has arrived since the last tick, on any connection to the peer. */
        private volatile boolean peerResponded;
        private boolean awaitsProbe;
        private int skippedProbes;
        private @Nullable MemberIdentity identity;

        Connection(Address dialed, InetSocketAddress endpoint, CompletableFuture<Channel> usable) {
            this.dialed = dialed;
            this.endpoint = endpoint;
            this.usable = usable;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            long interval = PROBE_INTERVAL.toMillis();
            var probing = context.executor().scheduleWithFixedDelay(() -> tick(context), interval, interval,
                    TimeUnit.MILLISECONDS);
            var _ = context.channel().closeFuture().addListener(_ -> {
                probing.cancel(false);
                verified.remove(this);
            });
            probe(context);
        }

        private void tick(ChannelHandlerContext context) {
            missedProbe = awaitsProbe;
            boolean skip = maySkipProbe();
            peerResponded = false;
            if (skip) {
                // This tick counts if the peer stays silent from now on.
                silentProbes = 1;
                skippedProbes++;
                return;
            }
            int silent = silentProbes + 1;
            silentProbes = silent;
            if (silent >= SILENT_CONNECTION_PROBES || (silent >= SILENT_PEER_PROBES && isPeerSilent())) {
                close(context, "no response from " + endpoint.getAddress().getHostAddress());
            } else {
                probe(context);
            }
        }

        /** A peer's identity is final once it has a cluster, but whom this member expects may change. */
        private boolean maySkipProbe() {
            return peerResponded && !awaitsProbe && skippedProbes < MAX_SKIPPED_PROBES && identity != null
                    && identity.cluster() != null && verifier.mismatch(dialed, identity).isEmpty();
        }

        private void noteResponse() {
            if (!peerResponded) {
                for (Connection other : verified) {
                    if (other.endpoint.equals(endpoint)) {
                        other.peerResponded = true;
                    }
                }
            }
        }

        private boolean isPeerSilent() {
            return verified.stream().filter(other -> other.endpoint.equals(endpoint))
                    .allMatch(other -> other.silentProbes >= SILENT_PEER_PROBES);
        }

        private void probe(ChannelHandlerContext context) {
            awaitsProbe = true;
            skippedProbes = 0;
            MemberIdentity own = verifier.identity();
            Address sender = Address.from(own.member().host(), own.member().port());
            var _ = context.writeAndFlush(new ProtocolRequest(PROBE_ID, sender, MemberIdentity.SUBJECT, own.encode()));
        }

        /** Called for any bytes, also for a part of a message. */
        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            silentProbes = 0;
            context.fireChannelReadComplete();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (!context.channel().isOpen()) {
                return;
            }
            if (!(message instanceof ProtocolReply reply) || reply.id() != PROBE_ID) {
                noteResponse();
                context.fireChannelRead(message);
                return;
            }
            awaitsProbe = false;
            switch (reply.status()) {
                case OK -> identified(context, MemberIdentity.decode(reply.payload()));
                case ERROR_NO_HANDLER -> close(context, "it runs release 0.1.0, from which there is no rolling upgrade."
                        + " Stop all members, and start this release on the same data");
                default -> close(context, "it does not understand this member's identity");
            }
        }

        private void identified(ChannelHandlerContext context, MemberIdentity peer) {
            identity = peer;
            Optional<String> mismatch = verifier.mismatch(dialed, peer);
            if (mismatch.isPresent()) {
                close(context, mismatch.get());
            } else if (verified.add(this)) {
                release(context);
            }
        }

        private void release(ChannelHandlerContext context) {
            if (reported.remove(dialed) != null) {
                LOG.info("Connected to {} at {}", dialed, endpoint.getAddress().getHostAddress());
            }
            usable.complete(context.channel());
        }

        private void close(ChannelHandlerContext context, String reason) {
            if (context.channel().isOpen()) {
                usable.completeExceptionally(report(dialed, reason));
                // Past the TLS handler, which would wait until its close_notify is written.
                var _ = context.pipeline().firstContext().close();
            }
        }
    }
}
