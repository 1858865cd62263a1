package dev.roster.server.store.raft.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.raft.LogMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchLingerTest {

    private static final Duration ROUND = Duration.ofMillis(2);

    private final AtomicLong nanos = new AtomicLong();
    private final FakeLink link = new FakeLink();
    private Proposer proposer = newProposer(false);

    @Test
    void callersThatWriteAgainShareABatch() {
        completeFirstBatch(5, ROUND);
        write(5);

        assertThat(batchSizes()).containsExactly(5, 5);
    }

    @Test
    void commandsThatComeOneAtATimeNeverWait() {
        completeFirstBatch(1, ROUND);
        write(1);

        assertThat(batchSizes()).containsExactly(1, 1);
        assertThat(link.timers).isEmpty();
    }

    @Test
    void aWriteToAnIdleMemberDoesNotWait() {
        completeFirstBatch(5, ROUND);
        nanos.addAndGet(ROUND.toNanos());
        write(1);

        assertThat(batchSizes()).containsExactly(5, 1);
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "900, 5"})
    void waitsNoLongerThanTheLastBatchTookOrTheMaximum(int tookMillis, int waitsMillis) {
        completeFirstBatch(5, Duration.ofMillis(tookMillis));
        write(3);
        nanos.addAndGet(waitsMillis * 1_000_000L - 1);
        link.timers.removeFirst().run();
        assertThat(batchSizes()).containsExactly(5);

        nanos.incrementAndGet();
        link.timers.removeFirst().run();
        assertThat(batchSizes()).containsExactly(5, 3);
        assertThat(link.timers).isEmpty();
    }

    @Test
    void aLargeBatchDoesNotWaitForMore() {
        completeFirstBatch(500, ROUND);
        write(BatchLinger.ENOUGH_COMMANDS);

        assertThat(batchSizes()).containsExactly(500, BatchLinger.ENOUGH_COMMANDS);
    }

    @Test
    void aStandaloneMemberNeverWaits() {
        proposer = newProposer(true);
        completeFirstBatch(5, ROUND);
        write(1);

        assertThat(batchSizes()).containsExactly(5, 1);
    }

    private Proposer newProposer(boolean standalone) {
        return new Proposer(1, link, standalone, Duration.ofSeconds(8), nanos::get, Runnable::run,
                new LogMetrics(new SimpleMeterRegistry()));
    }

    private void completeFirstBatch(int commands, Duration took) {
        write(commands);
        proposer.connect();
        nanos.addAndGet(took.toNanos());
        proposer.applied(link.onlySession().onlyBatch(), CommandCodec.encodeOutcomes(List.of()));
    }

    private void write(int commands) {
        for (int i = 0; i < commands; i++) {
            var _ = proposer.propose(Txn.of(new PutKey(Key.of("key"), Value.of("v"))));
        }
    }

    private List<Integer> batchSizes() {
        return link.onlySession().batches.stream().map(batch -> batch.commands().size()).toList();
    }
}
