package dev.roster.server.subscriber;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.FakePeers;
import dev.roster.server.cluster.Peers;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.registry.HeldInstances;
import dev.roster.server.registry.InstanceStates;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.SuspectedInstances;
import dev.roster.server.registry.health.HealthSurvey;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ValueWriter;
import dev.roster.server.subscriber.CrashDetector.Connection;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Two members that share one store, so neither is ever behind, unlike real replicas. */
class CrashDetectorTest {
    private static final Caller APPLICATION = Callers.of(Role.APPLICATION);
    private static final ServiceKey ORDERS = new ServiceKey(new NamespaceName("shop"), new ServiceName("orders"));
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final Duration GRACE = CrashDetector.INTERVAL.multipliedBy(CrashDetector.GRACE_TICKS);
    private static final String PROXY = "127.0.0.100";

    private final LocalStore local = new LocalStore();
    private final LostConnections lost = new LostConnections(local.clock);
    private final ServiceCatalog catalog = new ServiceCatalog(local.store, local.clock, new Random(1));
    private final HeldInstances held = new HeldInstances(local.store, this::nanoTime);
    private final FakePeers peers = new FakePeers();
    private final Set<String> unreachable = new HashSet<>();
    private final CrashDetector one = member(peers.join("m1"));
    private final CrashDetector two = member(peers.join("m2"));

    @AfterEach
    void close() {
        local.close();
    }

    @Test
    void aCrashedInstanceIsNotOfferedAfterASecondAndEndsWithItsTtl() {
        register(2);
        connect(one, 0).ended(true);

        pass(GRACE.minus(CrashDetector.INTERVAL));
        assertThat(offered()).containsExactly("0", "1");
        pass(CrashDetector.INTERVAL);
        assertThat(offered()).containsExactly("1");

        pass(TTL.minusSeconds(2));
        catalog.renew(APPLICATION, key(1));
        assertThat(listed()).extracting(RegisteredInstance::status).containsExactly(InstanceStatus.DOWN,
                InstanceStatus.UP);
        pass(Duration.ofSeconds(3));
        assertThat(listed()).extracting(RegisteredInstance::key).containsExactly(key(1));
    }

    @Test
    void everySignOfLifeBringsItBackAsItWas() {
        register(2);
        RegisteredInstance before = listed().getFirst();
        List<Runnable> signs = List.of(() -> catalog.renew(APPLICATION, key(0)),
                () -> assertThat(catalog.renew(APPLICATION, List.of(key(0), key(7)))).containsExactly(key(7)),
                () -> two.reportAlive(APPLICATION, key(0)), () -> connect(two, 0));
        for (Runnable sign : signs) {
            pass(GRACE.multipliedBy(2));
            connect(one, 0).ended(true);
            pass(GRACE);
            assertThat(offered()).containsExactly("1");

            sign.run();
            pass(CrashDetector.INTERVAL);

            assertThat(listed().getFirst()).usingRecursiveComparison().ignoringFields("revision", "statusSince")
                    .isEqualTo(before);
        }
        assertThat(local.leases()).isEqualTo(2);
    }

    @Test
    void anInstanceThatComesBackAtAnyMemberInTimeIsNeverTakenOut() {
        register(9);
        IntStream.range(0, 4).forEach(id -> connect(one, id).ended(true));
        pass(GRACE.dividedBy(2));
        connect(one, 0);
        connect(two, 1);
        two.reportAlive(APPLICATION, key(2));
        register(key(3));
        long revision = local.revision();

        pass(GRACE.multipliedBy(3));

        assertThat(local.revision()).isEqualTo(revision);
    }

    @Test
    void aStreamThatTheMemberEndsOrThatFollowsADrainIsNoCrash() {
        register(9);
        connect(one, 0).ended(false);
        new InstanceStates(local.store, local.clock).say(APPLICATION, key(1), InstanceStatus.DRAINING);
        connect(one, 1).ended(true);

        pass(GRACE.multipliedBy(2));

        assertThat(listed()).noneMatch(RegisteredInstance::isSuspected);
    }

    @Test
    void aProxyThatClosesAllItsStreamsTakesNoInstanceOut() {
        register(9);
        List.of(one.opened(key(0), PROXY, false), two.opened(key(1), PROXY, false), two.opened(key(2), PROXY, false))
                .forEach(stream -> stream.ended(true));
        pass(GRACE.dividedBy(2));
        two.opened(key(2), PROXY, false);

        pass(GRACE.multipliedBy(2));

        assertThat(offered()).hasSize(9);
    }

    @Test
    void crashesBehindAProxyCountWhileItKeepsAnotherStream() {
        register(9);
        two.opened(key(2), PROXY, false);
        List.of(one.opened(key(0), PROXY, false), one.opened(key(1), PROXY, false))
                .forEach(stream -> stream.ended(true));

        pass(GRACE);

        assertThat(offered()).hasSize(7).doesNotContain("0", "1");
    }

