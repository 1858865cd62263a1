package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.raft.MemberStatus;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.transport.MemberTransport.MemberNetwork;
import dev.roster.server.store.state.StateMachine;
import io.atomix.cluster.messaging.ManagedMessagingService;
import io.atomix.cluster.messaging.MessagingException;
import io.atomix.utils.net.Address;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two voters and the learner m3 on loopback. Requests that a test rejects fail at once, as if nobody handled them. */
@Execution(ExecutionMode.CONCURRENT)
class StalledMemberTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final Map<String, AtomixReplicator> members = new TreeMap<>();
    private final Map<String, SimpleMeterRegistry> meters = new TreeMap<>();
    private volatile BiPredicate<Address, String> rejected = (_, _) -> false;
    private int learnerPort;

    @BeforeEach
    void startMembers() {
        LocalGroup group = new LocalGroup(directory, 2);
        start(group.config("m1"));
        start(group.config("m2"));
        await("a cluster").atMost(PATIENCE)
                .until(() -> members.values().stream().allMatch(AtomixReplicator::hasCaughtUp));
        group.enlarge("m3");
        change(new MembershipChange.AddLearner("m3"));
        learnerPort = group.config("m3").self().port();
        start(group.config("m3"));
        await("the learner").atMost(PATIENCE).until(members.get("m3")::hasCaughtUp);
    }

    @AfterEach
    void closeMembers() {
        members.values().forEach(AtomixReplicator::close);
    }

    @Test
    void everyMemberReportsOneThatANewLeaderSendsNoEntries() throws Exception {
        rejected = (to, subject) -> to.port() == learnerPort && subject.endsWith("-append");
        String next = members.get("m1").leader().orElseThrow().equals("m1") ? "m2" : "m1";
        change(new MembershipChange.TransferLeadership(next));
        members.get(next).propose(Txn.of(new PutKey(Key.of("key"), Value.of("v")))).get(30, TimeUnit.SECONDS);

        await("the leader's lag").atMost(PATIENCE).until(() -> gauge(next, "roster.cluster.lag") > 0);
        awaitStalled(1, "m1", "m2", "m3");
        assertThat(members.get("m3").members()).filteredOn(MemberStatus::stalled).extracting(MemberStatus::id)
                .containsExactly("m3");

        rejected = (_, _) -> false;
        awaitStalled(0, "m1", "m2", "m3");
    }

    @Test
    void aLearnerIsStalledWhenItsLeaderIsGone() {
        rejected = (to, _) -> true;

        awaitStalled(1, "m3");

        assertThat(members.get("m3").leader()).as("it has no election timer").isPresent();
    }

    private void change(MembershipChange change) {
        await(change.toString()).atMost(PATIENCE).ignoreExceptions()
                .untilAsserted(() -> members.get("m1").change(change).get(30, TimeUnit.SECONDS));
    }

    private void awaitStalled(int expected, String... by) {
        for (String member : List.of(by)) {
            await(member + " reports " + expected).atMost(PATIENCE)
                    .until(() -> gauge(member, "roster.cluster.stalled") == expected);
        }
    }

    /** Returns what a member measures of m3. */
    private double gauge(String by, String name) {
        Gauge gauge = meters.get(by).find(name).tag("member", "m3").gauge();
        return gauge == null ? Double.NaN : gauge.value();
    }

    private void start(RaftConfig config) {
        MemberNetwork network = (of, address, messaging) -> {
            ManagedMessagingService tcp = MemberNetwork.TCP.connect(of, address, messaging);
            return (ManagedMessagingService) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[]{ManagedMessagingService.class},
                    (_, method, arguments) -> method.getName().startsWith("send")
                            && rejected.test((Address) arguments[0], (String) arguments[1])
                                    ? CompletableFuture.failedFuture(new MessagingException.NoRemoteHandler())
                                    : method.invoke(tcp, arguments));
        };
        meters.put(config.member(), new SimpleMeterRegistry());
        members.put(config.member(), AtomixReplicator.start(config, new BatchMachine(StateMachine.empty()), network,
                meters.get(config.member()), (message, cause) -> {
                    throw new AssertionError(message, cause);
                }));
    }
}
