package dev.roster.server.config.git;

import static dev.roster.server.problem.ProblemAssertions.isProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.git.Fetch.Cause;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.GitSource.Edits;
import dev.roster.server.config.git.jgit.Clones;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.git.GitHost;
import dev.roster.server.platform.Turns;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyRange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GitFetcherTest extends GitFixture {
    /** A fetch asks what the host can do, then where the branch is, then for the pack. */
    private static final int PACK = 3;

    @Test
    void publishesAllChangesOfACommitAtOneRevision() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1", "stock.yml", "a: 1", "same.yml", "a: 1"));

        push(Map.of("orders.yml", "a: 2", "stock.yml", GitHost.DELETED, "mail/application-dev.properties", "a=3"));

        assertThat(items()).isEqualTo(Map.of("orders", "a: 2", "same", "a: 1", "mail-dev", "a=3"));
        assertThat(List.of(last("orders"), last("stock"), last("mail-dev")))
                .extracting(ReleaseEntry::revision, ReleaseEntry::comment, ReleaseEntry::publishedBy)
                .containsOnly(
                        tuple(local.revision(), "Tune the shop (commit " + host.head() + ")", "orders-team (git)"));
        assertThat(last("same").version()).isOne();
        GitTree tree = GitTree.find(local.store.view(), HERE).orElseThrow();
        assertThat(tree.paths()).containsExactly("mail/application-dev.properties", "orders.yml", "same.yml");
        assertThat(tree.item("stock.yml")).isEmpty();
        assertThat(tree.item("mail/application-dev.properties")).contains(item("mail-dev"));
    }

    @Test
    void namesEveryBrokenFileAndChangesNothingUntilTheyAreMended() {
        String good = follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));

        Failure failure = push(
                Map.of("orders.yml", "a: 2", "stock.yml", "a: 1\nb: c: d\n", "mail.yml", GitHost.LINK + "missing.yml"));

        assertThat(failure.faults()).extracting(FileWarning::file, FileWarning::line).containsExactly(
                tuple("mail.yml", 0),
                tuple("stock.yml", 2));
        assertThat(items()).isEqualTo(Map.of("orders", "a: 1"));
        assertThat(standing().applied().commit().id()).isEqualTo(good);
        assertThat(member.sources.get(Callers.reading(Kind.ITEMS, "orders"), HERE).toString()).doesNotContain("stock",
                "Tune");
        assertThat(push(Map.of("stock.yml", "b: c", "mail.yml", GitHost.DELETED))).isNull();
        assertThat(items()).isEqualTo(Map.of("orders", "a: 2", "stock", "b: c"));
    }

    @Test
    void keepsEveryTextAndLeavesOutTheRest() {
        follow(Edits.REFUSE,
                Map.of("orders.yml", "a: '{cipher}0af3'", "orders.properties", GitHost.LATIN_1 + "a=é", "nginx.conf",
                        "x",
                        "chart/templates/pod.yaml", "{{ if }}: a: b", "logo.png", "\0", ".github/ci.yml", "a: b: c"));

        assertThat(items()).containsOnlyKeys("orders", "orders.yml", "nginx.conf", "chart.templates.pod.yaml")
                .hasEntrySatisfying("orders",
                        text -> assertThat(text).startsWith("a: '{cipher}0af3'").endsWith("\"a\": \"é\""));
        assertThat(standing().applied().notes()).extracting(FileWarning::file).containsExactly("logo.png",
                "orders.properties");

        push(Map.of("orders.properties", GitHost.DELETED));
        assertThat(items()).doesNotContainKey("orders.yml").containsEntry("orders", "a: '{cipher}0af3'");
    }

    @Test
    void refusesToSpoilAResourceThatWasGood() {
        follow(Edits.REFUSE, Map.of("flags.json", "{}", "nginx.conf", "x"));

        assertThat(push(Map.of("flags.json", "{", "nginx.conf", "\0")).faults()).extracting(FileWarning::file)
                .containsExactly("flags.json", "nginx.conf");
    }

    @Test
    void neverEmptiesANamespace() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));

        assertThat(push(Map.of("orders.yml", GitHost.DELETED)).reason())
                .isEqualTo("There is no text file in the branch");
        set(settings(host.httpUrl(), "confg", Edits.REFUSE), KEPT);
        assertThat(member.fetch().reason()).isEqualTo("There is no text file in the folder confg");
        assertThat(items()).containsOnlyKeys("orders");
    }

    @Test
    void replacesWhatWasThereOnlyByTheCommitThatAnAdminHasConfirmed() {
        edit("orders", 0, "a: 0");
        edit("own", 0, "a: 0");
        set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);

        Failure waiting = push(Map.of("orders.yml", "a: 1"));
        assertThat(waiting.cause()).isEqualTo(Cause.UNCONFIRMED);
        assertThat(waiting.faults()).extracting(FileWarning::file).containsExactly("orders", "own");

        String later = host.commit(Map.of("orders.yml", "a: 2"));
        member.fetcher.fetch(ADMIN, HERE, waiting.commit().id());
        assertThatThrownBy(() -> member.fetcher.fetch(Callers.of(Role.EDITOR), HERE, later))
                .isInstanceOf(ForbiddenException.class);
        assertThat(items()).containsOnlyKeys("orders", "own");

        member.fetcher.fetch(ADMIN, HERE, later);
        assertThat(items()).isEqualTo(Map.of("orders", "a: 2"));
    }

    @Test
    void aFileWithAMisspelledMarkerOrAnUnfinishedMergeIsBroken() {
        follow(Edits.REFUSE, Map.of("db.properties", "a=1"));

        for (String text : List.of("a=2\nlogin={Secret}hunter2", "a=2\n<<<<<<< HEAD\nb=1\n=======\nc=2\n>>>>>>> x")) {
            Failure failure = push(Map.of("db.properties", text));

            assertThat(failure).isNotNull().asString().doesNotContain("hunter2");
            assertThat(failure.faults()).extracting(FileWarning::file, FileWarning::line)
                    .containsExactly(tuple("db.properties", 2));
            assertThat(items()).isEqualTo(Map.of("db", "a=1"));
        }

        push(Map.of("db.properties", "login={not-secret}{Secret}text"));
        assertThat(items()).isEqualTo(Map.of("db", "login={Secret}text"));
    }

    @Test
    void advisesAReferenceForANewPlainPassword() {
        follow(Edits.REFUSE, Map.of("db.properties", "a=1\npassword=hunter2\nmail.secret=hunter2\napi-key=hunter2"));

        assertThat(standing().applied().notes()).singleElement().asString()
                .contains("line=2", "{roster}", "2 more", "mail.secret", "api-key")
                .doesNotContain("hunter2");
    }

    @Test
    void encryptsSecretsOnceAndAdvancesOverCommitsThatChangeNoItem() {
        follow(Edits.REFUSE, Map.of("db.yml", "password: '{secret}hunter2'"));

        push(Map.of(".gitignore", "target"));

        assertThat(items().get("db")).doesNotContain("hunter2");
        assertThat(last("db").version()).isOne();
        assertThat(standing().applied().commit().id()).isEqualTo(host.head());
        assertThat(push(Map.of("db.yml", "a: 1\n# {secret}x")).faults())
                .extracting(FileWarning::file, FileWarning::line)
                .containsExactly(tuple("db.yml", 2));
    }

    @Test
    void aSlowFetchPublishesNoCommitThatWasForcedAwayMeanwhile() {
        String first = follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));
        duringAnswer(PACK, () -> {
            host.force("main", first);
            new Member(RULES).fetch();
        });

        assertThat(push(Map.of("orders.yml", "a: 2"))).isNull();

        assertThat(last("orders").version()).isOne();
    }

    @Test
    void aSlowFetchPublishesNothingAfterTheFollowingHasEnded() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));
        duringAnswer(PACK, () -> member.sources.remove(ADMIN, HERE));

        assertThatThrownBy(() -> push(Map.of("orders.yml", "a: 2")))
                .satisfies(isProblem(ProblemKind.GIT_SOURCE_NOT_FOUND));

        assertThat(local.store.view().count(KeyRange.prefix("config/git/"))).isZero();
        assertThat(edit("orders", 1, "a: 3").entry().version()).isEqualTo(2);
    }

    @Test
    void theLeaderPollsWhenItIsDueAndLosesNoWebhookThatComesDuringAFetch() {
        GitPoller poller = new GitPoller(local.store, member.access, member.fetcher, Runnable::run,
                local.clock, metrics);
        set(settings(host.httpUrl(), "", Edits.REFUSE), new GitCredentials.Update(null, null, "sixteen characters"));
        host.commit(Map.of("orders.yml", "a: 1"));
        duringAnswer(PACK, () -> {
            host.commit(Map.of("orders.yml", "a: 2"));
            new GitWebhooks(local.store, vault, metrics).requestFetch(HERE);
        });
        poller.observe();
        assertThat(items()).isEmpty();

        poller.round();
        poller.round();
        assertThat(items()).containsEntry("orders", "a: 2");

        host.commit(Map.of("orders.yml", "a: b: c"));
        poller.round();
        assertThat(standing().fetch().failure()).isNull();
        local.pass(Duration.ofMinutes(1));
        poller.round();
        poller.round();
        assertThat(meters.get("roster.git.failing").gauge().value()).isOne();
        assertThat(meters.get("roster.git.fetches").tag("outcome", "refused").counter().count()).isOne();

        member.sources.remove(ADMIN, HERE);
        poller.round();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void hangingRepositoriesDelayNoOther() throws InterruptedException {
        Semaphore hanging = new Semaphore(0);
        Semaphore responses = new Semaphore(0);
        BlockingQueue<Runnable> begun = new LinkedBlockingQueue<>();
        GitPoller poller = new GitPoller(local.store, member.access, member.fetcher, begun::add, local.clock, metrics);
        try (ExecutorService threads = Executors.newCachedThreadPool(); GitHost silent = new GitHost()) {
            silent.beforeAnswer(() -> {
                hanging.release();
                responses.acquireUninterruptibly();
            });
            try {
                for (int i = 0; i < 12; i++) {
                    member.sources.set(ADMIN, new NamespaceName("team" + i), 0,
                            settings(silent.httpUrl(), "", Edits.REFUSE), KEPT);
                }
                for (int round = 0; round < 4; round++) {
                    poller.round();
                    assertThat(begun).hasSize(3);
                    while (!begun.isEmpty()) {
                        threads.execute(begun.take());
                        assertThat(hanging.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
                    }
                    local.pass(Turns.PATIENCE);
                }
                set(settings(host.httpUrl(), "", Edits.REFUSE), KEPT);
                host.commit(Map.of("orders.yml", "a: 1"));

                poller.round();
                begun.remove().run();

                assertThat(items()).containsEntry("orders", "a: 1");
            } finally {
                responses.release(1000);
            }
        }
    }

    @Test
    void refusesThoseWhoseTurnDoesNotCome() {
        GitAccess access = new GitAccess(new Clones(() -> directory, RULES, Thread::new), vault, Duration.ZERO);

        assertThatThrownBy(() -> access.inTurn(HERE, () -> access.inTurn(HERE, () -> "twice")))
                .isInstanceOf(GitUnavailableException.class);
        assertThat(access.inTurn(HERE, () -> "free again")).isEqualTo("free again");
    }

    @Test
    void namesTheKindOfASyntaxErrorAndNoValueIfAFileHasSecrets() {
        follow(Edits.REFUSE, Map.of("orders.yml", "a: 1"));

        Failure failure = push(Map.of("orders.yml", "a: \"{secret}x\"\nb: *hunter2\n"));

        assertThat(failure.toString()).contains("invalid anchor or alias").doesNotContain("hunter2");
    }
}
