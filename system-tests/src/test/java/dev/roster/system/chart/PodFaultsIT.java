package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Three members on the {@link TestBed} go through what is routine on Kubernetes, while clients write. */
@Tag("long")
@Isolated
@Timeout(900)
class PodFaultsIT {

    /** From when a pod listens until it reports ready. */
    static final Duration READY_LIMIT = Duration.ofSeconds(15);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private TestBed bed;
    private KeyWriters writers;
    private int follower;

    @BeforeEach
    void install() throws Exception {
        bed = new TestBed(directory, "", 0);
        bed.install(3);
        writers = new KeyWriters(bed);
        await("first writes").atMost(TestBed.PATIENCE).until(() -> writers.acknowledged() >= 10);
        follower = (bed.leader() + 1) % 3;
    }

    @AfterEach
    void close() {
        try (var _ = bed; var _ = writers) {
            System.out.println(writers);
        }
    }

    @Test
    void aPodHasNoNameForAMinute() {
        bed.drain(follower);

        await().during(Duration.ofMinutes(1)).atMost(TestBed.PATIENCE).pollInterval(Duration.ofSeconds(2))
                .failFast(() -> assertThat(bed.selfConnections()).as("connections to itself").isEmpty())
                .until(() -> true);
        assertReadyInTime(bed.start(follower));

        assertThat(bed.selfConnections()).isEmpty();
        assertWritesWentOn();
    }

    @Test
    void aNodeDiesWithoutClosingItsConnections() {
        bed.vanish(follower);
        assertReadyInTime(bed.start(follower));
        bed.awaitAllReady();

        // The next leader needs the successor, and may still have idle connections to the dead node.
        int leader = bed.leader();
        bed.drain(leader);
        assertReadyInTime(bed.start(leader));

        assertWritesWentOn();
    }

    @Test
    void theLeadersNodeDies() {
        int leader = bed.leader();
        bed.vanish(leader);
        assertReadyInTime(bed.start(leader));

        assertWritesWentOn();
    }

    @Test
    void aMemberStartsBeforeItsOwnNameResolves() throws InterruptedException {
        String name = TestBed.dnsName(follower);
        bed.drain(follower);
        bed.dns().withhold(name);

        Pod pod = bed.start(follower);
        await("it looks up its name, or does without").atMost(TestBed.PATIENCE)
                .until(() -> bed.dns().hasDenied(name, pod.address()) || pod.listeningAt().isPresent());
        // Long enough for the start to get past the lookup, or to fail.
        Thread.sleep(Duration.ofSeconds(15));
        bed.dns().release(name);

        // Well before the startup probe would end a process that hangs.
        await("it joins, in this container or after a restart").atMost(Duration.ofSeconds(90)).until(pod::isReady);
        assertThat(pod.exitCodes()).doesNotContain(0);
        assertWritesWentOn();
    }

    private static void assertReadyInTime(Pod pod) {
        await(pod.name() + " listens").atMost(TestBed.PATIENCE).until(() -> pod.listeningAt().isPresent());
        await(pod.name() + " is ready").atMost(READY_LIMIT.multipliedBy(3)).until(() -> pod.readyAt().isPresent());
        assertThat(Duration.between(pod.listeningAt().orElseThrow(), pod.readyAt().orElseThrow()))
                .as("from listening to ready").isLessThanOrEqualTo(READY_LIMIT);
    }

    private void assertWritesWentOn() {
        bed.awaitAllReady();
        assertThat(writers.lost()).as("acknowledged writes that are lost").isEmpty();
        assertThat(writers.longestGap()).as("longest gap in writes").isLessThanOrEqualTo(KeyWriters.GAP_LIMIT);
    }
}
