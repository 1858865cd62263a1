package dev.roster.server.store.raft.health;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.roster.server.ReadsOutput;
import dev.roster.server.store.raft.consensus.ReplicationState;
import dev.roster.server.store.raft.consensus.ReplicationState.Follower;
import dev.roster.server.store.raft.membership.StallRelay.Report;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;

/** What member a finds. It begins as an idle follower of b, at entry 40. Time is moved by hand, a second a look. */
@ReadsOutput
class StallWatchTest {

    private final Logger log = (Logger) LoggerFactory.getLogger(StallWatch.class);
    private final Map<String, Follower> followers = new HashMap<>();
    private @Nullable String leader = "b";
    private long term = 1;
    private long leaderCommit = 40;
    private long commit = 40;
    private long applied = 40;
    private long pieces;
    private Duration blockedFor = Duration.ZERO;

    /** What the leader responds; null if it does not. */
    private @Nullable Report response = new Report(40, Set.of(), Set.of());
    private long nanos = Long.MAX_VALUE - 1000;
    private final StallWatch watch = new StallWatch("a",
            () -> new ReplicationState(leader, term, leaderCommit, commit, applied, pieces, followers, Set.of()),
            () -> response == null ? new CompletableFuture<>() : CompletableFuture.completedFuture(response),
            () -> blockedFor,
            () -> nanos);

    private Set<String> stalledAfter(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos += Duration.ofSeconds(1).toNanos();
            watch.look();
        }
        return watch.stalled();
    }

    @BeforeEach
    void logInfo() {
        log.setLevel(Level.INFO);
    }

    @AfterEach
    void restoreLog() {
        log.setLevel(null);
    }

    @Test
    void isStalledAfterTenSecondsBehindAndUntilItMoves(CapturedOutput output) {
        assertThat(stalledAfter(600)).as("idle").isEmpty();

        leaderCommit = 45;
        assertThat(stalledAfter(10)).isEmpty();
        assertThat(stalledAfter(1)).containsExactly("a");
        assertThat(stalledAfter(60)).containsExactly("a");
        commit = 41;
        applied = 41;
        assertThat(stalledAfter(1)).isEmpty();

        assertThat(output.getAll()).containsOnlyOnce(
                "a is stalled and not ready: the leader b has committed entry 45, and it has stayed at 40 for 10 s")
                .containsOnlyOnce("a is no longer stalled, at entry 41");
    }

    @Test
    void learnsTheCommitIndexByAskingWhenNoAppendArrives() {
        response = new Report(45, Set.of(), Set.of());

        assertThat(stalledAfter(12)).containsExactly("a");
    }

    @Test
    void staysStalledWhileItForgetsTheLeaderNowAndThen() {
        leaderCommit = 45;
        for (int round = 0; round < 10; round++) {
            leader = null;
            stalledAfter(1);
            leader = "b";
            assertThat(stalledAfter(3)).hasSize(round < 2 ? 0 : 1);
        }
    }

    @Test
    void isStalledWhenTheLeaderThatItNamesIsSilent(CapturedOutput output) {
        stalledAfter(60);

        response = null;
        assertThat(stalledAfter(9)).isEmpty();
        assertThat(stalledAfter(1)).containsExactly("a");
        response = new Report(40, Set.of(), Set.of());
        assertThat(stalledAfter(2)).isEmpty();

        assertThat(output).contains("the leader b has not responded to it for 10 s");
    }

    @Test
    void isStalledWhenItsCallsFailAlthoughEntriesArrive() {
        stalledAfter(5);
        response = null;
        for (int i = 0; i < 9; i++) {
            applied = ++commit;
            assertThat(stalledAfter(1)).isEmpty();
        }
        applied = ++commit;
        assertThat(stalledAfter(1)).containsExactly("a");
    }

    @Test
    void aLeaderIsStalledWhileItsRaftThreadIsBlocked() {
        leader = "a";
        blockedFor = Duration.ofSeconds(9);
        assertThat(stalledAfter(1)).isEmpty();
        blockedFor = Duration.ofSeconds(10);
        assertThat(stalledAfter(1)).containsExactly("a");
        blockedFor = Duration.ZERO;
        assertThat(stalledAfter(1)).isEmpty();
    }

    @Test
    void givesANewLeaderTimeToRespond() {
        response = null;
        leader = null;
        assertThat(stalledAfter(60)).isEmpty();

        leader = "c";

        assertThat(stalledAfter(10)).isEmpty();
    }

    @Test
    void takesPiecesOfASnapshotAndApplyingALargeEntryForProgress() {
        leaderCommit = 1000;
        for (int i = 0; i < 10; i++) {
            pieces++;
            assertThat(stalledAfter(9)).isEmpty();
        }

        commit++;
        assertThat(stalledAfter(25)).isEmpty();

        applied++;
        assertThat(stalledAfter(11)).containsExactly("a");
    }

    @Test
    void doesNotCountItsOwnPauseAsTimeBehind() {
        stalledAfter(5);
        nanos += Duration.ofMinutes(1).toNanos();
        leaderCommit = 45;

        assertThat(stalledAfter(1)).isEmpty();
    }

    @Test
    void aLeaderIsNeverBehindAndJudgesTheOthersAnewInEachTerm() {
        leader = "a";
        leaderCommit = 45;
        response = null;
        followers.putAll(Map.of("idle", new Follower(40, 0), "stuck", new Follower(39, 0), "never-reached",
                new Follower(0, 0)));
        for (int i = 1; i <= 30; i++) {
            followers.putAll(Map.of("slow", new Follower(i, 0), "installing", new Follower(0, i)));
            assertThat(stalledAfter(1)).isEqualTo(i <= 10 ? Set.of() : Set.of("stuck", "never-reached"));
        }
        assertThat(watch.report()).isEqualTo(new Report(40, Set.of("stuck", "never-reached"), Set.of()));

        term++;

        assertThat(stalledAfter(10)).isEmpty();
    }

    @Test
    void takesTheOthersFromARecentReportOfThePresentLeader() {
        response = new Report(40, Set.of("a", "c"), Set.of());
        assertThat(stalledAfter(2)).containsExactly("c");

        response = null;
        assertThat(stalledAfter(10)).doesNotContain("c");

        response = new Report(40, Set.of("c"), Set.of());
        assertThat(stalledAfter(2)).containsExactly("c");
        response = null;
        term++;
        assertThat(stalledAfter(1)).isEmpty();
    }

    @Test
    void readsReportsOfEarlierAndLaterVersions() {
        for (Report report : Set.of(new Report(7, Set.of(), Set.of()), new Report(7, Set.of("b", "c"), Set.of("r")))) {
            assertThat(Report.decode(report.encode())).isEqualTo(report);
        }
        assertThat(Report.decode("7\nb\nr\nmore\n".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new Report(7, Set.of("b"), Set.of("r")));
        assertThat(Report.decode("7\nb\n".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(new Report(7, Set.of("b"), Set.of()));
    }
}
