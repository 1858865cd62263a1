package dev.roster.server.store.raft.transport;

import static dev.roster.server.store.raft.transport.PeerConnections.SILENT_CONNECTION_PROBES;
import static dev.roster.server.store.raft.transport.PeerConnections.SILENT_PEER_PROBES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.raft.MemberAddress;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import io.atomix.cluster.messaging.impl.ProtocolReply;
import io.atomix.cluster.messaging.impl.ProtocolRequest;
import io.atomix.utils.net.Address;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** When connections are closed. They have no sockets, and the test advances their clocks. */
class PeerConnectionsTest {

    private static final MemberAddress A = MemberAddress.valueOf("a=a.prod:7401");
    private static final MemberAddress B = MemberAddress.valueOf("b=b.prod:7401");
    private static final MemberAddress C = MemberAddress.valueOf("c=c.prod:7401");
    private static final InetAddress OLD_IP = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress NEW_IP = InetAddress.ofLiteral("127.0.0.3");

    private final Map<String, InetAddress> dns = new HashMap<>();
    private final List<Peer> peers = new ArrayList<>();
    private final PeerConnections connections = new PeerConnections(new PeerVerifier(A, List.of(A, B, C)),
            new NameLookup(this::resolve, Runnable::run));
    private @Nullable UUID cluster;

    @Test
    void aConnectionIsUsableOnceTheRightPeerHasAnswered() {
        Peer peer = new Peer(B, OLD_IP);
        assertThat(peer.usable).isNotDone();

        peer.answerAs(B);

        assertThat(peer.usable).isCompletedWithValue(peer.channel);
    }

    @Test
    void closesAllConnectionsToASilentPeerThoughItsSuccessorAnswers() {
        Peer first = new Peer(B, OLD_IP).answerAs(B);
        Peer second = new Peer(B, OLD_IP).answerAs(B);
        Peer successor = new Peer(B, NEW_IP).answerAs(B);

        pass(SILENT_PEER_PROBES + 1, () -> successor.answerAs(B));

        assertThat(open()).containsExactly(successor).doesNotContain(first, second);
    }

    @Test
    void keepsAPeerThatPausesAgainAndAgain() {
        Peer peer = new Peer(B, OLD_IP).answerAs(B);

        for (int i = 0; i < 20; i++) {
            pass(SILENT_PEER_PROBES - 1, () -> {});
            peer.answerAs(B);
        }

        assertThat(open()).containsExactly(peer);
    }

    @Test
    void aPauseOfThisProcessIsNotThePeersSilence() {
        Peer peer = new Peer(B, OLD_IP).answerAs(B);

        peer.channel.advanceTimeBy(1, TimeUnit.HOURS);
        peer.channel.runPendingTasks();

        assertThat(open()).containsExactly(peer);
    }

    @Test
    void aConnectionThatSendsALargeMessageHasLongerWhileThePeerAnswersOnAnother() {
        Peer busy = new Peer(B, OLD_IP).answerAs(B);
        Peer other = new Peer(B, OLD_IP).answerAs(B);

        pass(SILENT_CONNECTION_PROBES - 1, () -> other.answerAs(B));
        assertThat(open()).containsExactly(busy, other);

        pass(1, () -> other.answerAs(B));
        assertThat(open()).containsExactly(other);
    }

    @Test
    void aPartOfAResponseIsASignOfLife() {
        Peer peer = new Peer(B, OLD_IP).answerAs(B);

        pass(2 * SILENT_CONNECTION_PROBES, () -> peer.channel.pipeline().fireChannelReadComplete());

        assertThat(open()).containsExactly(peer);
    }

    @Test
    void newConnectionsDoWithoutDnsOnlyWhileOneIsOpen() {
        Peer peer = new Peer(B, OLD_IP).answerAs(B);
        assertThat(connections.locate(addressOf(B))).isCompletedWithValue(OLD_IP);

        peer.channel.close();
        assertThat(connections.locate(addressOf(B))).isCompletedExceptionally();

        dns.put(B.host(), NEW_IP);
        assertThat(connections.locate(addressOf(B))).isCompletedWithValue(NEW_IP);
    }

    @Test
    void aNameThatResolvesToTheWildcardAddressIsAbsent() {
        dns.put(B.host(), InetAddress.ofLiteral("0.0.0.0"));

        assertThat(connections.locate(addressOf(B))).isCompletedExceptionally();
    }

