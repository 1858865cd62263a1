package dev.roster.server.config.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.GitSource.Settings;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.migration.Migrations;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sources and applied commits as releases up to 0.3.0 wrote them, and as they are written now. */
class GitMigrationsTest {
    private static final NamespaceName SIMPLE = new NamespaceName("simple");
    private static final NamespaceName FULL = new NamespaceName("full");

    private static final GitLocation SIMPLE_LOCATION = new GitLocation("git@host:c", "main", "f",
            List.of("{application}", "shared"));
    private static final GitLocation FULL_LOCATION = new GitLocation("git@host:c", "main", "", List.of("./a", "**"),
            new FileFilter(List.of("i"), List.of("e")));
    private static final GitSource FULL_SOURCE = new GitSource(
            new Settings(FULL_LOCATION, "", List.of(), Duration.ofMinutes(1), Edits.REFUSE, false, true), "", false,
            false, "", 3);
    private static final AppliedCommit FULL_COMMIT = new AppliedCommit(FULL_LOCATION, new Commit("9f", "", ""),
            Instant.EPOCH, List.of(), true, List.of("a.yml"));
    private static final String OPTIONS = "AQYKZ2l0QGhvc3Q6YwIDLi9hAioqAQFpAQFlAAE=";
    private static final String OUTCOME = "AQI5ZgAAAgMuL2ECKioBAWkBAWUBAQVhLnltbA==";

    private final LocalStore local = new LocalStore();

    @BeforeEach
    void storeFormat1() {
        put("source/simple",
                "AQpnaXRAaG9zdDpjBG1haW4BZgINe2FwcGxpY2F0aW9ufQZzaGFyZWQBdQB4AAZDT01NSVQDa2V5AQAGc2VhbGVkBg==");
        put("applied/simple",
                "AQpnaXRAaG9zdDpjBG1haW4BZgINe2FwcGxpY2F0aW9ufQZzaGFyZWQCOWYEdGVhbQN3aHmg9oqwDQABBWEueW1sBAYDb2Rk");
        // Left behind by an earlier commit.
        put("outcome/simple", OUTCOME);

        put("source/full", "AQpnaXRAaG9zdDpjBG1haW4AAQFhAAB4AAZSRUZVU0UAAAAABg==");
        put("options/full", OPTIONS);
        put("applied/full", "AQpnaXRAaG9zdDpjBG1haW4AAgYubmV3ZXIBYQI5ZgAAAAAA");
        put("outcome/full", OUTCOME);

        put("options/disconnected", OPTIONS);
    }

    @AfterEach
    void close() {
        local.close();
    }

    private void put(String key, String base64) {
        Outcome.await(local.store
                .commit(Txn.of(new PutKey(Key.of("config/git/" + key), Value.of(Base64.getDecoder().decode(base64))))));
    }

    private void assertWhole() {
        ReadView view = local.store.view();
        assertThat(GitSource.get(view, SIMPLE)).isEqualTo(new GitSource(
                new Settings(SIMPLE_LOCATION, "u", List.of(), Duration.ofMinutes(1), Edits.COMMIT), "key", true, false,
                "sealed", 3));
        assertThat(AppliedCommit.find(view, SIMPLE)).contains(new AppliedCommit(SIMPLE_LOCATION,
                new Commit("9f", "team", "why"), Instant.parse("2026-11-21T09:00:00Z"),
                List.of(new FileWarning("a.yml", 2, 3, "odd")), false, List.of()));
        assertThat(GitSource.get(view, FULL)).isEqualTo(FULL_SOURCE);
        assertThat(AppliedCommit.find(view, FULL)).contains(FULL_COMMIT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void readTheSameWhereverTheMigrationIsInterrupted(int writes) {
        Store dying = new ForwardingStore(local.store) {
            private int left = writes;

            @Override
            public CompletableFuture<TxnResult> commit(Txn txn) {
                return left-- > 0
                        ? super.commit(txn)
                        : CompletableFuture.failedFuture(new OutcomeUnknownException("died"));
            }
        };
        assertThatThrownBy(() -> Migrations.run(dying)).isInstanceOf(OutcomeUnknownException.class);
        assertWhole();

        Migrations.run(local.store);

        assertWhole();
        assertThat(local.store.view().read(KeyRange.ALL, 100).keys()).hasSize(4)
                .allMatch(stored -> stored.value().toBytes()[0] == 2);
        long revision = local.revision();
        assertThat(Migrations.run(local.store)).isZero();
        assertThat(local.revision()).isEqualTo(revision);
    }

    @Test
    void aRestoredCommitStillWaitsForConfirmation() {
        Outcome.await(local.store.commit(Txn.of(new PutKey(RestoreMark.KEY, Value.of("backup")))));

        assertThat(Migrations.run(local.store)).isEqualTo(4);

        assertThat(GitMark.isUnconfirmed(local.store.view(), FULL)).isTrue();
        Outcome.await(local.store.commit(new Txn(List.of(), FULL_COMMIT.store(FULL), List.of())));
        assertThat(GitMark.isUnconfirmed(local.store.view(), FULL)).isFalse();
    }

    @Test
    void aDamagedRecordKeepsItsSecondKeyAndHoldsNoOtherUp() {
        put("source/disconnected", "AQ==");

        assertThat(Migrations.run(local.store)).isEqualTo(4);

        assertWhole();
        assertThat(local.store.view().find(Key.of("config/git/options/disconnected"))).isPresent();
    }

    @Test
    void keepTheBytesOfFormat2() {
        assertThat(Base64.getEncoder().encodeToString(FULL_SOURCE.toValue().toBytes()))
                .isEqualTo("AgAAeAAGUkVGVVNFAAAAAAYKZ2l0QGhvc3Q6YwRtYWluAAIDLi9hAioqAQFpAQFlAAE=");
        assertThat(Base64.getEncoder().encodeToString(FULL_COMMIT.toValue().toBytes()))
                .isEqualTo("AgACOWYAAAAAAApnaXRAaG9zdDpjBG1haW4AAgMuL2ECKioBAWkBAWUBAQVhLnltbA==");
    }
}
