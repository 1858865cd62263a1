package dev.roster.server.config.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.git.GitSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kill switch in a namespace that follows Git and has a default plan. */
class PlannedFlagsTest {
    private static final ItemKey SET = new ItemKey(ConfigCenter.REPO, new ItemName("roster.flags.orders"));

    private ConfigCenter center;
    private byte[] withoutPlan;

    @BeforeEach
    void start(@TempDir Path directory) {
        center = new ConfigCenter(directory, GitSource.Edits.REFUSE);
        center.host.commit(Map.of("orders.yml", "a: 1"));
        commit("1");
        withoutPlan = center.backup();
        new NamespaceRules(center.store).set(ConfigCenter.ADMIN, ConfigCenter.REPO, 0,
                new RolloutPolicy(false, 0, false, false,
                        Duration.ofMinutes(1), List.of(new RolloutPolicy.Step(10, Duration.ofMinutes(1))), null, null,
                        0));
    }

    @AfterEach
    void close() {
        center.close();
    }

    @Test
    void enablingFollowsThePlanAndDisablingItMeanwhileOutlastsTheNextCommit() {
        enable(false);
        enable(true);
        assertThat(items().getRelease(SET).content()).contains("DISABLED");
        assertThat(items().rollingOut(SET).orElseThrow().content()).contains("ENABLED");

        enable(false);
        commit("2");

        assertThat(items().rollingOut(SET).orElseThrow().content()).contains("DISABLED", "2");
    }

    @Test
    void enablingDoesNotHideAStoppedCommit() {
        commit("2");
        enable(false);

        assertThatThrownBy(() -> enable(true)).hasMessageContaining("Correct or revert");
    }

    @Test
    void aStoppedCommitIsNotReleasedAgainAfterARestoreUntilItIsConfirmed() {
        byte[] backup = center.backup();
        commit("2");
        enable(false);

        center.restore(backup);
        center.fetcher.fetch(ConfigCenter.ADMIN, ConfigCenter.REPO, null);
        commit("3");
        assertThat(items().rollingOut(SET)).isEmpty();
        assertThat(items().getRelease(SET).content()).contains("a: 1", "DISABLED");

        center.fetcher.fetch(ConfigCenter.ADMIN, ConfigCenter.REPO, center.host.head());
        assertThat(items().rollingOut(SET).orElseThrow().content()).contains("a: 3", "DISABLED");
        commit("4");
        assertThat(items().rollingOut(SET).orElseThrow().content()).contains("a: 4");
    }

    @Test
    void aRestoreEndsTheWholeGroupOfACommitThatWasPromotedAndThenDisabled() {
        ItemKey other = new ItemKey(ConfigCenter.REPO, new ItemName("orders"));
        center.host.commit(Map.of("orders.yml", "a: 2"));
        commit("2");
        assertThat(items().grayVersion(other)).isPresent();
        byte[] backup = center.backup();
        long version = items().grayVersion(SET).orElseThrow();
        var _ = center.grays.promote(ConfigCenter.ADMIN, SET, version,
                center.grays.get(ConfigCenter.ADMIN, SET, version).number(), null);
        enable(false);

        center.restore(backup);

        assertThat(items().getRelease(SET).content()).contains("a: 1", "DISABLED");
        assertThat(items().grayVersion(SET)).isEmpty();
        assertThat(items().grayVersion(other)).isEmpty();
        assertThat(center.grays.list(ConfigCenter.ADMIN, other).getFirst().timeline().getLast().detail())
                .contains("promotion was undone");
    }

    @Test
    void aStoppedCommitAlsoWaitsIfTheBackupIsOlderThanThePlan() {
        commit("2");
        enable(false);

        center.restore(withoutPlan);
        center.fetcher.fetch(ConfigCenter.ADMIN, ConfigCenter.REPO, null);

        assertThat(items().getRelease(SET).content()).contains("a: 1");
    }

    @Test
    void aRestoreThatHasMissedNoCommitNeedsNoConfirmation() {
        center.restore(center.backup());
        center.fetcher.fetch(ConfigCenter.ADMIN, ConfigCenter.REPO, null);

        commit("2");

        assertThat(items().rollingOut(SET).orElseThrow().content()).contains("a: 2");
    }

    private ConfigView items() {
        return new ConfigView(center.store.view());
    }

    private void enable(boolean enabled) {
        center.flags.set(ConfigCenter.ADMIN, ConfigCenter.REPO, "orders", "beta", new FlagStateRequest(enabled, null));
    }

    private void commit(String value) {
        center.host.commit(Map.of("roster.flags.orders.yml",
                "flags: {beta: {state: ENABLED, variants: {a: " + value + "}, defaultVariant: a}}"));
        center.fetcher.fetch(ConfigCenter.ADMIN, ConfigCenter.REPO, null);
    }
}
