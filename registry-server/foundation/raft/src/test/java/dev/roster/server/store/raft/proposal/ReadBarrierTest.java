package dev.roster.server.store.raft.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.raft.consensus.ReadIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadBarrierTest {

    private final List<CompletableFuture<Long>> questions = new ArrayList<>();
    private final List<CompletableFuture<Void>> entries = new ArrayList<>();
    private final ReadBarrier barrier = new ReadBarrier(() -> added(questions), () -> added(entries), Runnable::run);

    @Test
    void waitsUntilTheIndexIsAppliedHere() {
        CompletableFuture<Void> reader = barrier.next();
        questions.getFirst().complete(7L);
        barrier.applied(6);
        assertThat(reader).isNotDone();

        barrier.applied(7);

        assertThat(reader).isCompleted();
        assertThat(entries).isEmpty();
    }

    @Test
    void thoseWhoComeDuringARoundShareTheNextWhichNeedsNoTick() {
        barrier.applied(7);
        CompletableFuture<Void> first = barrier.next();
        List<CompletableFuture<Void>> later = List.of(barrier.next(), barrier.next());

        questions.getFirst().complete(7L);

        assertThat(first).isCompleted();
        assertThat(later).noneMatch(CompletableFuture::isDone);
        assertThat(questions).hasSize(2);
        questions.getLast().complete(7L);
        assertThat(later).allSatisfy(reader -> assertThat(reader).isCompleted());
    }

    @Test
    void goesThroughTheLogWithoutAnIndex() {
        CompletableFuture<Void> reader = barrier.next();
        questions.getFirst().complete(ReadIndex.UNKNOWN);
        assertThat(reader).isNotDone();

        entries.getFirst().complete(null);

        assertThat(reader).isCompleted();
    }

    @Test
    void doesNotTakeALateAnswerForThatOfTheNextRound() {
        barrier.applied(7);
        CompletableFuture<Void> first = barrier.next();
        CompletableFuture<Void> second = barrier.next();
        barrier.tick();
        barrier.tick();

        questions.getFirst().complete(7L);
        entries.getFirst().complete(null);

        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
    }

    @Test
    void refusesReadersBeyondItsBound() {
        Stream.generate(barrier::next).limit(1 + ReadBarrier.MAX_WAITING)
                .forEach(reader -> assertThat(reader).isNotDone());

        assertThat(barrier.next().exceptionNow()).isInstanceOf(StoreOverloadedException.class);
    }

    @Test
    void leavesNobodyWaitingWhenItIsClosed() {
        List<CompletableFuture<Void>> readers = new ArrayList<>(List.of(barrier.next(), barrier.next()));

        barrier.close();
        readers.add(barrier.next());
        entries.forEach(entry -> entry.completeExceptionally(new IllegalStateException("closed")));

        assertThat(readers).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    private static <T> CompletableFuture<T> added(List<CompletableFuture<T>> to) {
        to.add(new CompletableFuture<>());
        return to.getLast();
    }
}
