package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.EDITORS;
import static dev.roster.server.config.model.ConfigCenter.STAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitSource;
import dev.roster.server.config.gray.GrayDriver;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.consul.Entries;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.UserName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Value;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restored backup repeats nothing that it was meant to undo, and its clients notice it. */
class AfterRestoreTest {

    private static final ItemKey ORDERS = new ItemKey(STAGE, new ItemName("orders"));

    private static final ItemKey FLAGS = new ItemKey(STAGE, new ItemName("roster.flags.orders"));

    @AutoClose
    private final ConfigCenter center;

    AfterRestoreTest(@TempDir Path directory) {
        center = new ConfigCenter(directory, GitSource.Edits.REFUSE);
    }

    @Test
    void anOverdueScheduleIsHeldAndALaterOneIsNot() {
        ChangeSetKey overdue = schedule(ADMIN, ORDERS, Duration.ofMinutes(1));
        ChangeSetKey later = schedule(ADMIN, new ItemKey(STAGE, new ItemName("billing")), Duration.ofHours(1));
        byte[] backup = center.backup();
        pass(Duration.ofMinutes(2));

        center.restore(backup);
        pass(Duration.ofHours(1));

        assertThat(center.view().findRelease(ORDERS)).isEmpty();
        assertThat(center.sets.get(ADMIN, overdue).failure()).contains("backup was restored");
        assertThat(center.sets.get(ADMIN, later).status()).isEqualTo(ChangeSet.Status.PUBLISHED);
    }

    @Test
    void aScheduleThatWasAbandonedSinceIsNotPublishedUntilItIsScheduledAgain() {
        ChangeSetKey key = schedule(ADMIN, ORDERS, Duration.ofHours(1));
        byte[] backup = center.backup();
        var _ = center.reviews.abandon(ADMIN, key, center.sets.get(ADMIN, key).number());

        center.restore(backup);
        center.restore(backup);
        pass(Duration.ofHours(2));

        assertThat(center.view().findRelease(ORDERS)).isEmpty();
        assertThat(center.store.view().count(KeyRange.prefix("config/changeset-due/"))).isZero();
        ChangeSet held = center.sets.get(ADMIN, key);
        assertThat(held.failure()).contains("withdrawn");
        var _ = center.publisher.schedule(ADMIN, key, held.number(), center.local.clock.instant().plusSeconds(60));
        pass(Duration.ofMinutes(2));
        assertThat(center.view().findRelease(ORDERS)).isPresent();
    }

    @Test
    void aGrayReleaseThatWasAbortedSinceStaysAborted() {
        long version = startGrayRelease();
        byte[] backup = center.backup();
        GrayRelease aborted = center.grays.abort(ADMIN, ORDERS, version, 1, "Bad");

        center.restore(backup);
        center.restore(backup);

        assertThat(center.grays.list(ADMIN, ORDERS)).containsExactly(aborted);
        assertThat(publish("a: 3")).isGreaterThan(version);
    }

    @Test
    void aFlagThatWasDisabledSinceStaysDisabledAndTheRestOfItsSetGoesBack() {
        publish(FLAGS, flags("ENABLED", 1));
        byte[] backup = center.backup();
        publish(FLAGS, flags("ENABLED", 2));
        switchFlag(false);
        long lost = center.view().getRelease(FLAGS).entry().version();

        center.restore(backup);
        center.restore(backup);

        Release kept = center.view().getRelease(FLAGS);
        assertThat(kept.content()).isEqualTo(flags("DISABLED", 1));
        assertThat(kept.entry().comment()).contains("flag beta", "restore");
        assertThat(kept.entry().version()).isGreaterThan(lost);
        switchFlag(true);
        assertThat(center.view().getRelease(FLAGS).content()).isEqualTo(flags("ENABLED", 1));
    }

    @Test
    void aFlagThatWasDisabledLaterUnderALowerVersionStaysDisabled(@TempDir Path directory) {
        publish(FLAGS, flags("ENABLED", 1));
        publish(FLAGS, flags("ENABLED", 2));
        try (ConfigCenter renumbered = new ConfigCenter(directory, GitSource.Edits.REFUSE)) {
            renumbered.local.clock.advance(Duration.ofHours(1));
            var _ = renumbered.releases.publish(ADMIN, FLAGS,
                    new Publication(DocumentFormat.YAML, flags("DISABLED", 1), null), new Expectation.Absent());

            renumbered.restore(center.backup());

            assertThat(renumbered.view().getRelease(FLAGS).content()).isEqualTo(flags("DISABLED", 2));
        }
    }

