package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.transport.FreePorts;
import dev.roster.server.store.raft.transport.MemberTransport;
import dev.roster.server.store.raft.transport.MemberTransport.MemberNetwork;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import io.atomix.utils.net.Address;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What running members do with the identity that they exchange. */
@Execution(ExecutionMode.CONCURRENT)
class MemberIdentityTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(20);
    private static final UUID CLUSTER = new UUID(1, 2);

    @TempDir
    Path directory;

    private final List<MemberTransport> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(transport -> transport.stop().join());
    }

    @Test
    void aNamesakeOfAnotherClusterAtAReusedAddressIsRejected() {
        LocalGroup other = new LocalGroup(directory, 1);
        try (AtomixReplicator namesake = other.startJoining("m1")) {
            UUID theirs = await().atMost(LONG_ENOUGH).until(namesake::cluster, Optional::isPresent).orElseThrow();
            MemberAddress stale = new MemberAddress("m1", "localhost", other.config("m1").self().port());
            MemberTransport member = start(member("m2"), stale);

            assertThat(
                    member.getMessagingService().sendAndReceive(addressOf(stale), PeerStatusRpc.SUBJECT, new byte[0]))
                    .failsWithin(LONG_ENOUGH).withThrowableThat()
                    .withMessageContaining("of another cluster, " + theirs);
            assertThat(member.getMembershipService().getMember(MemberId.from("m1"))).isNull();
        }
    }

    @Test
    void aMemberThatRestartsAtAnotherAddressIsReachedThere() {
        MemberAddress staying = member("m1");
        MemberTransport observer = start(staying, member("absent"));
        MemberAddress before = member("m2");
        MemberTransport moving = start(before, staying);
        awaitAddress(observer, before);

        moving.stop().join();
        MemberAddress after = member("m2");
        start(after, staying);

        awaitAddress(observer, after);
    }

    private static void awaitAddress(MemberTransport observer, MemberAddress member) {
        await().atMost(LONG_ENOUGH).until(() -> {
            Member known = observer.getMembershipService().getMember(MemberId.from(member.id()));
            return known != null && known.address().equals(addressOf(member));
        });
    }

    private MemberTransport start(MemberAddress self, MemberAddress other) {
        MemberTransport transport = MemberTransport
                .create(RaftConfig.of(self.id(), List.of(self, other), LOOPBACK, directory), directory,
                        MemberNetwork.TCP);
        transport.useCluster(() -> CLUSTER);
        transport.start().join();
        started.add(transport);
        return transport;
    }

    private static MemberAddress member(String id) {
        return new MemberAddress(id, LOOPBACK, FreePorts.next());
    }

    private static Address addressOf(MemberAddress member) {
        return Address.from(member.host(), member.port());
    }
}
