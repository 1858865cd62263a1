package dev.roster.server.store.raft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.transport.MemberTransport.MemberNetwork;
import io.atomix.cluster.messaging.MessagingService;
import io.atomix.cluster.messaging.impl.NettyMessagingService;
import io.atomix.utils.net.Address;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Where messages between members end up when names lapse, addresses are reused and nodes vanish. */
@Execution(ExecutionMode.CONCURRENT)
class MemberConnectionTest {

    private static final String LOOPBACK = "127.0.0.1";

    /** Has an empty label, so the resolver rejects it without asking a DNS server. */
    private static final String ABSENT = "absent..invalid";

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(20);

    /** They take different connections of the pool. */
    private static final List<String> SUBJECTS = List.of("a", "b", "c");

    /** Atomix's own messaging, without the guards. */
    private static final MemberNetwork PLAIN_ATOMIX = (_, address, config) -> new NettyMessagingService(
            MemberTransport.CLUSTER, address, config);

    @TempDir
    Path directory;

    private final List<MemberTransport> started = new ArrayList<>();
    private final MemberAddress m1 = new MemberAddress("m1", LOOPBACK, FreePorts.next());
    private final MemberAddress m2 = new MemberAddress("m2", LOOPBACK, FreePorts.next());

    @AfterEach
    void stop() {
        CompletableFuture.allOf(started.stream().map(MemberTransport::stop).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    /** All pods have the same port, so the wildcard address would be the member itself. */
    @Test
    void aNameThatDoesNotResolveFails() {
        MemberAddress pending = new MemberAddress("m2", ABSENT, m1.port());

        assertUnreachable(start(MemberNetwork.TCP, m1, pending), pending, "does not resolve");
    }

    @Test
    void aNameThatLeadsToTheMemberItselfFails() {
        MemberAddress stale = new MemberAddress("m2", "localhost", m1.port());

        assertUnreachable(start(MemberNetwork.TCP, m1, stale), stale, "itself");
    }

    @Test
    void aNameThatLeadsToAnotherMemberFails() {
        MemberAddress stale = new MemberAddress("m3", "localhost", m2.port());
        start(MemberNetwork.TCP, m2, m1);
        MessagingService caller = start(MemberNetwork.TCP, m1, m2, stale);

        assertUnreachable(caller, stale, m2 + " answers there, expected m3");
        assertReaches(caller, m2);
    }

    @Test
    void aMemberWhoseOwnNameDoesNotResolveStartsAndExchangesMessages() {
        MessagingService other = start(MemberNetwork.TCP, m2, new MemberAddress("m3", ABSENT, m2.port()));
        MessagingService nameless = start(MemberNetwork.TCP, new MemberAddress("m1", ABSENT, m1.port()), m2);

        assertReaches(nameless, m2);
        assertReaches(other, m1);
    }

    /** The lookup would block the event loop. */
    @Test
    void theNameOfASenderIsNotLookedUp() {
        MessagingService plain = start(PLAIN_ATOMIX, m2, m1);
        start(MemberNetwork.TCP, m1, m2).registerHandler("sender",
                (sender, _) -> CompletableFuture.completedFuture(sender.host().getBytes(UTF_8)));

        assertThat(send(plain, m1, "sender")).succeedsWithin(LONG_ENOUGH).isEqualTo(LOOPBACK);
    }

    @Test
    void idleConnectionsToAVanishedNodeAreClosed() throws Exception {
        int hidden = FreePorts.next();
        start((config, address, messaging) -> MemberNetwork.TCP.connect(config, address, messaging.setPort(hidden)),
                m2, new MemberAddress("m3", ABSENT, hidden));
        try (VanishingNode node = new VanishingNode(m2.port(), hidden)) {
            MessagingService caller = start(MemberNetwork.TCP, m1, new MemberAddress("m4", ABSENT, hidden));
            assertReaches(caller, m2);
            assertThat(node.connections()).isEqualTo(MemberTransport.CONNECTIONS_PER_PEER);

            node.vanish();
            await().atMost(LONG_ENOUGH).until(() -> node.connections() == 0);

            node.replace();
            assertReaches(caller, m2);
        }
    }

    /** Starts the first of the members, which answers with its id. */
    private MessagingService start(MemberNetwork network, MemberAddress... members) {
        String id = members[0].id();
        MemberTransport transport = MemberTransport.create(RaftConfig.of(id, List.of(members), LOOPBACK, directory),
                directory, network);
        MessagingService messaging = transport.getMessagingService();
        SUBJECTS.forEach(subject -> messaging.registerHandler(subject,
                (_, _) -> CompletableFuture.completedFuture(id.getBytes(UTF_8))));
        transport.start().join();
        started.add(transport);
        return messaging;
    }

    private static void assertReaches(MessagingService from, MemberAddress to) {
        for (String subject : SUBJECTS) {
            assertThat(send(from, to, subject)).succeedsWithin(LONG_ENOUGH).isEqualTo(to.id());
        }
    }

    private static void assertUnreachable(MessagingService from, MemberAddress to, String reason) {
        assertThat(send(from, to, "a")).failsWithin(LONG_ENOUGH).withThrowableThat().havingCause()
                .isInstanceOf(ConnectException.class).withMessageContaining(reason);
    }

    private static CompletableFuture<String> send(MessagingService from, MemberAddress to, String subject) {
        return from.sendAndReceive(Address.from(to.host(), to.port()), subject, new byte[0], LONG_ENOUGH)
                .thenApply(response -> new String(response, UTF_8));
    }
}
