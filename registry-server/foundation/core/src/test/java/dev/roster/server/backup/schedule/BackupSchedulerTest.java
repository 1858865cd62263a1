package dev.roster.server.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.backup.Backups;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.Peers;
import dev.roster.server.security.AuditLog;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that share a store and a clock, and whose rounds the test makes. */
class BackupSchedulerTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final BackupPlan HOURLY = new BackupPlan(
            new BackupPlan.Schedule("1h", after -> after.truncatedTo(ChronoUnit.HOURS).plus(HOUR)),
            new Retention(100, Duration.ZERO));

    @TempDir
    private Path root;
    private TestArchive kept;
    private final Map<String, Member> running = new TreeMap<>();
    private final List<String> audited = new ArrayList<>();
    private @Nullable String leader = "a";
    private long term;
    private Duration clockError = Duration.ZERO;

    private final class Member implements Peers {
        final String id;
        final MeterRegistry meters = new SimpleMeterRegistry();
        final Map<String, UnaryOperator<byte[]>> answers = new HashMap<>();
        final BackupScheduler keeper;

        Member(String id, BackupPlan plan, Archive archive) {
            this.id = id;
            InstantSource clock = () -> kept.local.clock.instant().plus(clockError);
            ClusterView cluster = () -> new ClusterState(TestArchive.CLUSTER, id, leader, term, 0, List.of(), 1, true);
            BackupMetrics metrics = new BackupMetrics(meters);
            AuditLog audit = new AuditLog(deed -> audited.add(deed.action() + " " + deed.outcome()), _ -> {});
            keeper = new BackupScheduler(plan, archive,
                    new BackupRunner(new Backups(kept.local.store, cluster, clock), () -> 0,
                            kept.bench, audit, metrics, clock),
                    cluster, this, clock);
            keeper.open();
            metrics.watch(keeper);
            running.put(id, this);
        }

        double runs(String outcome) {
            return meters.get("roster.backup.runs").tag("outcome", outcome).counter().count();
        }

        @Override
        public String self() {
            return id;
        }

        @Override
        public Set<String> others() {
            return Stream.of("a", "b").filter(other -> !other.equals(id)).collect(Collectors.toSet());
        }

        @Override
        public void answer(String subject, UnaryOperator<byte[]> answer) {
            answers.put(subject, answer);
        }

        @Override
        public CompletableFuture<byte[]> ask(String member, String subject, byte[] question) {
            return running.containsKey(member)
                    ? CompletableFuture.completedFuture(running.get(member).answers.get(subject).apply(question))
                    : CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ZERO));
        }
    }

    @BeforeEach
    void open() throws IOException {
        kept = new TestArchive(root);
        Instant now = kept.local.clock.instant();
        kept.local.clock.advance(Duration.between(now, now.truncatedTo(ChronoUnit.HOURS).plus(HOUR)));
    }

    @AfterEach
    void close() {
        kept.close();
    }

    private Member start(String id) {
        return new Member(id, HOURLY, kept.archive);
    }

    private void pass(Duration time) {
        kept.write("time", time.toString());
        kept.local.clock.advance(time);
        running.values().forEach(member -> member.keeper.round());
    }

    private void elect(@Nullable String member) {
        leader = member;
        term++;
    }

    @Test
    void takesOneAtOnceAndThenOneForEachTimeWhoeverLeads() throws IOException {
        start("a");
        start("b");

        for (int minute = 0; minute < 170; minute += 10) {
            elect(minute % 20 == 0 ? "a" : "b");
            pass(Duration.ofMinutes(10));
        }

        assertThat(kept.archive.list()).extracting(backup -> backup.name().time().atZone(ZoneOffset.UTC).getMinute())
                .containsExactly(0, 0, 10);
        assertThat(audited).hasSize(3).containsOnly("cluster.backup done");
    }

    @Test
    void makesUpForMissedTimesByOneAndForNoneAfterARestart() throws IOException {
        start("a");
        pass(Duration.ZERO);
        start("a");
        pass(Duration.ofMinutes(30));
        assertThat(kept.archive.list()).hasSize(1);

        kept.local.clock.advance(Duration.ofHours(5));
        start("a");
        pass(Duration.ZERO);
        pass(Duration.ofMinutes(1));

        assertThat(kept.archive.list()).hasSize(2);
    }

    @Test
    void takesNoSecondOneIntoAFolderOfItsOwnWhenTheLeaderHasDied() throws IOException {
        try (TestArchive own = new TestArchive(root.resolve("b"))) {
            start("a");
            Member second = new Member("b", HOURLY, own.archive);
            pass(Duration.ZERO);
            running.remove("a");
            elect("b");

            pass(Duration.ofMinutes(1));

            assertThat(own.archive.list()).isEmpty();
            assertThat(second.keeper.status().report().stock().member()).isEqualTo("b");
            pass(HOUR);
            assertThat(own.archive.list()).hasSize(1);
        }
    }

    @Test
    void letsAFormerLeaderFinishItsBackup() throws IOException {
        start("a");
        Member second = start("b");
        kept.fault = (verb, name) -> {
            if (verb.equals("put") && "a".equals(leader)) {
                elect("b");
                second.keeper.round();
            }
        };

        pass(Duration.ZERO);
        pass(Duration.ofSeconds(1));

        assertThat(kept.archive.list()).hasSize(1);
        assertThat(second.runs("verified")).isZero();
        assertThat(second.keeper.status().report().lastRun().member()).isEqualTo("a");
    }

    @Test
    void tellsOfADeadStorageOnEveryMemberAndTriesAgainEverMoreSeldom() {
        Member first = start("a");
        Member second = start("b");
        kept.fault = (_, _) -> {
            throw new IOException("The storage takes no connection");
        };

        for (int seconds = 0; seconds < 100; seconds += 5) {
            pass(Duration.ofSeconds(5));
        }

        BackupScheduler.Status status = second.keeper.status();
        assertThat(first.runs("failed")).as("after 5, 15, 35 and 75 s").isEqualTo(4);
        assertThat(status).isEqualTo(first.keeper.status());
        assertThat(status.report().lastRun().problem()).isEqualTo("The storage takes no connection.");
        assertThat(status.report().stock().problem()).isEqualTo("The storage takes no connection.");
        assertThat(second.meters.get("roster.backup.overdue").gauge().value()).isEqualTo(100);
        assertThat(audited).containsOnly("cluster.backup failed");
        assertThat(kept.work).isEmptyDirectory();

        kept.fault = (_, _) -> {};
        running.remove("a");
        elect("b");
        assertThat(second.keeper.status().report().lastRun().failures()).isEqualTo(4);
        pass(Duration.ofMinutes(1));
        assertThat(second.keeper.status().report().lastRun().failures()).isZero();
        assertThat(second.keeper.status().overdue()).isZero();
        assertThat(second.meters.get("roster.backup.kept").tag("state", "verified").gauge().value()).isOne();
    }

    @Test
    void takesOneForAllRequestsThatHaveReachedAnyMember() throws IOException {
        BackupPlan onRequest = new BackupPlan(null, HOURLY.retention());
        Member first = new Member("a", onRequest, kept.archive);
        Member second = new Member("b", onRequest, kept.archive);
        pass(HOUR);
        assertThat(kept.archive.list()).isEmpty();

        assertThat(second.keeper.request().report().requested()).isTrue();
        first.keeper.request();
        elect("b");
        pass(Duration.ofSeconds(1));
        pass(HOUR);

        assertThat(kept.archive.list()).hasSize(1);
        assertThat(first.keeper.status().report().stock().newest()).isEqualTo(kept.archive.list());
        elect(null);
        assertThatThrownBy(second.keeper::request).isInstanceOf(StoreUnavailableException.class);
    }

    @Test
    void goesOnAfterAClockThatWasAhead() throws IOException {
        start("a");
        clockError = Duration.ofDays(365);
        pass(Duration.ZERO);
        clockError = Duration.ZERO;

        pass(Duration.ofMinutes(1));
        pass(Duration.ofMinutes(1));
        pass(HOUR);

        assertThat(kept.archive.list()).hasSize(3);
    }
}
