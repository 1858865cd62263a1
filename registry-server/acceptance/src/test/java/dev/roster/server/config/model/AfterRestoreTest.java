package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.EDITORS;
import static dev.roster.server.config.model.ConfigCenter.STAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.server.backup.Restoration;
import dev.roster.server.config.ItemChange;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.Publication;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.changeset.ChangeSetKey;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.GitSource;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.GrayStep;
import dev.roster.server.config.secret.LocalKeyWrapping;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.config.undo.UndoOptions;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.Restores;
import dev.roster.server.history.Decision;
import dev.roster.server.history.DecisionHistory;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.consul.Entries;
import dev.roster.server.restore.RestoreRules;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import dev.roster.server.security.UserName;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

        var _ = center.grays.promote(ADMIN, FLAGS, version, center.grays.get(ADMIN, FLAGS, version).number(), null);
        switchFlag(false);

        center.restore(backup);

        assertThat(center.grays.get(ADMIN, FLAGS, version).status()).isEqualTo(GrayRelease.Status.ABORTED);
        assertThat(center.view().getRelease(FLAGS).content()).isEqualTo(flags("DISABLED", 1));
    }

    @Test
    void aFlagThatWasEnabledAfterOneRestoreIsNotDisabledByTheNext() {
        publish(FLAGS, flags("ENABLED", 1));
        byte[] backup = center.backup();
        switchFlag(false);
        center.restore(backup);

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
        assertThat(center.sets.get(ADMIN, key).status()).isEqualTo(ChangeSet.Status.OPEN);
        assertThat(center.sets.get(ADMIN, key).failure()).contains("A backup was restored");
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
    void anotherClusterUsesNoVersionAgainThatLaterRestoresHaveLedTo(@TempDir Path directory) {
        byte[] backup = center.backup();
        IntStream.range(0, 3).forEach(_ -> center.restore(backup));
        long lost = publish("a: 1");

        try (ConfigCenter other = new ConfigCenter(directory, GitSource.Edits.REFUSE)) {
            other.local.clock.advance(Duration.ofMinutes(1));
            other.restore(backup);

            assertThat(other.releases.publish(ADMIN, ORDERS, new Publication(DocumentFormat.YAML, "a: 2", null),
                    new Expectation.Absent()).release().entry().version()).isGreaterThan(lost);
        }
    }

    @Test
    void aReleaseThatWasStoppedSinceKeepsItsText() {
        long base = publish("a: 1");
        byte[] backup = center.backup();
        long version = startGrayRelease();
        var _ = center.grays.abort(ADMIN, ORDERS, version, 1, null);

        center.restore(backup);

        assertThat(center.view().history(ORDERS, Long.MAX_VALUE, 9).versions()).extracting(ReleaseEntry::version)
                .containsExactly(version, base);
        assertThat(center.view().getRelease(ORDERS, version).content()).isEqualTo("a: 2");
        assertThat(center.view().getRelease(ORDERS).entry().version()).isEqualTo(base);
    }

    @Test
    void aChangeSetSaysThatItsVersionsWereTakenBack() {
        byte[] before = center.backup();
        ChangeSetKey key = schedule(ADMIN, ORDERS, Duration.ofMinutes(1));
        pass(Duration.ofMinutes(2));
        byte[] after = center.backup();

        Stream.of(after, before, before, after).forEach(center::restore);

        assertThat(new DecisionHistory(STAGE, DecisionHistory.Type.CHANGE_SET, Long.toString(key.id()))
                .read(center.store.view())).filteredOn(one -> one.kind() == Decision.Kind.COMMENTED)
                .satisfiesExactly(one -> assertThat(one.comment()).contains("taken back"),
                        one -> assertThat(one.comment()).contains("again"));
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

        assertThat(center.grays.get(ADMIN, ORDERS, version).status()).isEqualTo(GrayRelease.Status.PAUSED);
    }

    @Test
    void aFlagThatRelease030HasDisabledStaysDisabled() {
        publish(FLAGS, flags("ENABLED", 1));
        byte[] backup = withoutLineage();
        switchFlag(false);
        publish(FLAGS, "flags: {}");
        Outcome.await(center.store.commit(Txn.of(new DeleteKeys(KeyRange.prefix("config/flag-stops/")))));

        assertThat(center.restores.restore(backup).own()).isTrue();
        assertThat(center.view().getRelease(FLAGS).content()).isEqualTo(flags("DISABLED", 1));
    }

    private byte[] withoutLineage() {
        return new Restores(center.store, center.local.clock, Path.of(""), _ -> {}, null).backup();
    }

    @Test
    void aClustersOwnBackupsAreThoseOfItsAncestors(@TempDir Path directory) {
        byte[] old = withoutLineage();
        byte[] first = center.backup();
        try (ConfigCenter heir = new ConfigCenter(directory, GitSource.Edits.REFUSE)) {
            assertThat(heir.restores.restore(first).own()).isFalse();
            assertThat(heir.restores.restore(center.backup()).own()).isTrue();
            assertThat(heir.restores.restore(old).own()).isTrue();
            assertThat(heir.restores.restore(heir.backup()).own()).isTrue();
            assertThat(center.restores.restore(heir.backup()).own()).as("a descendant's has later decisions").isFalse();
        }
    }

    @Test
    void anotherClusterUsesNoRevisionOrChangeSetIdAgain(@TempDir Path directory) {
        byte[] backup = center.backup();
        ChangeSetKey lost = schedule(ADMIN, ORDERS, Duration.ofHours(1));
        try (ConfigCenter other = new ConfigCenter(directory, GitSource.Edits.REFUSE)) {
            other.local.clock.advance(Duration.ofHours(1));
            other.restore(backup);
            assertThat(other.local.revision()).isGreaterThan(center.local.revision() + 3600 * 100_000L);
            assertThat(other.sets.create(ADMIN, STAGE, new ChangeSet.About("Next", null)).key().id())
                    .isGreaterThan(lost.id());
            assertThat(other.sets.list(ADMIN, STAGE, 10, null).sets()).hasSize(1);
        }
    }

    @Test
    void whatIsRevokedOrStoppedWhileARestoreRunsStaysSo() {
        publish(FLAGS, flags("ENABLED", 1));
        Credentials ann = new Credentials.Password("ann", "correct horse battery");
        byte[] backup = center.backup();
        Deque<Runnable> meanwhile = new ArrayDeque<>(
                List.of(() -> switchFlag(false), () -> center.users.delete(ADMIN, new UserName("ann"))));

        center.restores.restore(backup, Restores.DEFAULTS, () -> {
            meanwhile.pop().run();
            return Path.of("saved");
        });

        assertThat(center.view().getRelease(FLAGS).content()).contains("DISABLED");
        assertThat(center.admits(ann)).isFalse();
        center.restores.restore(backup, new Restoration.Options(true, false), () -> Path.of("saved"));
        assertThat(center.admits(ann)).as("with access=backup").isTrue();
        assertThat(center.view().getRelease(FLAGS).content()).contains("DISABLED");
    }

    @Test
    void aDraftKeepsTheSecretsOfANewerDataKey() {
        byte[] backup = center.backup();
        for (int rotations = 0; rotations < 3; rotations++) {
            rotateDataKey();
        }
        ChangeSet set = center.sets.create(ADMIN, STAGE, new ChangeSet.About("Login", null),
                List.of(new ItemChange.Publish(ORDERS,
                        new Publication(DocumentFormat.PROPERTIES, "a={secret}hunter2", null),
                        new Expectation.Absent())));
        center.restore(backup);
        rotateDataKey();
        center.publisher.publish(ADMIN, set.key(), set.number(), Set.of());

        assertThat(center.plain(center.view().getRelease(ORDERS))).isEqualTo("a=hunter2");
        assertThat(center.store.view().count(KeyRange.prefix("config/secret-key/stage/"))).isEqualTo(2);
    }

    @Test
    void aBackupWhoseMasterKeyIsMissingNeedsAConfirmation(@TempDir Path directory) {
        try (LocalStore other = new LocalStore()) {
            SecureRandom random = new SecureRandom();
            MasterKey key = new MasterKey("k".repeat(32).getBytes(StandardCharsets.UTF_8));
            SecretVault vault = new SecretVault(other.store, new LocalKeyWrapping(() -> List.of(key), () -> {}, random),
                    random, other.clock, new SimpleMeterRegistry());
            Restores restores = new Restores(other.store, other.clock, directory, new RestoreRules(other.store, vault));

            assertThatThrownBy(() -> restores.restore(center.backup()))
                    .hasMessageContaining("need the master key " + new MasterKey(new byte[32]).id());
            assertThat(other.revision()).isZero();
            assertThat(restores.restore(center.backup(), new Restoration.Options(false, true), () -> directory).own())
                    .isFalse();
        }
    }

    @Test
    void aBlockedUserCannotBecomeAnAdminWhomNoBlockHolds() {
        center.blocks.block(ADMIN, "ann", null);

        assertThatThrownBy(() -> center.users.put(ADMIN, new UserName("ann"), Role.ADMIN, null))
                .hasMessageContaining("lift the block first");
    }

    private void rotateDataKey() {
        center.rotation.rotate(ADMIN, STAGE);
        IntStream.range(0, 8).forEach(_ -> center.rotation.round());
    }

    @Test
    void aTimeBetweenABackupAndItsRestoreIsNotKnown() {
        publish("a: 1");
        Instant before = center.local.clock.instant();
        byte[] backup = center.backup();
        pass(Duration.ofMinutes(1));
        publish("a: 2");
        Instant inside = center.local.clock.instant();
        pass(Duration.ofMinutes(1));
        center.restore(backup);

        assertThat(center.releases.getRelease(ADMIN, ORDERS, before).content()).isEqualTo("a: 1");
        assertThatThrownBy(() -> center.releases.getRelease(ADMIN, ORDERS, inside))
                .hasMessageContaining("restore of a backup");
        assertThatThrownBy(() -> center.undos.restore(ADMIN, STAGE, null, inside,
                new UndoOptions(true, null, null, false, false, null, null)))
                .hasMessageContaining("restore of a backup");
    }

    @Test
    void theKillSwitchWorksAtTheSizeLimit() {
        String set = flags("ENABLED", 1) + "\n#";
        publish(FLAGS, set + "x".repeat(Publication.MAX_CONTENT_BYTES - set.length()));
        switchFlag(false);
        assertThat(center.view().getRelease(FLAGS).content()).startsWith(flags("DISABLED", 1));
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
