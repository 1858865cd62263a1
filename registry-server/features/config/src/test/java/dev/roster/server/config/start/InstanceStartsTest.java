package dev.roster.server.config.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.start.FailedStart.Blame;
import dev.roster.server.config.start.FailedStart.Verdict;
import dev.roster.server.config.start.StartRecord.Outcome;
import dev.roster.server.config.start.StartRecord.Setup;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.ApplicationName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class InstanceStartsTest {

    private static final Caller ADMIN = Callers.of(Role.ADMIN);
    private static final ApplicationName ORDERS = new ApplicationName(NamespaceName.DEFAULT, "orders");
    private static final ItemKey ITEM = ItemKey.parse("default/orders");
    private static final Blame POOL = new Blame(ITEM, "pool.maxSize", "too small");

    @AutoClose
    private final LocalStore local = new LocalStore();
    private final ConfigReleases releases = new ConfigReleases(local.store, local.clock, new SimpleMeterRegistry());
    private final InstanceStarts starts = new InstanceStarts(local.store, local.clock);
    private long version;

    private void publish(String... contents) {
        for (String content : contents) {
            local.pass(Duration.ofSeconds(1));
            releases.publish(ADMIN, ITEM, new Publication(DocumentFormat.PROPERTIES, content, null),
                    version++ == 0 ? new Expectation.Absent() : new Expectation.Version(version - 1));
        }
    }

    private static Setup setup(String build, long version) {
        return new Setup(ORDERS, List.of("eu"), build, Map.of(ITEM, version));
    }

    private List<Long> advice(String build, long current) {
        InstanceStarts.Advice advice = starts.advise(ADMIN, setup(build, current));
        return List.of(advice.running().getOrDefault(ITEM, -1L), advice.started().getOrDefault(ITEM, -1L));
    }

    private List<Long> blamed() {
        return FailedStart.open(local.store.view(), NamespaceName.DEFAULT).stream().map(FailedStart::version).toList();
    }

    @Test
    void offersWhatItsOwnBuildRunsAndWhatAnyHasStartedWith() {
        publish("a=1", "a=2", "a=3", "a=4");
        starts.report(ADMIN, setup("new", 3), Outcome.STARTED);
        starts.report(ADMIN, setup("old", 2), Outcome.APPLIED);
        starts.report(ADMIN, setup("old", 1), Outcome.STARTED);

        assertThat(advice("old", 4)).containsExactly(2L, 3L);
        assertThat(advice("next", 4)).containsExactly(3L, 3L);
        assertThat(advice("new", 3)).as("needs none").containsExactly(-1L, 3L);
        assertThat(starts.advise(ADMIN, new Setup(ORDERS, List.of("us"), "old", Map.of(ITEM, 4L))).running()).isEmpty();
    }

    @Test
    void sweepsWhatIsBeyondTheLimitAndAllThatHasExpired() {
        publish("a=1");
        starts.sweep();
        IntStream.range(0, InstanceStarts.MAX_RECORDS + 2000).mapToObj(i -> {
            Setup other = new Setup(new ApplicationName(NamespaceName.DEFAULT, "a" + i), List.of(), "b", Map.of());
            return (Operation) new Operation.PutKey(StartRecord.key(other),
                    new StartRecord(other, Outcome.STARTED, local.clock.instant()).write());
        }).gather(Gatherers.windowFixed(500))
                .forEach(some -> local.store.commit(new Txn(List.of(), some, List.of())).join());
        starts.report(ADMIN, setup("b", 1), Outcome.STARTED);

        starts.sweep();
        assertThat(local.store.view().count(KeyRange.prefix(StartRecord.PREFIX))).isEqualTo(InstanceStarts.MAX_RECORDS);
        assertThat(advice("b", 1)).containsExactly(-1L, 1L);

        local.pass(InstanceStarts.LIFETIME);
        starts.sweep();
        assertThat(local.store.view().count(KeyRange.prefix(StartRecord.PREFIX))).isZero();
    }

    @Test
    void forgetsASetADayAfterItsLastReportAndWritesNoRepetition() {
        publish("a=1", "a=2");
        starts.report(ADMIN, setup("b", 1), Outcome.STARTED);
        long revision = local.revision();
        starts.report(ADMIN, setup("b", 1), Outcome.APPLIED);
        assertThat(local.revision()).isEqualTo(revision);

        local.pass(Duration.ofHours(23));
        starts.report(ADMIN, setup("b", 1), Outcome.APPLIED);
        local.pass(Duration.ofHours(23));
        assertThat(advice("b", 2)).containsExactly(1L, 1L);

        local.pass(Duration.ofHours(2));
        assertThat(advice("b", 2)).containsExactly(-1L, -1L);
        starts.sweep();
        assertThat(local.store.view().count(KeyRange.prefix(StartRecord.PREFIX))).isZero();
    }

    @Test
    void manyRefreshesDoNotPushOutTheStart() {
        publish("a=1");
        starts.report(ADMIN, setup("b", 1), Outcome.STARTED);
        for (int i = 2; i <= 40; i++) {
            publish("a=" + i);
            starts.report(ADMIN, setup("b", i), Outcome.APPLIED);
        }

        assertThat(advice("b", 40)).containsExactly(39L, 1L);
        assertThat(local.store.view().count(KeyRange.prefix(StartRecord.PREFIX)))
                .isEqualTo(InstanceStarts.MAX_OF_PROFILES);
    }

    @Test
    void aFailureNamesTheVersionThatChangedThePropertyUntilItChangesAgain() {
        publish("pool.max-size=20", "pool.max-size=3", "pool.max-size=3\na=1");
        starts.reportFailure(ADMIN, setup("b", 3), POOL);
        assertThat(starts.advise(ADMIN, setup("b", 3)).failure()).isEqualTo(POOL);
        assertThat(starts.advise(ADMIN, setup("other", 3)).failure()).isNull();

        local.pass(InstanceStarts.HOLD);
        publish("pool.max-size=3\na=2");
        starts.sweep();
        assertThat(starts.advise(ADMIN, setup("b", 3)).failure()).isNull();
        assertThat(blamed()).containsExactly(2L);

        publish("pool.max-size=30\na=2");
        assertThat(blamed()).isEmpty();
    }

    @Test
    void aFailureIsNoFindingIfTheFallbackFailsTooOrAnInstanceStartsWithTheValue() {
        publish("pool.max-size=20", "pool.max-size=3");
        starts.reportFailure(ADMIN, setup("b", 2), POOL);
        starts.reportFallback(ADMIN, setup("b", 2), Verdict.REFUTED);
        assertThat(starts.advise(ADMIN, setup("b", 2)).failure()).isNull();

        starts.reportFailure(ADMIN, setup("b", 2), POOL);
        assertThat(starts.advise(ADMIN, setup("b", 2)).failure()).isEqualTo(POOL);
        assertThat(blamed()).isEmpty();

        starts.reportFallback(ADMIN, setup("b", 2), Verdict.CONFIRMED);
        assertThat(blamed()).containsExactly(2L);

        starts.report(ADMIN, setup("other", 2), Outcome.STARTED);
        assertThat(blamed()).isEmpty();
    }

    @Test
    void onlyTheApplicationReportsAndLearnsOnlyOfItsOwnItems() {
        publish("a=1");
        Caller reader = Callers.reading(AccessScope.Kind.ITEMS, "orders");
        List<ItemKey> denied = List.of(ITEM, ItemKey.parse("default/orders-eu"),
                ItemKey.parse("default/application-eu"),
                ItemKey.parse("default/billing"), ItemKey.parse("other/orders"));

        assertThatThrownBy(() -> starts.report(reader, setup("b", 1), Outcome.STARTED))
                .isInstanceOf(ForbiddenException.class);
        assertThat(starts.absent(reader, ORDERS, denied)).containsExactlyElementsOf(denied.subList(1, 3));
        assertThat(starts.absent(reader, new ApplicationName(NamespaceName.DEFAULT, "billing"), denied)).isEmpty();
    }

    @Test
    void readsAndWritesFormat1() {
        Instant at = Instant.ofEpochSecond(1);
        StartRecord start = new StartRecord(setup("b", 2), Outcome.STARTED, at);
        FailedStart failed = new FailedStart(setup("b", 2), POOL, 2, at, Verdict.CONFIRMED, true);
        KeyValue first = sample(
                "010e64656661756c743a6f7264657273010265750162010e64656661756c742f6f72646572730407535441525445440200");
        KeyValue second = sample(
                "010e64656661756c743a6f7264657273010265750162010e64656661756c742f6f7264657273040e64656661756c742f6f"
                        + "72646572730c706f6f6c2e6d617853697a6509746f6f20736d616c6c04020009434f4e4649524d454401");

        assertThat(List.of(start.write(), failed.write())).containsExactly(first.value(), second.value());
        assertThat(StartRecord.read(first)).isEqualTo(start);
        assertThat(FailedStart.read(second)).isEqualTo(failed);
    }

    private static KeyValue sample(String hex) {
        return new KeyValue(Key.of("k"), Value.of(HexFormat.of().parseHex(hex)), Revision.ZERO, Revision.ZERO, 1,
                LeaseId.NONE);
    }
}
