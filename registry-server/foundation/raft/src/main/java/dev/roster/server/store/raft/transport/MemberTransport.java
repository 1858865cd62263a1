package dev.roster.server.store.raft.transport;

import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberStartException;
import dev.roster.server.store.raft.MemberTls;
import dev.roster.server.store.raft.PrivateField;
import dev.roster.server.store.raft.RaftConfig;
import io.atomix.cluster.AtomixCluster;
import io.atomix.cluster.ClusterConfig;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberConfig;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.NodeConfig;
import io.atomix.cluster.discovery.BootstrapDiscoveryConfig;
import io.atomix.cluster.messaging.BroadcastService;
import io.atomix.cluster.messaging.ManagedBroadcastService;
import io.atomix.cluster.messaging.ManagedMessagingService;
import io.atomix.cluster.messaging.ManagedUnicastService;
import io.atomix.cluster.messaging.MessagingConfig;
import io.atomix.cluster.messaging.UnicastService;
import io.atomix.cluster.messaging.impl.DefaultClusterEventService;
import io.atomix.cluster.protocol.HeartbeatMembershipProtocol;
import io.atomix.cluster.protocol.HeartbeatMembershipProtocolConfig;
import io.atomix.utils.Version;
import io.atomix.utils.net.Address;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Messages between members: one TCP port on one interface, mutually authenticated when TLS is given, no datagrams and no
 * multicast; no port at all for a member on its own. Atomix 3.1.12 would bind all interfaces by default and use UDP beside TLS.
 */
public final class MemberTransport extends AtomixCluster {

    /** Name in the handshake of a connection. */
    static final String CLUSTER = "roster";

    /** Heartbeat interval of Atomix's membership protocol; Raft has its own heartbeats. */
    private static final Duration MEMBERSHIP_INTERVAL = Duration.ofSeconds(1);

    private static final Duration MEMBERSHIP_TIMEOUT = Duration.ofSeconds(10);

    /** Atomix would open 8, each with a TLS handshake, when all members start and have the least CPU time to spare. */
    static final int CONNECTIONS_PER_PEER = 2;

    private static final PrivateField MEMBERS = new PrivateField(HeartbeatMembershipProtocol.class, "members");
    private static final PrivateField GOSSIP_SUBJECT = new PrivateField(DefaultClusterEventService.class,
            "GOSSIP_MESSAGE_SUBJECT");

    private final MessagingConfig messaging;
    private final @Nullable MemberTls tls;
    private final Path directory;

    private MemberTransport(ClusterConfig config, ManagedMessagingService service, @Nullable MemberTls tls,
            Path directory) {
        super(config, Version.from("3.1.12"), service, new NoUnicast(), new NoBroadcast());
        this.messaging = config.getMessagingConfig();
        this.tls = tls;
        this.directory = directory;
        if (service instanceof GuardedMessaging tcp) {
            tcp.expectName(tls == null ? null : tls.sharedName());
            tcp.verifier().useMembers(membershipService::getMembers);
            tcp.onCaller(caller -> forgetOldAddress(tcp.verifier().identity(), caller));
        }
    }

    /** Returns an unstarted transport. Key store files exist in the directory only while it starts. */
    public static MemberTransport create(RaftConfig config, Path directory, MemberNetwork network) {
        MemberAddress self = config.self();
        ClusterConfig cluster = new ClusterConfig();
        cluster.setClusterId(CLUSTER);
        MemberConfig node = new MemberConfig();
        node.setId(self.id());
        node.setAddress(Address.from(self.host(), self.port()));
        cluster.setNodeConfig(node);
        cluster.setDiscoveryConfig(new BootstrapDiscoveryConfig()
                .setNodes(config.members().stream().map(MemberTransport::nodeOf).toList()));
        cluster.setProtocolConfig(new HeartbeatMembershipProtocolConfig()
                .setHeartbeatInterval(MEMBERSHIP_INTERVAL).setFailureTimeout(MEMBERSHIP_TIMEOUT));
        MessagingConfig messaging = new MessagingConfig()
                .setInterfaces(List.of(config.bindAddress()))
                .setPort(self.port())
                .setConnectionPoolSize(CONNECTIONS_PER_PEER);
        cluster.setMessagingConfig(messaging);
        cluster.getMulticastConfig().setEnabled(false);

        Address address = Address.from(self.host(), self.port());
        ManagedMessagingService service = network.connect(config, address, messaging);
        return new MemberTransport(cluster, service, config.isStandalone() ? null : config.tls(), directory);
    }

