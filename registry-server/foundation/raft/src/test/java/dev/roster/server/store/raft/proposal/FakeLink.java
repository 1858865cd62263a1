package dev.roster.server.store.raft.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.codec.BatchMachine.Batch;
import dev.roster.server.store.codec.CommandCodec;
import dev.roster.server.store.raft.proposal.Proposer.LogLink;
import io.atomix.primitive.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Records batches and timers. Unlike the real link, it appends nothing and runs no timer by itself. */
public final class FakeLink implements LogLink {

    final List<FakeSession> sessions = new ArrayList<>();
    final List<Runnable> timers = new ArrayList<>();
    boolean available = true;

    /** Whether sessions open only when the test runs their entry of {@link #opens}. */
    boolean slow;
    final List<Runnable> opens = new ArrayList<>();

    @Override
    public CompletableFuture<Session> open() {
        if (!available) {
            return CompletableFuture.failedFuture(new IllegalStateException("no leader"));
        }
        FakeSession session = new FakeSession();
        sessions.add(session);
        if (slow) {
            CompletableFuture<Session> opened = new CompletableFuture<>();
            opens.add(() -> opened.complete(session));
            return opened;
        }
        return CompletableFuture.completedFuture(session);
    }

    public FakeSession onlySession() {
        assertThat(sessions).hasSize(1);
        return sessions.getFirst();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        timers.add(task);
    }

    public static final class FakeSession implements LogLink.Session {

        final List<Batch> batches = new ArrayList<>();
        final List<CompletableFuture<Void>> failures = new ArrayList<>();
        boolean closed;

        @Override
        public CompletableFuture<Void> send(byte[] batch) {
            batches.add(CommandCodec.decodeBatch(batch));
            CompletableFuture<Void> future = new CompletableFuture<>();
            failures.add(future);
            return future;
        }

        @Override
        public void close() {
            closed = true;
        }

        public Batch onlyBatch() {
            assertThat(batches).hasSize(1);
            return batches.getFirst();
        }
    }
}
