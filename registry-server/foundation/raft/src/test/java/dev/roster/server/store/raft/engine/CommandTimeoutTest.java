package dev.roster.server.store.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.BatchMachine;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.codec.CommandOutcome;
import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.RaftConfig;
import dev.roster.server.store.raft.disk.DiskWatch;
import dev.roster.server.store.raft.proposal.FakeLink;
import dev.roster.server.store.raft.proposal.Proposer;
import dev.roster.server.store.state.StateMachine;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandTimeoutTest {

    private static final Txn PUT = Txn.of(new PutKey(Key.of("key"), Value.of("v")));

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicLong nanos = new AtomicLong();

    @Test
    void eachCommandOfABatchHasItsOwnDeadline() {
        FakeLink link = new FakeLink();
        Proposer proposer = new Proposer(1, link, false, Duration.ofSeconds(8), nanos::get, Runnable::run,
                new LogMetrics(meters));
        CompletableFuture<?> early = proposer.propose(PUT);
        nanos.set(Duration.ofSeconds(7).toNanos());
        CompletableFuture<?> late = proposer.propose(PUT);
        proposer.connect();

        nanos.set(Duration.ofSeconds(8).toNanos() + 1);
        proposer.tick();
        assertThat(early).isCompletedExceptionally();
        assertThat(early.exceptionNow()).isInstanceOf(OutcomeUnknownException.class);

        proposer.applied(link.onlySession().onlyBatch(), CommandCodec.encodeOutcomes(
                List.of(new CommandOutcome.Done(result(1)), new CommandOutcome.Done(result(2)))));
        assertThat(late.resultNow()).isEqualTo(result(2));
    }

    @Test
    void commandsTimeOutWhileTheDiskHangs(@TempDir Path directory) throws Exception {
        RaftConfig config = new RaftConfig("m1", new LocalGroup(directory, 3).config("m1").members(), "127.0.0.1",
                directory,
                Duration.ofMillis(500), Duration.ofMillis(100), Duration.ofSeconds(1), null);
        CompletableFuture<Boolean> hanging = new CompletableFuture<>();
        CompletableFuture<Long> usable = new CompletableFuture<>();
        DiskWatch disk = new DiskWatch(directory,
                () -> nanos.get() > 0 && hanging.complete(true) ? usable.join() : Long.MAX_VALUE, nanos::get, meters);
        try (AtomixReplicator withoutQuorum = AtomixReplicator.start(config, new BatchMachine(StateMachine.empty()),
                AtomixReplicator.DEFAULT_STATE_BYTES, disk, meters, (_, _) -> {})) {
            nanos.set(Duration.ofMinutes(1).toNanos());
            hanging.get(30, TimeUnit.SECONDS);

            assertThatThrownBy(() -> withoutQuorum.propose(PUT).get(30, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(StoreUnavailableException.class);
        } finally {
            usable.cancel(false);
        }
    }

    private static TxnResult result(long revision) {
        return new TxnResult(true, List.of(), new Revision(revision));
    }
}
