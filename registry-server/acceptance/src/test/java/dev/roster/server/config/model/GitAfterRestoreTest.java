package dev.roster.server.config.model;

import static dev.roster.server.config.model.ConfigCenter.ADMIN;
import static dev.roster.server.config.model.ConfigCenter.REPO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.flags.FlagStateRequest;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.ItemChange.Expectation;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.NamespaceRules;
import dev.roster.server.config.Publication;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.git.Fetch;
import dev.roster.server.config.git.FileWarning;
import dev.roster.server.config.git.GitCredentials;
import dev.roster.server.config.git.GitSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repository does not go back with a restore. The namespace has no default plan. */
class GitAfterRestoreTest {
    @AutoClose
    private final ConfigCenter center;
    private final byte[] backup;

    GitAfterRestoreTest(@TempDir Path directory) {
        center = new ConfigCenter(directory, GitSource.Edits.REFUSE);
        commit("orders", "a: 1");
        commit("roster.flags.orders", flags(1));
        backup = center.backup();
    }

    @Test
    void aLaterCommitWaitsForConfirmation() {
        commit("orders", "a: 666");

        center.restore(backup);
        fetch();

        assertThat(content("orders")).isEqualTo("a: 1");
        assertThat(center.sources.get(ADMIN, REPO).fetch().failure().cause()).isEqualTo(Fetch.Cause.UNCONFIRMED);
        center.fetcher.fetch(ADMIN, REPO, center.host.head());
        assertThat(content("orders")).isEqualTo("a: 666");
    }

    @Test
    void aBrokenFileDoesNotEndTheWait() {
        GitSource source = center.sources.get(ADMIN, REPO).source();
        GitSource.Settings strict = source.settings();
        center.sources.set(ADMIN, REPO, source.number(),
                new GitSource.Settings(strict.location(), "", List.of(), strict.pollInterval(), strict.edits(), false,
                        false),
                new GitCredentials.Update(null, null, null));
        byte[] lenient = center.backup();
        commit("orders", "a: 666");
        commit("orders", "a: 666\nb: [");
        center.restore(lenient);
        fetch();
        assertThat(center.sources.get(ADMIN, REPO).fetch().failure().faults()).extracting(FileWarning::file)
                .containsExactly("orders.yml");

        commit("orders", "a: 666\nb: []");

        assertThat(content("orders")).isEqualTo("a: 1");
        center.fetcher.fetch(ADMIN, REPO, center.host.head());
        assertThat(content("orders")).startsWith("a: 666");
    }

    @Test
    void theConfirmationNamesAddedItems() {
        commit("orders-production", "a: 666");

        center.restore(backup);
        fetch();

        assertThat(center.sources.get(ADMIN, REPO).fetch().failure().faults()).extracting(FileWarning::file)
                .containsExactly("orders-production");
    }

    @Test
    void anEditOnARejectedHeadDoesNotEndTheWait() {
        restoreBehindRejectedHead();

        assertThatThrownBy(() -> center.releases.publish(ADMIN, new ItemKey(REPO, new ItemName("stock")),
                new Publication(DocumentFormat.YAML, "size: 2", null), new Expectation.Absent()))
                .hasMessageContaining("A backup was restored");
        commit("application", "b: []");

        assertThat(content("orders")).isEqualTo("a: 1");
    }

    @Test
    void theKillSwitchOnARejectedHeadWorksAndDoesNotEndTheWait() {
        restoreBehindRejectedHead();

        center.flags.set(ADMIN, REPO, "orders", "beta", new FlagStateRequest(false, null));
        commit("application", "b: []");

        assertThat(content("orders")).isEqualTo("a: 1");
        assertThat(content("roster.flags.orders")).contains("DISABLED");
        center.fetcher.fetch(ADMIN, REPO, center.host.head());
        assertThat(content("orders")).isEqualTo("a: 666");
        assertThat(content("roster.flags.orders")).contains("DISABLED");
    }

    @Test
    void disablingADisabledFlagOverridesTheCommitsThatWait() {
        String set = "roster.flags.orders";
        commit(set, flags(1).replace("ENABLED", "DISABLED"));
        center.flags.set(ADMIN, REPO, "orders", "beta", new FlagStateRequest(false, null));
        byte[] beforeLaunch = center.backup();
        commit(set, flags(2));
        assertThat(content(set)).as("without a restore").contains("ENABLED");
        center.restore(beforeLaunch);
        fetch();

        center.flags.set(ADMIN, REPO, "orders", "beta", new FlagStateRequest(false, null));
        center.fetcher.fetch(ADMIN, REPO, center.host.head());

        assertThat(content(set)).contains("a: 2", "DISABLED");
    }

