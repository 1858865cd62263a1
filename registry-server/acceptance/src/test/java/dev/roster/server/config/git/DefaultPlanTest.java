package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.DefaultPlans;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSetPublisher;
import dev.roster.server.config.changeset.ChangeSets;
import dev.roster.server.config.delivery.ClientName;
import dev.roster.server.config.delivery.ClientReport;
import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.PropertyStates;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.gray.GrayDriver;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayReleases;
import dev.roster.server.config.gray.GrayView;
import dev.roster.server.config.nacos.NacosBetas;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosPublisher;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.config.undo.UndoOptions;
import dev.roster.server.config.undo.Undos;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.security.AuditLog;
import dev.roster.server.store.Key;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four instances of one application. Unlike starters, they poll, and reject exactly the documents that contain "bad". */
class DefaultPlanTest extends GitFixture {
    private static final long SEED = Long.getLong("roster.seed", System.nanoTime());
    private static final List<String> ITEMS = List.of("application", "orders", "orders-prod");
    private static final Duration BAKE = Duration.ofSeconds(20);
    private static final Map<String, String> FIRST = Map.of("application", "a: 1", "orders", "o: 1");

    private final List<String> instances = new ArrayList<>(List.of("one", "two", "three", "four"));
    private final GrayReleases grays = new GrayReleases(local.store, member.releases,
            new ChangeSetPublisher(local.store, member.releases, local.clock), reports, local.clock);
    private final Set<String> overriding = new HashSet<>();
    /** A starter reports an override by another item only after a change. */
    private boolean byProfile;
    private GrayDriver driver = driver();

    private GrayDriver driver() {
        return new GrayDriver(grays, reports, GrayJudge.NONE, local.clock, new AuditLog(), Runnable::run,
                new SimpleMeterRegistry());
    }

    @BeforeEach
    void setPlan() {
        follow(Edits.COMMIT, Map.of("application.yml", "a: 1", "orders.yml", "o: 1"));
        DefaultPlans.set(local, HERE, BAKE, 10, 90);
        local.clock.advance(Duration.ofDays(2));
        run(20);
    }

    @Test
    void aCommitReachesOneInstanceThenAllButOneThenAll() {
        commit("application.yml", "a: 2", "orders.yml", "o: 2");
        run(2);
        assertThat(seen()).containsExactly("a: 1 o: 1", "a: 1 o: 1", "a: 1 o: 1", "a: 2 o: 2");
        run(22);
        assertThat(seen()).containsExactly("a: 1 o: 1", "a: 2 o: 2", "a: 2 o: 2", "a: 2 o: 2");
        run(22);

        assertThat(items()).isEqualTo(Map.of("application", "a: 2", "orders", "o: 2"));
        assertThat(last("orders").revision()).isEqualTo(last("application").revision());
        assertThat(last("orders").comment()).contains(host.head().substring(0, 7));
        assertThat(standing().unreleased()).isEmpty();
    }