    @Test
    void aLaterBackupEnablesAFlagThatWasDisabledBeforeIt() {
        publish(FLAGS, flags("DISABLED", 1));
        byte[] earlier = center.backup();
        switchFlag(true);
        byte[] later = center.backup();

        center.restore(earlier);
        center.restore(later);

        assertThat(center.view().getRelease(FLAGS).content()).isEqualTo(flags("ENABLED", 1));
    }

    @Test
    void aGrayReleaseThatEnablesAFlagGoesOnUnlessTheFlagWasDisabledSince() {
        long version = startGrayRelease(FLAGS, flags("DISABLED", 1), flags("ENABLED", 1));
        byte[] backup = center.backup();
        center.restore(backup);
        assertThat(center.view().grayVersion(FLAGS)).hasValue(version);
        var _ = center.grays.promote(ADMIN, FLAGS, version, 1, null);
        switchFlag(false);

        center.restore(backup);

        assertThat(center.grays.get(ADMIN, FLAGS, version).status()).isEqualTo(GrayRelease.Status.ABORTED);
        assertThat(center.view().getRelease(FLAGS).content()).isEqualTo(flags("DISABLED", 1));
    }

    @Test
    void whatWasStoppedOutlastsTheRestoreOfBackupsThatWereTooOld() {
        publish(FLAGS, "flags: {}");
        byte[] tooOld = center.backup();
        publish(FLAGS, flags("ENABLED", 1));
        long version = startGrayRelease();
        ItemKey billing = new ItemKey(STAGE, new ItemName("billing"));
        ChangeSetKey key = schedule(ADMIN, billing, Duration.ofHours(1));
        byte[] backup = center.backup();
        switchFlag(false);
        var _ = center.grays.abort(ADMIN, ORDERS, version, 1, "Bad");
        var _ = center.reviews.abandon(ADMIN, key, center.sets.get(ADMIN, key).number());

        center.restore(tooOld);
        center.restore(tooOld);
        center.restore(backup);
        pass(Duration.ofHours(2));

        assertThat(center.view().getRelease(FLAGS).content()).contains("DISABLED");
        assertThat(center.view().grayVersion(ORDERS)).isEmpty();
        assertThat(center.view().findRelease(billing)).isEmpty();
    }

    @Test
    void aFlagThatWasEnabledAfterOneRestoreIsNotDisabledByTheNext() {
        publish(FLAGS, flags("ENABLED", 1));
        byte[] backup = center.backup();
        switchFlag(false);
        center.restore(backup);
        Key note = Key.of("cluster/restore/replaced/config/disabled/stage/roster.flags.orders/beta");
        assertThat(center.store.view().find(note).orElseThrow().value()).as("format 1")
                .isEqualTo(Value.of(new byte[]{1, 4}));
        switchFlag(true);

        center.restore(backup);
        center.restore(backup);

        assertThat(center.view().getRelease(FLAGS).content()).contains("ENABLED");
    }

    @Test
    void aGrayReleaseThatWasPromotedSinceReachesNoClient() {
        long version = startGrayRelease();
        byte[] backup = center.backup();
        var _ = center.grays.promote(ADMIN, ORDERS, version, 1, null);

        center.restore(backup);

        assertThat(center.view().grayVersion(ORDERS)).isEmpty();
        assertThat(center.view().getRelease(ORDERS).content()).isEqualTo("a: 1");
    }

    @Test
    void aBackupFromJustBeforeARestoreUndoesIt() {
        byte[] tooOld = center.backup();
        long version = startGrayRelease();
        ChangeSetKey key = schedule(ADMIN, new ItemKey(STAGE, new ItemName("billing")), Duration.ofHours(1));
        byte[] before = center.backup();

        center.restore(tooOld);
        center.restore(before);

        assertThat(center.view().grayVersion(ORDERS)).hasValue(version);
        assertThat(center.sets.get(ADMIN, key).status()).isEqualTo(ChangeSet.Status.SCHEDULED);
    }