    @Test
    void aMemberThatReportsNoIdentityIsRefusedWithAdvice() {
        assertThat(new Peer(B, OLD_IP).answerAs(null).usable.exceptionNow()).hasMessageContaining("Stop all members");
        assertThat(open()).isEmpty();
    }

    @Test
    void aRespondingPeerGetsFewProbesAndIsClosedAsSoonWhenItFallsSilent() {
        cluster = new UUID(1, 1);
        Peer busy = new Peer(B, OLD_IP).answerAs(B);
        Peer unused = new Peer(B, OLD_IP).answerAs(B);
        busy.respond();

        pass(PeerConnections.MAX_SKIPPED_PROBES + 1, busy::respond);
        assertThat(peers).allSatisfy(peer -> assertThat(peer.channel.outboundMessages()).hasSize(1));
        assertThat(connections.responsive(addressOf(B))).hasSize(2);
        peers.forEach(peer -> peer.answerAs(B));

        pass(SILENT_PEER_PROBES - 1, () -> {});
        assertThat(open()).containsExactly(busy, unused);
        pass(2, () -> {});
        assertThat(open()).isEmpty();
    }

    @Test
    void aConnectionThatBreaksAloneIsClosedWhileThePeerRespondsOnAnother() {
        cluster = new UUID(1, 1);
        Peer busy = new Peer(B, OLD_IP).answerAs(B);
        new Peer(B, OLD_IP).answerAs(B);
        busy.respond();

        pass(PeerConnections.MAX_SKIPPED_PROBES + SILENT_CONNECTION_PROBES, busy::respond);

        assertThat(open()).containsExactly(busy);
    }

    @Test
    void aConstantIsAskedForAgainOnlyAfterAReconnectOrAMissedProbe() {
        AtomicInteger requests = new AtomicInteger();
        // Stands for the network: it responds to each request with its number.
        var network = (ClusterCommunicationService) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{ClusterCommunicationService.class},
                (_, _, _) -> CompletableFuture.completedFuture(new byte[]{(byte) requests.incrementAndGet()}));
        PeerCalls calls = new PeerCalls(network, _ -> connections.responsive(addressOf(B)));
        Supplier<Integer> ask = () -> (int) calls.askConstant("b", "version", Duration.ofMinutes(1)).join()[0];
        Peer peer = new Peer(B, OLD_IP).answerAs(B);
        pass(3, () -> {
            assertThat(ask.get()).isEqualTo(1);
            peer.answerAs(B);
        });

        var _ = peer.channel.close();
        new Peer(B, OLD_IP).answerAs(B);
        assertThat(List.of(ask.get(), ask.get())).containsExactly(2, 2);

        pass(2, () -> {});
        assertThat(List.of(ask.get(), ask.get())).containsExactly(3, 4);
    }

    private void pass(int probes, Runnable afterEach) {
        for (int i = 0; i < probes; i++) {
            for (Peer peer : peers) {
                peer.channel.advanceTimeBy(PeerConnections.PROBE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                peer.channel.runPendingTasks();
            }
            afterEach.run();
        }
    }

    private List<Peer> open() {
        return peers.stream().filter(peer -> peer.channel.isOpen()).toList();
    }

    private InetAddress[] resolve(String host) throws UnknownHostException {
        if (!dns.containsKey(host)) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[]{dns.get(host)};
    }

    private static Address addressOf(MemberAddress member) {
        return Address.from(member.host(), member.port());
    }

    /** The far end of one connection. */
    private final class Peer {

        final EmbeddedChannel channel = new EmbeddedChannel();
        final CompletableFuture<Channel> usable = new CompletableFuture<>();

        Peer(MemberAddress dialed, InetAddress ip) {
            channel.freezeTime();
            channel.pipeline()
                    .addLast(connections.watch(addressOf(dialed), new InetSocketAddress(ip, dialed.port()), usable));
            peers.add(this);
        }

        void respond() {
            channel.writeInbound(new ProtocolReply(1, new byte[0], ProtocolReply.Status.OK));
        }

        /** Answers the next probe; with null, as a member of an earlier release. */
        Peer answerAs(@Nullable MemberAddress member) {
            ProtocolRequest probe = channel.readOutbound();
            channel.writeInbound(member == null
                    ? new ProtocolReply(probe.id(), new byte[0], ProtocolReply.Status.ERROR_NO_HANDLER)
                    : new ProtocolReply(probe.id(), new MemberIdentity(member, cluster).encode(),
                            ProtocolReply.Status.OK));
            return this;
        }
    }
}