    @Override
    public synchronized CompletableFuture<Void> start() {
        if (tls == null) {
            return super.start();
        }
        // Atomix reads the files only at startup.
        try (KeyStoreFiles files = KeyStoreFiles.write(tls, directory)) {
            messaging.setTlsConfig(files.tlsConfig());
            return super.start();
        } catch (IOException | GeneralSecurityException e) {
            throw new MemberStartException("The certificates for the member port can't be used: " + e.getMessage(),
                    "Check roster.cluster.tls.", e);
        }
    }

    /** Nothing uses Atomix's event service, which gossips every second. */
    @Override
    protected CompletableFuture<Void> startServices() {
        return super.startServices().thenCompose(_ -> {
            messagingService.unregisterHandler((String) GOSSIP_SUBJECT.get(eventService));
            return eventService.stop();
        });
    }

    /**
     * Sets the source of the cluster id that connections report and compare; it returns null until this member has
     * joined one.
     */
    public void useCluster(Supplier<@Nullable UUID> id) {
        if (messagingService instanceof GuardedMessaging tcp) {
            tcp.verifier().useCluster(id);
        }
    }

    /**
     * Atomix keeps the first address of a member for as long as it receives heartbeats from it, even from another
     * address. Without the entry it takes the address from the next heartbeat.
     */
    private void forgetOldAddress(MemberIdentity self, MemberIdentity caller) {
        MemberAddress member = caller.member();
        UUID cluster = self.cluster();
        if (cluster == null || !cluster.equals(caller.cluster()) || member.id().equals(self.member().id())) {
            return;
        }
        Member known = membershipService.getMember(MemberId.from(member.id()));
        if (known != null && !known.address().equals(Address.from(member.host(), member.port()))) {
            ((Map<?, ?>) MEMBERS.get(membershipProtocol)).remove(known.id(), known);
        }
    }

    /** Returns the {@linkplain PeerConnections#responsive responsive} connections to a member. */
    public Set<?> connectionsTo(String member) {
        Member known = membershipService.getMember(MemberId.from(member));
        return known != null && messagingService instanceof GuardedMessaging tcp
                ? tcp.connections().responsive(known.address())
                : Set.of();
    }

    /** Returns whether a member's host refuses connections to its port, so that its process has ended. */
    public boolean isRefusing(String member) {
        Member known = membershipService.getMember(MemberId.from(member));
        return known != null && messagingService instanceof GuardedMessaging tcp && tcp.isRefusing(known.address());
    }

    private static NodeConfig nodeOf(MemberAddress member) {
        return new NodeConfig().setId(member.id()).setHost(member.host()).setPort(member.port());
    }

    /** No datagrams: UDP would bypass the mutual TLS between members, and nothing that we use of Atomix needs it. */
    static final class NoUnicast implements ManagedUnicastService {

        private volatile boolean running;

        @Override
        public void unicast(Address address, String subject, byte[] message) {
            throw new UnsupportedOperationException("members do not speak UDP");
        }

        @Override
        public void addListener(String subject, BiConsumer<Address, byte[]> listener, Executor executor) {}

        @Override
        public void removeListener(String subject, BiConsumer<Address, byte[]> listener) {}

        @Override
        public CompletableFuture<UnicastService> start() {
            running = true;
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public CompletableFuture<Void> stop() {
            running = false;
            return CompletableFuture.completedFuture(null);
        }
    }

    /**
     * No multicast. Even when that is disabled, Atomix's own service fails to start unless the member's name resolves.
     */
    private static final class NoBroadcast implements ManagedBroadcastService {

        private volatile boolean running;

        @Override
        public void broadcast(String subject, byte[] message) {
            throw new UnsupportedOperationException("members do not use multicast");
        }

        @Override
        public void addListener(String subject, Consumer<byte[]> listener) {}

        @Override
        public void removeListener(String subject, Consumer<byte[]> listener) {}

        @Override
        public CompletableFuture<BroadcastService> start() {
            running = true;
            return CompletableFuture.completedFuture(this);
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public CompletableFuture<Void> stop() {
            running = false;
            return CompletableFuture.completedFuture(null);
        }
    }

    /** The network over which members exchange messages. */
    @FunctionalInterface
    public interface MemberNetwork {

        /** One TCP port for each member; none for a standalone member. */
        MemberNetwork TCP = (config, address, messaging) -> config.isStandalone()
                ? new LocalMessaging(address)
                : new GuardedMessaging(new PeerVerifier(config.self(), config.members()), messaging);

        /**
         * Returns a member's messaging service, not yet started.
         *
         * @param address where the others reach it
         * @param messaging interface, port, time limits and, once they are known, certificates
         */
        ManagedMessagingService connect(RaftConfig config, Address address, MessagingConfig messaging);
    }
}