    @Test
    void aRevertNeedsNoConfirmation() {
        commit("orders", "a: 666");
        center.restore(backup);
        fetch();

        commit("orders", "a: 1");
        commit("orders", "a: 2");

        assertThat(content("orders")).isEqualTo("a: 2");
    }

    @Test
    void aFailedFetchBringsNoConfirmationBack() {
        center.restore(backup);
        fetch();
        commit("application", "b: c: d");

        commit("application", "b: c");

        assertThat(content("application")).isEqualTo("b: c");
    }

    @Test
    void aFetchIsDueAtOnce() {
        center.restore(backup);
        assertThat(center.sources.get(ADMIN, REPO).isPending()).isTrue();

        fetch();
        assertThat(center.sources.get(ADMIN, REPO).isPending()).isFalse();
    }

    @Test
    void aFlagThatACommitHadDisabledIsNotEnabledByAnUnrelatedEdit() {
        String set = "roster.flags.orders";
        commit(set, flags(1).replace("ENABLED", "DISABLED"));
        center.restore(backup);

        commit(set, flags(1));
        commit(set, flags(2));

        assertThat(content(set)).contains("a: 2", "DISABLED");
        assertThat(center.sources.get(ADMIN, REPO).overrides()).extracting(GitOverrides.Disabled::flag)
                .containsExactly("beta");
    }

    @Test
    void aFlagIsOverriddenOnlyUntilTheBranchAgrees() {
        String set = "roster.flags.orders";
        commit(set, flags(1).replace("ENABLED", "DISABLED"));
        center.restore(backup);
        fetch();

        assertThat(center.sources.get(ADMIN, REPO).overrides()).isEmpty();
        commit(set, flags(2));
        assertThat(content(set)).isEqualTo(flags(2));
    }

    /** The backup has the flags of orders, and not those of billing. */
    @ParameterizedTest
    @ValueSource(strings = {"orders", "billing"})
    void aFlagStaysDisabledIfTheRestoreConnectsTheRepositoryAgain(String application) {
        String set = "roster.flags." + application;
        commit(set, flags(2));
        center.flags.set(ADMIN, REPO, application, "beta", new FlagStateRequest(false, null));
        center.sources.remove(ADMIN, REPO);

        center.restore(backup);
        center.restore(backup);
        center.fetcher.fetch(ADMIN, REPO, center.host.head());
        commit(set, flags(3));

        assertThat(content(set)).contains("a: 3", "DISABLED");
        center.flags.set(ADMIN, REPO, application, "beta", new FlagStateRequest(true, null));
        assertThat(content(set)).contains("ENABLED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "billing"})
    void aNewFlagStaysDisabledThroughAStateWithNeitherItNorTheRepository(String application) {
        String set = "roster.flags." + application;
        commit(set, flags(2).replace("beta", "gamma"));
        center.flags.set(ADMIN, REPO, application, "gamma", new FlagStateRequest(false, null));
        center.restore(backup);
        center.sources.remove(ADMIN, REPO);

        center.restore(backup);
        center.fetcher.fetch(ADMIN, REPO, center.host.head());

        assertThat(content(set)).contains("gamma", "DISABLED");
    }

    @Test
    void aRepositoryDoesNotComeBackWhereReviewIsRequiredNow() {
        center.sources.remove(ADMIN, REPO);
        new NamespaceRules(center.store).set(ADMIN, REPO, 0, new NamespaceRules.ReviewRules(true, 1, false, 0));
        center.restore(backup);
        assertThat(center.sources.find(ADMIN, REPO)).isEmpty();
    }

    private void restoreBehindRejectedHead() {
        GitSource source = center.sources.get(ADMIN, REPO).source();
        GitSource.Settings before = source.settings();
        center.sources.set(ADMIN, REPO, source.number(),
                new GitSource.Settings(before.location(), "", List.of(), before.pollInterval(), GitSource.Edits.COMMIT),
                new GitCredentials.Update(null, null, null));
        byte[] editable = center.backup();
        commit("orders", "a: 666");
        commit("application", "b: [");
        center.restore(editable);
        fetch();
        assertThat(center.sources.get(ADMIN, REPO).fetch().failure().cause()).isEqualTo(Fetch.Cause.REFUSED);
    }

    private static String flags(int value) {
        return "flags: {beta: {state: ENABLED, variants: {a: " + value + "}, defaultVariant: a}}";
    }

    private void commit(String item, String content) {
        center.host.commit(Map.of(item + ".yml", content));
        fetch();
    }

    private void fetch() {
        center.fetcher.fetch(ADMIN, REPO, null);
    }

    private String content(String item) {
        return center.view().getRelease(new ItemKey(REPO, new ItemName(item))).content();
    }
}