    @Test
    void theScheduleOfADeletedUserIsHeldEvenIfTheNameIsUsedAgain() {
        Caller ann = EDITORS.getFirst();
        ChangeSetKey set = schedule(ann, ORDERS, Duration.ofMinutes(1));
        center.users.delete(ADMIN, new UserName(ann.name()));
        center.createUser(ann);

        pass(Duration.ofMinutes(2));

        assertThat(center.sets.get(ADMIN, set).failure()).contains("ann, who has been deleted");
    }

    @Test
    void noVersionIsUsedAgainAndTheHistoryStaysWhole() {
        publish("a: 1");
        byte[] backup = center.backup();
        long lost = publish("a: 2");
        center.restore(backup);
        long lostAgain = publish("a: 3");
        center.restore(backup);

        long version = publish("a: 4");

        assertThat(List.of(lost, lostAgain, version)).isSorted().doesNotHaveDuplicates();
        assertThat(center.view().history(ORDERS, Long.MAX_VALUE, 2).versions()).extracting(ReleaseEntry::version)
                .containsExactly(version, 1L);
    }

    @Test
    void anotherClusterUsesNoVersionAgainThatWasAheadOfTheClock(@TempDir Path directory) {
        center.restore(center.backup());
        center.restore(center.backup());
        publish("a: 1");
        byte[] backup = center.backup();
        long lost = publish("a: 2");

        try (ConfigCenter other = new ConfigCenter(directory, GitSource.Edits.REFUSE)) {
            other.restore(backup);

            assertThat(other.releases.publish(ADMIN, ORDERS, new Publication(DocumentFormat.YAML, "a: 3", null),
                    new Expectation.Version(lost - 1)).release().entry().version()).isGreaterThan(lost);
        }
    }

    @Test
    void aBlockingQueryOfConsulGetsAHigherIndex() {
        byte[] backup = center.backup();
        publish("a: 1");
        long seen = center.local.revision();

        center.restore(backup);

        assertThat(new Entries(center.store, STAGE, new Scans(Runnable::run)).find(ADMIN, "key").index())
                .isGreaterThan(seen);
    }

    @Test
    void anAutomaticGrayReleaseIsPaused() {
        long version = startGrayRelease();
        center.restore(center.backup());

        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        new GrayDriver(center.grays, new DeliveryReports(center.store, "one", center.local.clock, meters),
                GrayJudge.NONE,
                center.local.clock, new AuditLog(), meters).round();

        assertThat(center.grays.get(ADMIN, ORDERS, version).status()).isEqualTo(GrayRelease.Status.PAUSED);
    }

    private static String flags(String state, int value) {
        return "flags: {beta: {state: " + state + ", variants: {a: " + value + "}, defaultVariant: a}}";
    }

    private void switchFlag(boolean enabled) {
        center.flags.set(ADMIN, STAGE, "orders", "beta", new FlagStateRequest(enabled, null));
    }

    private long startGrayRelease() {
        return startGrayRelease(ORDERS, "a: 1", "a: 2");
    }

    private long startGrayRelease(ItemKey item, String current, String staged) {
        return center.grays
                .start(ADMIN, item, publish(item, current), new Publication(DocumentFormat.YAML, staged, null),
                        new GrayRelease.GrayPlan(
                                List.of(new GrayStep(Set.of(), List.of(), Map.of(), 10, Duration.ofHours(1))), true, 0,
                                0, 0))
                .version();
    }

    private long publish(String content) {
        return publish(ORDERS, content);
    }

    private long publish(ItemKey item, String content) {
        return center.releases
                .publish(ADMIN, item, new Publication(DocumentFormat.YAML, content, null),
                        center.view().findRelease(item)
                                .<Expectation>map(current -> new Expectation.Version(current.entry().version()))
                                .orElseGet(Expectation.Absent::new))
                .release().entry().version();
    }

    private ChangeSetKey schedule(Caller user, ItemKey item, Duration ahead) {
        ChangeSet set = center.sets.create(user, STAGE, new ChangeSet.About("At night", null),
                List.of(new ItemChange.Publish(item, new Publication(DocumentFormat.YAML, "a: 1", null),
                        new Expectation.Absent())));
        return center.publisher.schedule(user, set.key(), set.number(), center.local.clock.instant().plus(ahead)).key();
    }

    private void pass(Duration time) {
        center.local.clock.advance(time);
        center.schedule.round();
    }
}