    @Test
    void aBadCommitStaysStoppedUntilItIsCorrected() {
        commit("application.yml", "a: 2", "orders.yml", "o: bad");
        run(3);
        commit("other.yml", "x: 1");
        run(1);
        assertThat(seen()).containsOnly("a: 1 o: 1");
        assertThat(standing().unreleased()).hasSize(2).noneMatch(GitSources.Unreleased::running);

        commit("orders.yml", "o: 2");
        run(50);
        assertThat(seen()).containsOnly("a: 2 o: 2");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 50})
    void aRevertActsAtOnceAndRepeatingTheChangeDoesNot(int seconds) {
        commit("orders.yml", "o: 2");
        run(seconds);
        commit("orders.yml", "o: 1");
        assertThat(seen()).containsOnly("a: 1 o: 1");
        assertThat(grays.active(ADMIN, HERE)).isEmpty();

        commit("orders.yml", "o: 2");
        assertThat(items()).isEqualTo(FIRST);
    }

    @Test
    void anEditInRosterReleasesNoOtherFileOfAStoppedCommit() {
        commit("application.yml", "a: 2", "orders.yml", "o: bad");
        run(3);

        edit("orders", 1, "o: 2");
        assertThat(member.fetch()).isNull();
        run(50);

        assertThat(seen()).containsOnly("a: 1 o: 2");
        assertThat(standing().unreleased()).extracting(one -> one.item().value()).containsExactly("application");
        commit("application.yml", "a: 2 # again");
        run(50);
        assertThat(seen()).containsOnly("a: 2 # again o: 2");
    }

    @Test
    void onlyWholeCommitsAreRevertedAtOnce() {
        commit("application.yml", "a: 2", "orders.yml", "o: 2");
        run(50);
        commit("orders.yml", "o: 3");
        run(50);

        commit("orders.yml", "o: 1");
        assertThat(items()).containsEntry("orders", "o: 3");
        commit("orders.yml", "o: 4");

        commit("application.yml", "a: 1", "orders.yml", "o: 1");
        assertThat(items()).isEqualTo(FIRST);
    }

    @Test
    void aRenameIsTriedAsAWhole() {
        assertThat(pushConfirmed(Map.of("orders.yml", GitHost.DELETED, "orders-prod.yml", "o: 2"))).isNull();
        run(2);
        assertThat(seen()).containsExactly("a: 1 o: 1", "a: 1 o: 1", "a: 1 o: 1", "a: 1 o: 2");
        assertThat(GitTree.find(local.store.view(), HERE).orElseThrow().item("orders.yml")).contains(item("orders"));

        run(50);
        assertThat(items()).isEqualTo(Map.of("application", "a: 1", "orders-prod", "o: 2"));
    }

    @Test
    void anEditIsPushedOnceAndAnUndoAbortsIt() {
        Instant before = local.clock.instant();
        run(1);
        assertThat(edit("orders", 1, "o: 2").entry().action()).isEqualTo(ReleaseEntry.Action.STAGED);
        assertThat(host.read("orders.yml")).isEqualTo("o: 2");
        assertThatThrownBy(() -> edit("orders", 1, "o: 3"))
                .isInstanceOf(ConfigException.GrayReleaseRunningException.class);
        run(2);

        new Undos(local.store, member.releases, new ChangeSets(local.store, local.clock), local.clock).restore(ADMIN,
                HERE,
                null, before, new UndoOptions(false, null, null, false, false, null, null));

        assertThat(seen()).containsOnly("a: 1 o: 1");
        assertThat(host.read("orders.yml")).isEqualTo("o: 1");
    }

    @Test
    void aRollbackToAVersionThatWasNeverPromotedFollowsThePlan() {
        commit("orders.yml", "o: bad");
        run(3);
        commit("orders.yml", "o: 1");

        member.releases.rollBack(ADMIN, item("orders"), 3L, 2, null);

        assertThat(items()).isEqualTo(FIRST);
        assertThat(grays.active(ADMIN, HERE)).hasSize(1);
    }

    @Test
    void eachItemThatFailsGetsItsEvidence() {
        commit("application.yml", "a: bad", "orders.yml", "o: bad");
        run(3);

        assertThat(grays.lastEnded(ADMIN, HERE, 5)).hasSize(2)
                .allMatch(one -> one.status() == GrayRelease.Status.ROLLED_BACK
                        && one.timeline().getLast().detail().endsWith("is bad"));
    }

    @Test
    void changesOfOneApplicationTakeTurns() {
        commit("orders.yml", "o: 2");
        run(1);
        commit("application.yml", "a: 2");
        run(35);
        assertThat(seen()).containsOnly("a: 1 o: 1", "a: 1 o: 2");

        run(15);
        assertThat(seen()).containsOnly("a: 1 o: 2", "a: 2 o: 2");
    }

    @Test
    void aPausedChangeDoesNotBlockTheNext() {
        commit("orders.yml", "o: 2");
        run(1);
        grays.pause(ADMIN, item("orders"), 2, 1, null);
        commit("application.yml", "a: 2");
        run(50);

        assertThat(items()).isEqualTo(Map.of("application", "a: 2", "orders", "o: 1"));
    }

    @Test
    void aChangeThatItsInstancesOverrideAdvancesOnlyIfAllDo() {
        overriding.addAll(List.of("four", "one", "three"));
        commit("orders.yml", "o: 2");
        run(90);
        assertThat(items()).isEqualTo(FIRST);

        overriding.add("two");
        run(50);
        assertThat(items()).containsEntry("orders", "o: 2");
    }

    @Test
    void aChangeThatAnItemOfAllInstancesOverridesAdvances() {
        byProfile = true;
        commit("orders.yml", "o: 2");
        run(100);

        assertThat(items()).containsEntry("orders", "o: 2");
    }

    @Test
    void aNacosClientMayRepeatItsChangeAndRevertIt() {
        NacosPublisher nacos = new NacosPublisher(member.releases,
                new NacosItems(local.store, new ConfigSecrets(vault)),
                new NacosBetas(member.releases, grays));
        for (String text : List.of("o: 2", "o: 2", "o: 1")) {
            nacos.publish(ADMIN, HERE,
                    new NacosPublisher.Edit(new NacosName(NacosName.DEFAULT_GROUP, "orders.yaml"), text, "", "", ""));
        }

        assertThat(grays.list(ADMIN, item("orders"))).extracting(GrayRelease::status)
                .containsExactly(GrayRelease.Status.ABORTED);
    }

    @Test
    void anInstanceThatHasCrashedIsReplaced() {
        commit("orders.yml", "o: bad");
        driver.round();
        instances.removeIf(name -> seenBy(name).contains("bad"));
        run(20);

        assertThat(grays.get(ADMIN, item("orders"), 2).status()).isEqualTo(GrayRelease.Status.ROLLED_BACK);
    }

    @Test
    void aChangeThatKillsItsInstancesDoesNotMoveOn() {
        commit("orders.yml", "o: fatal");
        for (int second = 0; second < 600; second++) {
            run(1);
            instances.removeIf(name -> seenBy(name).contains("fatal"));
        }

        assertThat(instances).hasSize(2);
        assertThat(items()).isEqualTo(FIRST);
    }

    @Test
    void storesPendingChangesInFormat1() {
        commit("orders.yml", "o: 2");

        assertThat(local.store.view().find(Key.of("config/pending/default/orders")).orElseThrow().value())
                .isEqualTo(Value.of(HexFormat.of().parseHex("011064656661756c742f6f72646572732f320400")));
    }

    @Test
    void noBadCommitReachesAllAndAGoodHeadAlwaysDoes() {
        Random random = new Random(SEED);
        Map<String, String> head = new TreeMap<>(FIRST);
        commit("other.yml", "x: 1");
        head.put("other", "x: 1");
        for (int step = 0; step < 40; step++) {
            Map<String, String> files = new HashMap<>(Map.of(".hidden", "" + step));
            for (int left = random.nextInt(3); left >= 0; left--) {
                String name = ITEMS.get(random.nextInt(ITEMS.size()));
                String text = List.of("v: bad", "v: 1", "v: 2", "v: " + step, GitHost.DELETED).get(random.nextInt(5));
                files.put(name + ".yml", text);
                head.compute(name, (_, _) -> text.equals(GitHost.DELETED) ? null : text);
            }
            String history = "seed " + SEED + ", step " + step + ": " + files;
            assertThat(pushConfirmed(files)).as(history).isNull();
            driver = random.nextInt(5) == 0 ? driver() : driver;
            int seconds = List.of(0, 2, 25, 170).get(random.nextInt(4));
            for (int second = 0; second < seconds; second++) {
                run(1);
                ITEMS.forEach(
                        name -> assertThat(instances.stream().flatMap(instance -> release(instance, name).stream()))
                                .as(history).filteredOn(one -> one.content().contains("bad")).hasSizeLessThan(2));
                assertThat(seen()).as(history).anyMatch(text -> !text.contains("bad"));
            }
            if (seconds == 170 && !head.containsValue("v: bad")) {
                assertThat(items()).as(history).isEqualTo(head);
                assertThat(standing().unreleased()).as(history).isEmpty();
            }
        }
    }

    /** The instances use every item, so a deletion would wait. */
    private Fetch.Failure pushConfirmed(Map<String, String> files) {
        host.commit(files);
        member.fetcher.fetch(ADMIN, HERE, host.head());
        return standing().fetch().failure();
    }

    private void commit(String... pathsAndTexts) {
        assertThat(push(IntStream.range(0, pathsAndTexts.length / 2).boxed()
                .collect(Collectors.toMap(i -> pathsAndTexts[2 * i], i -> pathsAndTexts[2 * i + 1])))).isNull();
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            local.clock.advance(Duration.ofSeconds(1));
            instances.forEach(
                    instance -> reports.add(ADMIN, new ClientReport(HERE, new ClientName(instance), "orders", true,
                            ITEMS.stream().map(name -> report(instance, name)).toList())));
            driver.round();
        }
    }

    private ItemReport report(String instance, String name) {
        Optional<Release> release = release(instance, name);
        long version = release.map(one -> one.entry().version()).orElse(0L);
        return release.filter(one -> one.content().contains("bad")).isPresent()
                ? new ItemReport(new ItemName(name), version, 0, List.of(new BindingError("v", "is bad")))
                : new ItemReport(new ItemName(name), version, version, List.of(),
                        PropertyStates.of(overriding.contains(instance) || (byProfile && version > 1)
                                ? List.of(new PropertyStates.Property("o", DeliveryState.OVERRIDDEN,
                                        byProfile ? "set by item 'orders-prod'" : null, version))
                                : List.of()));
    }

    private Optional<Release> release(String instance, String name) {
        return new GrayView(local.store.view(), new GrayClient(instance, null, Map.of())).findRelease(item(name));
    }

    private String seenBy(String instance) {
        return ITEMS.stream().flatMap(name -> release(instance, name).stream()).map(Release::content)
                .filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
    }

    private List<String> seen() {
        return instances.stream().map(this::seenBy).sorted().toList();
    }
}
