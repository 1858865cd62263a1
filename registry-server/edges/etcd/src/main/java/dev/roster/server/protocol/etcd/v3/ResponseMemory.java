package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.api.coordination.Claim;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.kv.KeyException.AnswerTooLargeException;
import dev.roster.server.kv.ReadBudget;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.Peer;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the heap that large responses retain until they are sent. Values count although they are shared with the
 * store, which may drop them meanwhile.
 *
 * <p>A read reserves memory before it builds its response. If there is none, it keeps nothing, waits, and reads again.
 * A write cannot be repeated, so its response has memory that reads cannot take. Thread-safe.
 */
public final class ResponseMemory {

    /** About what the objects for one key of a response take. */
    private static final int KEY_BYTES = 256;

    /** Reads up to this size, which include those of any single key, never wait for larger ones. */
    private static final int MEDIUM_BYTES = 2 * 1024 * 1024;

    private final MemoryPool mediumReads;
    private final MemoryPool largeReads;
    private final int maxUnreserved;
    private final Semaphore unreserved;

    /** Creates the bounds: this much for reads, and as much for other responses. */
    public ResponseMemory(long bytes, MeterRegistry meters) {
        this.mediumReads = new MemoryPool(bytes / 4);
        this.largeReads = new MemoryPool(bytes - bytes / 4);
        this.maxUnreserved = Math.clamp(bytes, 0, Integer.MAX_VALUE);
        this.unreserved = new Semaphore(maxUnreserved);
        Gauge.builder("roster.protocol.responses.waiting", () -> mediumReads.waiting() + largeReads.waiting())
                .description("Reads of etcd v3 that wait for memory for their response").register(meters);
    }

    /** Ends an attempt to read. */
    private static final class MustWaitException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient MemoryPool.Claim claim;

        MustWaitException(MemoryPool.Claim claim) {
            super(null, null, false, false);
            this.claim = claim;
        }
    }

    /** The memory of one call's response. */
    final class Reservation {
        private final Peer peer;
        private MemoryPool.@Nullable Claim claim;

        /** Small responses are bounded well enough by the number of calls. */
        private long coveredBytes = ChunkEncoder.CHUNK_BYTES - 1;
        private int unreservedBytes;
        private boolean released;

        Reservation(Peer peer) {
            this.peer = peer;
        }

        /** Runs work, and again on the connection's thread whenever it had to wait for its budget. */
        CompletableFuture<Message> run(Caller caller, Function<ReadBudget, CompletableFuture<Message>> work) {
            CompletableFuture<Message> attempt = work
                    .apply((keys, bytes) -> reserve(caller, bytes + (long) keys * KEY_BYTES));
            return attempt
                    .exceptionallyCompose(failure -> ProblemTable.unwrap(failure) instanceof MustWaitException wait
                            ? wait.claim.granted().thenComposeAsync(_ -> run(caller, work), peer.executor())
                            : attempt);
        }

        private synchronized void reserve(Caller caller, long bytes) {
            if (bytes <= coveredBytes) {
                return;
            }
            if (released) {
                throw new CancellationException("the client has disconnected");
            }
            if (bytes > Integer.MAX_VALUE) {
                // The most that a message of Protocol Buffers can have.
                throw new AnswerTooLargeException(Integer.MAX_VALUE / KEY_BYTES, Integer.MAX_VALUE);
            }
            if (claim != null) {
                claim.release();
            }
            // With a margin, or a range that keeps growing would queue for ever.
            coveredBytes = Math.min(bytes + bytes / 8, Integer.MAX_VALUE);
            claim = (bytes <= MEDIUM_BYTES ? mediumReads : largeReads).claim(CallerQuota.holder(caller), peer,
                    coveredBytes);
            if (!claim.isHeld()) {
                throw new MustWaitException(claim);
            }
        }

        /** Returns whether a finished response may be kept until it is sent. */
        synchronized boolean keep(int bytes) {
            if (released || (bytes > coveredBytes && !unreserved.tryAcquire(bytes))) {
                return false;
            }
            unreservedBytes = bytes > coveredBytes ? bytes : 0;
            return true;
        }

        synchronized boolean blocksOthers() {
            return claim == null ? unreserved.availablePermits() < maxUnreserved / 2 : claim.blocksOthers();
        }

        /** Releases the memory, or stops waiting for it. Called once. */
        synchronized void release() {
            released = true;
            if (unreservedBytes > 0) {
                unreserved.release(unreservedBytes);
            }
            if (claim != null) {
                claim.release();
            }
        }
    }
}