    @Test
    void aSingleStreamThroughAKnownProxyCountsOnlyWhileThatKeepsAnother() {
        register(9);
        one.opened(key(0), "127.0.0.101", true).ended(true);
        two.opened(key(2), PROXY, true);
        one.opened(key(1), PROXY, true).ended(true);

        pass(GRACE);

        assertThat(offered()).hasSize(8).doesNotContain("1");
    }

    @Test
    void atMostAThirdIsSuspected() {
        register(7);
        IntStream.range(0, 7).forEach(id -> connect(id % 2 == 0 ? one : two, id).ended(true));

        pass(GRACE);

        assertThat(offered()).hasSize(4);
    }

    @Test
    void aCrashLoopWithNewIdsIsSuspectedEveryTime() {
        register(1);
        for (int id = 1; id < 6; id++) {
            crashAtOnce(id);
            assertThat(offered()).containsExactly("0");
        }
    }

    @Test
    void aCrashLoopCountsAsOneInstanceTowardsTheThird() {
        register(8);
        IntStream.range(8, 16).forEach(this::crashAtOnce);
        assertThat(offered()).hasSize(8);
        IntStream.range(0, 8).forEach(id -> connect(id % 2 == 0 ? one : two, id).ended(true));

        pass(GRACE.multipliedBy(10));

        assertThat(offered()).hasSize(6);
    }

    @Test
    void aSparedInstanceIsSuspectedOnceItHasASuccessor() {
        crashAtOnce(0);
        pass(Duration.ofSeconds(15));
        register(key(1));

        pass(GRACE);

        assertThat(offered()).containsExactly("1");
    }

    @Test
    void aSparedInstanceIsReportedAsDownUntilItComesBack() {
        HealthSurvey survey = new HealthSurvey(local.store, new MissingServices(local.clock), lost,
                new InstanceHistory(local.store, local.clock));
        crashAtOnce(0);
        pass(GRACE);
        assertThat(offered()).containsExactly("0");
        assertThat(survey.byNeed(APPLICATION, key(0).service().namespace()).getFirst().concern().check())
                .isEqualTo("roster-connection");

        connect(two, 0);
        pass(GRACE.multipliedBy(2));

        assertThat(survey.byNeed(APPLICATION, key(0).service().namespace()).getFirst().concern()).isNull();
    }

    @Test
    void aSparedInstanceThatHasComeBackStays() {
        crashAtOnce(0);
        two.reportAlive(APPLICATION, key(0));
        pass(Duration.ofSeconds(25));
        register(key(1));

        pass(GRACE);

        assertThat(offered()).containsExactly("0", "1");
    }

    @Test
    void aStreamThatOpensDuringTheVerdictIsFoundAlthoughTheSecondRequestFails() {
        register(2);
        // The last member to be asked, which knows nothing itself.
        AtomicBoolean first = new AtomicBoolean(true);
        peers.join("m3").answer("instance-connections", _ -> {
            if (first.getAndSet(false)) {
                connect(two, 0);
                peers.silent.add("m2");
            }
            return new ValueWriter(1).flag(false).flag(false).flag(false).toBytes();
        });
        connect(one, 0).ended(true);
        pass(GRACE);
        assertThat(offered()).containsExactly("1");

        peers.silent.clear();
        pass(CrashDetector.INTERVAL);

        assertThat(offered()).containsExactly("0", "1");
    }

    @Test
    void aSuspectedInstanceCanDrain() {
        register(1);
        crashAtOnce(1);

        new InstanceStates(local.store, local.clock).say(APPLICATION, key(1), InstanceStatus.DRAINING);
        catalog.renew(APPLICATION, key(1));

        assertThat(listed().getLast().status()).isEqualTo(InstanceStatus.DRAINING);
    }

    @Test
    void theLastInstanceThatServesIsNeverSuspected() {
        register(2);
        new InstanceStates(local.store, local.clock).say(APPLICATION, key(1), InstanceStatus.DRAINING);
        connect(one, 0).ended(true);

        pass(GRACE);

        assertThat(offered()).containsExactly("0");
    }

    @Test
    void aMemberThatDoesNotRespondPreventsTheVerdictUntilItIsKnownToBeDown() {
        register(2);
        peers.silent.add("m2");
        connect(one, 0).ended(true);
        pass(GRACE.multipliedBy(3));
        assertThat(offered()).hasSize(2);

        unreachable.add("m2");
        pass(CrashDetector.INTERVAL);

        assertThat(offered()).containsExactly("1");
    }

    @Test
    void anAgentReportsACrashWithTheRightsOfTheInstance() {
        register(2);
        assertThatThrownBy(() -> one.reportClosed(Callers.of(Role.READER), key(1)))
                .isInstanceOf(AccessException.class);
        one.reportClosed(APPLICATION, key(0));

        pass(GRACE);

        assertThat(offered()).containsExactly("1");
    }

