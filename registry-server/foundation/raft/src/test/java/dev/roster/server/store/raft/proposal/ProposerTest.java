package dev.roster.server.store.raft.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.roster.server.store.Command;
import dev.roster.server.store.CommandResult;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Key;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.codec.BatchMachine.Batch;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.codec.CommandOutcome;
import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.proposal.FakeLink.FakeSession;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProposerTest {

    private static final long CLIENT = 99;
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final AtomicLong nanos = new AtomicLong();
    private final FakeLink link = new FakeLink();
    private final Proposer proposer = new Proposer(CLIENT, link, false, TIMEOUT, nanos::get,
            Runnable::run,
            new LogMetrics(new SimpleMeterRegistry()));

    @Test
    void sendsAtOnceWhenNothingIsUnderWay() {
        proposer.connect();

        CompletableFuture<CommandResult> result = proposer.propose(put("a"));

        Batch batch = link.onlySession().onlyBatch();
        assertThat(batch.clientId()).isEqualTo(CLIENT);
        assertThat(batch.commands()).containsExactly(put("a"));
        assertThat(result).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void completesOnTheProposingEventLoopUnlessItHasStopped(boolean stopped) throws Exception {
        DefaultEventExecutor loop = new DefaultEventExecutor();
        try {
            CompletableFuture<Boolean> other = proposer.propose(put("a")).thenApply(_ -> loop.inEventLoop());
            CompletableFuture<Boolean> own = loop
                    .submit(() -> proposer.propose(put("b")).thenApply(_ -> loop.inEventLoop())).get();
            proposer.connect();
            if (stopped) {
                loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).get();
            }

            apply(link.onlySession().onlyBatch(), done(1));

            assertThat(other).isCompletedWithValue(false);
            assertThat(own.get(30, TimeUnit.SECONDS)).isEqualTo(!stopped);
        } finally {
            var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    @Test
    void sendsWhatWaitsForTheNextCommandInOneBatchWithIt() {
        proposer.connect();

        proposer.proposeWithNext(put("a"));
        proposer.propose(put("b"));

        assertThat(link.onlySession().onlyBatch().commands()).containsExactly(put("a"), put("b"));
    }

    @Test
    void sendsItAtTheNextTickWhenNoCommandFollows() {
        proposer.connect();
        proposer.proposeWithNext(put("a"));

        proposer.tick();

        assertThat(link.onlySession().onlyBatch().commands()).containsExactly(put("a"));
    }

    @Test
    void answersWhenTheReplicaHasAppliedTheBatch() {
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));

        apply(link.onlySession().onlyBatch(), done(5));

        assertThat(result).isCompletedWithValue(new TxnResult(true, List.of(), new Revision(5)));
    }

    @Test
    void gathersWhatArrivesWhileTwoBatchesAreUnderWay() {
        proposer.connect();
        proposer.propose(put("a"));
        proposer.propose(put("b"));
        for (int i = 0; i < 100; i++) {
            proposer.propose(put("c" + i));
        }
        FakeSession session = link.onlySession();
        assertThat(session.batches).hasSize(2);

        apply(session.batches.getFirst(), done(1));

        assertThat(session.batches).hasSize(3);
        assertThat(session.batches.get(2).commands()).hasSize(100);
    }

    @Test
    void keepsBatchesWithinTheirBounds() {
        for (int i = 0; i < 3000; i++) {
            proposer.propose(put("k" + i));
        }
        proposer.connect();

        assertThat(link.onlySession().batches).hasSize(2)
                .allSatisfy(batch -> assertThat(batch.commands()).hasSizeLessThanOrEqualTo(Proposer.MAX_BATCH_COMMANDS))
                .allSatisfy(batch -> assertThat(CommandCodec.encodeBatch(batch).length)
                        .isLessThanOrEqualTo(Proposer.MAX_BATCH_BYTES));
    }

    @Test
    void sendsOneLargeCommandAlone() {
        proposer.propose(new PutLarge(1_500_000).command());
        proposer.propose(put("a"));
        proposer.connect();

        assertThat(link.onlySession().batches).extracting(batch -> batch.commands().size()).containsExactly(1, 1);
    }

    @Test
    void refusesACommandThatIsTooLarge() {
        Command large = Txn.of(new PutKey(Key.of("a"), Value.of(new byte[Value.MAX_BYTES])),
                new PutKey(Key.of("b"), Value.of(new byte[Value.MAX_BYTES])));

        assertThatExceptionOfType(InvalidCommandException.class).isThrownBy(() -> proposer.propose(large))
                .withMessageContaining("at most");
    }

    @Test
    void refusesWhatIsTooMuch() {
        for (int i = 0; i < Proposer.MAX_QUEUED_COMMANDS; i++) {
            proposer.propose(put("k" + i));
        }

        CompletableFuture<CommandResult> result = proposer.propose(put("one more"));

        assertFailure(result, StoreOverloadedException.class);
    }

    @Test
    void sendsTheSameBatchAgainOverANewSession() {
        proposer.connect();
        CompletableFuture<CommandResult> first = proposer.propose(put("a"));
        CompletableFuture<CommandResult> second = proposer.propose(put("b"));
        FakeSession old = link.onlySession();

        old.failures.getFirst().completeExceptionally(new IllegalStateException("session expired"));

        FakeSession fresh = link.sessions.get(1);
        assertThat(old.closed).isTrue();
        assertThat(fresh.batches).isEqualTo(old.batches);
        apply(fresh.batches.get(0), done(1));
        apply(fresh.batches.get(1), done(2));
        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
    }

    @Test
    void replacesASessionThatDoesNotAnswer() {
        proposer.connect();
        proposer.propose(put("a"));

        pass(Proposer.ATTEMPT_TIMEOUT.plusMillis(1));

        assertThat(link.sessions).hasSize(2);
        assertThat(link.sessions.get(1).batches).hasSize(1);
    }

    @Test
    void replacesASessionWithWorkUnderWayWhenTheLeaderChanges() {
        proposer.connect();
        proposer.leaderChanged();
        assertThat(link.sessions).hasSize(1);
        proposer.propose(put("a"));

        proposer.leaderChanged();

        assertThat(link.sessions).hasSize(2);
        assertThat(link.sessions.get(1).batches).hasSize(1);
    }

    @Test
    void usesASessionThatOpensLateAndClosesTheOneAfterIt() {
        link.slow = true;
        proposer.connect();
        proposer.propose(put("a"));
        pass(Duration.ofSeconds(3));

        link.opens.getFirst().run();
        assertThat(link.sessions.getFirst().batches).hasSize(1);
        link.opens.getLast().run();

        assertThat(link.sessions).extracting(session -> session.closed).containsExactly(false, true);
        assertThat(link.sessions.getLast().batches).isEmpty();
    }

    @Test
    void doesNotUseASessionThatWasRequestedBeforeTheLeaderChanged() {
        link.slow = true;
        proposer.connect();
        proposer.propose(put("a"));
        proposer.leaderChanged();

        link.opens.forEach(Runnable::run);

        assertThat(link.sessions).extracting(session -> session.closed).containsExactly(true, false);
        assertThat(link.sessions.getLast().batches).hasSize(1);
    }

    @Test
    void doublesTheTimeoutUpToALimitWhileNoSessionOpens() {
        link.slow = true;
        proposer.connect();

        assertThat(List.of(secondsUntilNextSession(), secondsUntilNextSession(), secondsUntilNextSession(),
                secondsUntilNextSession())).containsExactly(2L, 4L, 8L, 8L);
    }

    @Test
    void doesNotResendSlowBatchesUntilOneWasFastAgain() {
        proposer.connect();
        for (int i = 0; i < 5; i++) {
            proposer.propose(put("slow"));
            pass(Duration.ofSeconds(3));
            apply(link.sessions.getLast().batches.getLast(), done(1));
        }
        assertThat(link.sessions).as("only the first one was resent").hasSize(2);

        proposer.propose(put("fast"));
        apply(link.sessions.getLast().batches.getLast(), done(2));
        proposer.propose(put("lost"));

        assertThat(secondsUntilNextSession()).isEqualTo(2);
    }

    @Test
    void resendsAtOnceAndForgetsTheBackoffWhenTheLeaderChanges() {
        proposer.connect();
        proposer.propose(put("a"));
        secondsUntilNextSession();

        proposer.leaderChanged();

        assertThat(link.sessions).hasSize(3);
        assertThat(link.sessions.getLast().batches).hasSize(1);
        assertThat(secondsUntilNextSession()).isEqualTo(2);
    }

    @Test
    void replacesADeadSessionWhoseCommandsWereOverdueBeforeTheAttempt() {
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));

        assertThat(List.of(secondsUntilNextSession(), secondsUntilNextSession(), secondsUntilNextSession()))
                .containsExactly(2L, 4L, 8L);

        assertFailure(result, OutcomeUnknownException.class);
        pass(Duration.ofMinutes(1));
        assertThat(link.sessions).as("an idle session stays").hasSize(4);
    }

    /** Ticks until another session is requested, for a minute at most. */
    private long secondsUntilNextSession() {
        int before = link.sessions.size();
        int ticks = 0;
        for (; link.sessions.size() == before && ticks < 600; ticks++) {
            pass(Duration.ofMillis(100));
        }
        return ticks / 10;
    }

    @Test
    void saysThatTheOutcomeIsUnknownWhenASentCommandIsOverdue() {
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));

        pass(TIMEOUT.plusMillis(1));

        assertFailure(result, OutcomeUnknownException.class);
    }

    @Test
    void saysThatNothingWasDoneWhenACommandWasNeverSent() {
        link.available = false;
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));
        CompletableFuture<Void> barrier = proposer.barrier();

        pass(TIMEOUT.plusMillis(1));

        assertFailure(result, StoreUnavailableException.class);
        assertFailure(barrier, StoreUnavailableException.class);
        link.available = true;
        proposer.tick();
        assertThat(link.onlySession().batches).isEmpty();
    }

    @Test
    void triesAgainWhenThereIsNoSession() {
        link.available = false;
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));
        link.available = true;

        proposer.tick();

        apply(link.onlySession().onlyBatch(), done(1));
        assertThat(result).isCompleted();
    }

    @Test
    void tellsWhichBatchesMayComeAgain() {
        proposer.connect();
        proposer.propose(put("a"));
        proposer.propose(put("b"));
        FakeSession session = link.onlySession();
        assertThat(session.batches).extracting(Batch::sequence).containsExactly(1L, 2L);
        assertThat(session.batches).extracting(Batch::oldestOutstanding).containsExactly(1L, 1L);

        apply(session.batches.getFirst(), done(1));
        proposer.propose(put("c"));

        assertThat(session.batches.getLast().oldestOutstanding()).isEqualTo(2);
    }

    @Test
    void letsABarrierShareABatch() {
        proposer.connect();
        proposer.propose(put("a"));
        proposer.propose(put("b"));
        CompletableFuture<Void> barrier = proposer.barrier();
        proposer.propose(put("c"));
        FakeSession session = link.onlySession();

        apply(session.batches.getFirst(), done(1));
        assertThat(session.batches.getLast().commands()).containsExactly(put("c"));
        assertThat(barrier).isNotDone();
        apply(session.batches.getLast(), done(3));

        assertThat(barrier).isCompleted();
    }

    @Test
    void passesOnWhyTheStateMachineRefused() {
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));

        apply(link.onlySession().onlyBatch(), new CommandOutcome.Refused(new LeaseNotFoundException(new LeaseId(3))));

        assertFailure(result, LeaseNotFoundException.class);
    }

    @Test
    void doesNotTakeTheBatchesOfOthersForItsOwn() {
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));
        Batch mine = link.onlySession().onlyBatch();

        proposer.applied(new Batch(CLIENT + 1, mine.sequence(), 1, mine.commands()),
                CommandCodec.encodeOutcomes(List.of(done(1))));

        assertThat(result).isNotDone();
    }

    @Test
    void saysThatTheOutcomeIsUnknownWhenTheReplicaHasForgottenIt() {
        proposer.connect();
        CompletableFuture<CommandResult> result = proposer.propose(put("a"));

        proposer.applied(link.onlySession().onlyBatch(), CommandCodec.encodeOutcomes(List.of()));

        assertFailure(result, OutcomeUnknownException.class);
    }

    @Test
    void failsEverythingWhenItCloses() {
        proposer.connect();
        CompletableFuture<CommandResult> sent = proposer.propose(put("a"));
        proposer.propose(put("b"));
        CompletableFuture<CommandResult> queued = proposer.propose(put("c"));

        proposer.close();

        assertFailure(sent, OutcomeUnknownException.class);
        assertFailure(queued, StoreUnavailableException.class);
        assertFailure(proposer.propose(put("d")), StoreUnavailableException.class);
    }

    private static void assertFailure(CompletableFuture<?> future, Class<? extends Throwable> type) {
        assertThat(future).isCompletedExceptionally();
        assertThat(future.exceptionNow()).isInstanceOf(type);
    }

    private void apply(Batch batch, CommandOutcome outcome) {
        proposer.applied(batch,
                CommandCodec.encodeOutcomes(batch.commands().stream().map(command -> outcome).toList()));
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
        proposer.tick();
    }

    private static Txn put(String key) {
        return Txn.of(new PutKey(Key.of(key), Value.of("v")));
    }

    private static CommandOutcome done(long revision) {
        return new CommandOutcome.Done(new TxnResult(true, List.of(), new Revision(revision)));
    }

    private record PutLarge(int bytes) {
        Txn command() {
            return Txn.of(new PutKey(Key.of("large"), Value.of(new byte[bytes])));
        }
    }
}
