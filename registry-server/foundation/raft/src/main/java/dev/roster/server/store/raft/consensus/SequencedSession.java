package dev.roster.server.store.raft.consensus;

import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.session.RaftSession;
import io.atomix.utils.concurrent.ThreadContextFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A session whose request sequence number never decreases.
 *
 * <p>In Atomix 3.1.12 the Raft thread raises it when it accepts a command, and the apply thread when an earlier one
 * completes, both by an unsynchronized read-compare-write. In a race the older number wins: the leader then holds the
 * next command back for one that it believes is missing, and the client hangs until the session is abandoned.
 *
 * <p>The sequence number is thread-safe here.
 */
final class SequencedSession extends RaftSession {

    private final AtomicLong requestSequence = new AtomicLong();

    /**
     * Creates an unopened session.
     *
     * @param plain the session created by Atomix, whose settings are copied
     */
    @SuppressWarnings("NullAway") // the super class has its serializer from the service
    SequencedSession(RaftSession plain, RaftContext raft, ThreadContextFactory threads) {
        super(plain.sessionId(), plain.memberId(), plain.primitiveName(), plain.primitiveType(),
                plain.readConsistency(), plain.minTimeout(), plain.maxTimeout(), plain.getLastUpdated(),
                plain.getService().serializer(), plain.getService(), raft, threads);
    }

    @Override
    public long getRequestSequence() {
        return requestSequence.get();
    }

    @Override
    public long nextRequestSequence() {
        return requestSequence.get() + 1;
    }

    @Override
    public void setRequestSequence(long sequence) {
        requestSequence.accumulateAndGet(sequence, Math::max);
    }

    @Override
    public void resetRequestSequence(long sequence) {
        setRequestSequence(sequence);
    }
}