    @Test
    void aHoldAddsThirtySecondsToTheTtlUnlessTheInstanceCrashes() {
        register(3);
        assertThatThrownBy(() -> held.hold(Callers.of(Role.READER), key(2))).isInstanceOf(AccessException.class);
        held.hold(APPLICATION, key(7));
        assertThat(held.holdsAny()).isFalse();
        held.hold(APPLICATION, key(0));
        held.hold(APPLICATION, key(1));
        one.reportClosed(APPLICATION, key(1));

        pass(TTL.plusSeconds(29));
        assertThat(listed()).extracting(RegisteredInstance::key).containsExactly(key(0));
        pass(Duration.ofSeconds(3));
        assertThat(listed()).isEmpty();
        assertThat(held.holdsAny()).isFalse();
    }

    @Test
    void streamsOfUnknownInstancesLeaveNothingBehind() {
        connect(one, 0).ended(true);
        one.reportAlive(APPLICATION, key(1));
        one.reportClosed(APPLICATION, key(2));

        assertThat(one.hasWork()).isFalse();
    }

    @RepeatedTest(5)
    void connectedInstancesAreOfferedAndTheBoundsHoldInRandomSequences() {
        long seed = Long.getLong("roster.seed", new Random().nextLong());
        System.out.println("Seed (-Droster.seed): " + seed);
        Random random = new Random(seed);
        int size = 1 + random.nextInt(9);
        register(size);
        Map<Integer, Connection> open = new HashMap<>();
        for (int step = 0; step < 300; step++) {
            int id = random.nextInt(size);
            Connection stream = open.remove(id);
            if (stream == null) {
                open.put(id, (random.nextBoolean() ? one : two).opened(key(id), "127.0.0." + random.nextInt(4), false));
            } else {
                stream.ended(random.nextInt(4) > 0);
            }
            if (step % 10 == 0) {
                IntStream.range(0, size).forEach(all -> catalog.renew(APPLICATION, key(all)));
            }
            pass(CrashDetector.INTERVAL.multipliedBy(1 + random.nextInt(8)));

            assertThat(listed()).as("seed %d", seed).hasSize(size);
            assertThat(offered()).as("seed %d", seed).isNotEmpty()
                    .containsAll(open.keySet().stream().map(String::valueOf).toList())
                    .hasSizeGreaterThanOrEqualTo(size - Math.ceilDiv(size, 3));
        }
    }

    private CrashDetector member(Peers own) {
        return new CrashDetector(true, new SuspectedInstances(local.store, local.clock), lost, own,
                () -> new ClusterState("c", own.self(), "m1", 1, 1, Stream.of("m1", "m2")
                        .map(id -> new ClusterMember(id, null, true, !unreachable.contains(id), null, null, false,
                                false))
                        .toList(), 1, true),
                local.store, this::nanoTime, new SimpleMeterRegistry());
    }

    private long nanoTime() {
        return Duration.ofMillis(local.clock.millis()).toNanos();
    }

    private void pass(Duration time) {
        for (long left = time.dividedBy(CrashDetector.INTERVAL); left > 0; left--) {
            local.pass(CrashDetector.INTERVAL);
            Stream.of(one, two).filter(CrashDetector::hasWork).forEach(CrashDetector::tick);
            held.renew();
        }
    }

    @Test
    void aCrashNeedsAttentionUntilAnotherInstanceRegisters() {
        InstanceHistory history = new InstanceHistory(local.store, local.clock);
        history.follow();
        HealthSurvey survey = new HealthSurvey(local.store, new MissingServices(local.clock), lost, history);
        register(3);
        connect(one, 2).ended(true);
        for (int i = 0; i < 6; i++) {
            pass(TTL.dividedBy(2));
            register(2);
            history.follow();
        }
        assertThat(listed()).hasSize(2);
        assertThat(survey.byNeed(APPLICATION, ORDERS.namespace()).getFirst().concern().text())
                .startsWith("1 of 3 instances crashed");

        register(key(3));

        assertThat(survey.byNeed(APPLICATION, ORDERS.namespace()).getFirst().concern()).isNull();
    }

    private void crashAtOnce(int id) {
        register(key(id));
        connect(one, id).ended(true);
        pass(GRACE);
    }

    private void register(int count) {
        IntStream.range(0, count).forEach(id -> register(key(id)));
    }

    private void register(InstanceKey key) {
        catalog.register(APPLICATION, key, new Registration("127.0.0.1", 80, false, TTL, null, Map.of()));
    }

    private static Connection connect(CrashDetector member, int id) {
        return member.opened(key(id), "127.0.0." + id, false);
    }

    private static InstanceKey key(int id) {
        return new InstanceKey(ORDERS, new InstanceId(String.valueOf(id)));
    }

    private List<String> offered() {
        return new RegistryView(local.store.view()).service(ORDERS).instances().stream()
                .filter(instance -> instance.status().isHealthy()).map(instance -> instance.key().id().value())
                .toList();
    }

    private List<RegisteredInstance> listed() {
        return RegistryView.withUnhealthy(local.store.view()).service(ORDERS).instances();
    }
}
