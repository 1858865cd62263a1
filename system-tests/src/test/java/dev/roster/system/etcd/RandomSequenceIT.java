package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.etcd.CompactionRequest;
import dev.roster.etcd.DeleteRangeResponse;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.HeaderResponse;
import dev.roster.etcd.LeaseLeasesResponse;
import dev.roster.etcd.LeaseResponse;
import dev.roster.etcd.LeaseTimeToLiveResponse;
import dev.roster.etcd.PutResponse;
import dev.roster.etcd.RangeResponse;
import dev.roster.etcd.TxnResponse;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random requests of version 3 get the same answers and cause the same events in etcd and in Roster. More and other ones:
 * {@code -Droster.etcd.operations=10000 -Droster.etcd.sequences=10 -Droster.etcd.seed=100}.
 */
@BesideEtcd
@Tag("compat")
class RandomSequenceIT {

    private static final int OPERATIONS = Integer.getInteger("roster.etcd.operations", 3000);

    /** Once in so many operations something else is written to Roster, so that its revisions skip. */
    private static final int OTHERS_WRITE = 200;

    static LongStream seeds() {
        long first = Long.getLong("roster.etcd.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("roster.etcd.sequences", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void answersAsEtcdDoes(long seed, SideBySide servers) throws InterruptedException {
        try (Lockstep both = new Lockstep(servers)) {
            try {
                play(seed, both, servers);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage() + " after " + both.differences(), e);
            } finally {
                both.clear();
            }

            System.out.printf("seed %d, %d operations, %d differences: %s%n", seed, OPERATIONS,
                    both.differences().size(), both.outcomes());
            assertThat(both.differences()).as("differences with seed " + seed).isEmpty();
            assertThat(both.outcomes()).containsKeys("KV/Txn", "KV/Compact", "Lease/LeaseRevoke");
            assertThat(both.outcomes().get("events")).isGreaterThan(OPERATIONS / 4);
        }
    }

    private static void play(long seed, Lockstep both, SideBySide servers) throws InterruptedException {
        RandomGenerator random = new Random(seed);
        RandomRequests requests = new RandomRequests(random, both.revisions);
        LockstepWatches watches = new LockstepWatches(both);
        for (int i = 0; i < OPERATIONS; i++) {
            if (i % OTHERS_WRITE == 0) {
                servers.process().client().configs().create("sequence-" + seed + "-" + i,
                        new PublishRequest(ConfigFormat.TEXT, "text", null));
            }
            switch (random.nextInt(20)) {
                case 0 -> askAboutHistory(random, requests, both, watches);
                case 1, 2 -> askAboutLeases(random, requests, both);
                case 3 -> both.ask("KV/DeleteRange", requests.delete(), DeleteRangeResponse.getDefaultInstance());
                case 4, 5, 6, 7, 8 -> both.ask("KV/Range", requests.range(), RangeResponse.getDefaultInstance());
                case 9, 10, 11, 12, 13 -> both.ask("KV/Txn", requests.txn(), TxnResponse.getDefaultInstance());
                default -> both.ask("KV/Put", requests.put(), PutResponse.getDefaultInstance());
            }
        }
        watches.finish();
    }

    private static void askAboutHistory(RandomGenerator random, RandomRequests requests, Lockstep both,
            LockstepWatches watches) throws InterruptedException {
        switch (random.nextInt(10)) {
            case 0, 1 -> {
                watches.catchUp();
                CompactionRequest compaction = requests.compaction();
                if (both.ask("KV/Compact", compaction, HeaderResponse.getDefaultInstance())) {
                    watches.compactedAt(compaction.getRevision());
                }
            }
            case 2 -> watches.askForProgress();
            case 3, 4, 5 -> watches.cancelOne(random);
            default -> watches.create(requests.watch(watches.compacted()));
        }
    }

    private static void askAboutLeases(RandomGenerator random, RandomRequests requests, Lockstep both)
            throws InterruptedException {
        switch (random.nextInt(11)) {
            case 0 -> both.ask("Lease/LeaseLeases", EmptyRequest.getDefaultInstance(),
                    LeaseLeasesResponse.getDefaultInstance());
            case 1 -> both.ask("Lease/LeaseKeepAlive", requests.lease(), LeaseResponse.getDefaultInstance());
            case 2, 3 -> both.ask("Lease/LeaseRevoke", requests.lease(), HeaderResponse.getDefaultInstance());
            case 4, 5 ->
                both.ask("Lease/LeaseTimeToLive", requests.timeToLive(), LeaseTimeToLiveResponse.getDefaultInstance());
            default -> both.ask("Lease/LeaseGrant", requests.grant(), LeaseResponse.getDefaultInstance());
        }
    }
}
