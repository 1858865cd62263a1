package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Applications and writers use a cluster on the {@link TestBed} under random faults, one at a time. Each round has
 * every fault in a random order, and grows the cluster to five members and shrinks it again. The first round is always
 * completed, and the last one is cut short after {@code roster.soak.seconds}. {@code roster.soak.seed} repeats the
 * faults, and {@code roster.soak.faults} selects some of them.
 */
@Tag("long")
@Isolated
class PodSoakIT {

    private static final Duration DURATION = Duration.ofSeconds(Long.getLong("roster.soak.seconds", 0));
    private static final long SEED = Long.getLong("roster.soak.seed", new Random().nextLong());
    private static final String FAULTS = System.getProperty("roster.soak.faults",
            "DRAIN,DRAIN,VANISH,VANISH,VANISH,PENDING,RESTART_ALL,SCALE,SCALE");

    /** Whether the applications know only the Service, and not the names of the first three members as well. */
    private static final boolean SERVICE_ONLY = Boolean.getBoolean("roster.soak.service-only");

    private enum Fault {
        /** A pod is deleted gracefully, and replaced at once. */
        DRAIN,
        /** A node dies without closing its connections, and its pod is replaced within 20 s. */
        VANISH,
        /** A pod is deleted gracefully, and its successor has no address for 30 to 70 s. */
        PENDING,
        /** All pods are deleted at once, and replaced. */
        RESTART_ALL,
        /** From three members to five, or back. */
        SCALE
    }

    /** How long a pod took to report ready, from when it and a majority listened. */
    private record Start(String pod, Duration took) {
        @Override
        public String toString() {
            return pod + " " + took.toMillis() + " ms";
        }
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private final Random random = new Random(SEED);
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);
    private final List<Start> starts = new ArrayList<>();
    private final List<String> selfConnections = new ArrayList<>();
    private TestBed bed;
    private KeyWriters writers;
    private LiveInstances instances;

    @AfterEach
    void close() {
        try (var _ = bed; var _ = writers; var _ = instances) {
            System.out.printf("Seed %d, %s%n%s%n%s%nFrom listening to ready: worst %d ms of %d: %s%n", SEED, counts,
                    writers, instances, starts.stream().mapToLong(start -> start.took().toMillis()).max().orElse(0),
                    starts.size(), starts);
        }
    }

    @Test
    void nothingIsLostAndWritesGoOn() throws Exception {
        bed = new TestBed(directory, "", SEED);
        bed.log("Seed " + SEED);
        bed.install(3);
        instances = new LiveInstances(bed);
        instances.start(Stream
                .concat(Stream.of(TestBed.SERVICE_NAME),
                        IntStream.range(0, SERVICE_ONLY ? 0 : 3).mapToObj(TestBed::dnsName))
                .map(host -> "http://" + host + ":" + Pod.HTTP_PORT).collect(Collectors.joining(",")));
        instances.assertInService();
        writers = new KeyWriters(bed);
        bed.reuseAddresses(0.5);

        List<Fault> round = new ArrayList<>(Stream.of(FAULTS.split(",")).map(Fault::valueOf).toList());
        Instant end = Instant.now().plus(DURATION);
        for (int step = 0; step < round.size() || Instant.now().isBefore(end); step++) {
            if (step % round.size() == 0) {
                Collections.shuffle(round, random);
            }
            // The time between two faults follows from the seed.
            Thread.sleep(Duration.ofSeconds(random.nextInt(2, 10)));
            inject(round.get(step % round.size()));
        }

        Set<String> lost = writers.lost();
        bed.log(lost.size() + " acknowledged writes lost");
        assertSoftly(softly -> {
            softly.assertThat(lost).as("acknowledged writes that are lost").isEmpty();
            softly.assertThat(instances.losses()).as("live instances that were lost").isEmpty();
            softly.assertThat(writers.longestGap()).as("longest gap in writes while a majority ran")
                    .isLessThanOrEqualTo(KeyWriters.GAP_LIMIT);
            softly.assertThat(starts).as("pods that were ready too late")
                    .noneMatch(start -> start.took().compareTo(PodFaultsIT.READY_LIMIT) > 0);
            softly.assertThat(selfConnections).as("connections of members to themselves").isEmpty();
        });
        instances.assertInService();
    }

    private void inject(Fault fault) throws IOException, InterruptedException {
        int size = bed.members().size();
        int known = bed.history().size();
        int leader = bed.leader();
        int other = random.nextInt(1, size);
        int victim = random.nextBoolean() ? leader : (leader + other) % size;
        bed.log("--- %s; %s leads %d members".formatted(fault, TestBed.podName(leader), size));
        counts.merge(fault, 1, Integer::sum);
        Instant majorityListens = Instant.MIN;
        switch (fault) {
            case DRAIN -> {
                bed.drain(victim);
                bed.start(victim);
            }
            case VANISH -> {
                bed.vanish(victim);
                startAfter(random.nextInt(20), victim);
            }
            case PENDING -> {
                bed.drain(victim);
                startAfter(random.nextInt(30, 70), victim);
            }
            case RESTART_ALL -> majorityListens = restartAll(size);
            case SCALE -> bed.scale(size == 3 ? 5 : 3);
        }
        bed.awaitAllReady();
        for (Pod pod : bed.history().subList(known, bed.history().size())) {
            Instant from = Collections.max(List.of(pod.listeningAt().orElseThrow(), majorityListens));
            Instant ready = Collections.max(List.of(pod.readyAt().orElseThrow(), from));
            starts.add(new Start(pod.name(), Duration.between(from, ready)));
        }
        selfConnections.addAll(bed.selfConnections());
        assertAllAreVoters();
    }

    private void startAfter(int seconds, int ordinal) throws InterruptedException {
        // How long the pod is missing is part of the fault.
        Thread.sleep(Duration.ofSeconds(seconds));
        bed.start(ordinal);
    }

    /**
     * Writes are expected again when the Service leads to a majority. The time until then is judged as that from
     * listening to ready.
     *
     * @return since when a majority listens
     */
    private Instant restartAll(int size) {
        writers.expectWrites(false);
        bed.drain(IntStream.range(0, size).toArray());
        IntStream.range(0, size).forEach(bed::start);
        await("a majority is ready").atMost(TestBed.PATIENCE)
                .until(() -> bed.members().stream().filter(Pod::isReady).count() > size / 2);
        writers.expectWrites(true);
        bed.awaitAllReady();
        return bed.members().stream().map(pod -> pod.listeningAt().orElseThrow()).sorted().toList().get(size / 2);
    }

    private void assertAllAreVoters() {
        assertThat(bed.require(bed.members().getFirst(), "GET /api/v1/cluster", "").get("members").valueStream()
                .map(member -> member.get("id").asString() + " " + member.get("voter")))
                .containsExactlyInAnyOrderElementsOf(bed.members().stream().map(pod -> pod.name() + " true").toList());
    }
}
