package dev.roster.server.store.raft.lease;

import dev.roster.server.store.raft.ExpiryState;
import dev.roster.server.store.raft.transport.LeaderCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Forwards lease expiry requests to the leader, from any member: read the state, release self-preservation, or announce
 * that a member has started serving.
 *
 * <p>A request is one byte; a leader treats an unknown one as a read. The response is the four fields of
 * {@link ExpiryState}.
 */
public final class ExpiryRelay {

    private static final byte TELL = 0;
    private static final byte RELEASE = 1;
    private static final byte SERVES = 2;
    private static final int ANSWER_BYTES = 2 * Integer.BYTES + 1 + Long.BYTES;

    private final LeaderCall call;

    public ExpiryRelay(LeaderCall.Peers peers, LeaseExpirer warden, LeaseGracePeriod silence) {
        this.call = new LeaderCall(peers, "lease/expiry", question -> {
            if (question[0] == RELEASE) {
                warden.release();
            } else if (question[0] == SERVES) {
                silence.otherServes();
            }
            return CompletableFuture.completedFuture(encode(warden.state()));
        });
    }

    /** Starts handling requests from other members. */
    public void open() {
        call.open();
    }

    /** Returns the leader's expiry state. */
    public CompletableFuture<ExpiryState> state() {
        return call.ask(new byte[]{TELL}).thenApply(ExpiryRelay::decode);
    }

    /** Makes the leader release self-preservation; returns the resulting state. */
    public CompletableFuture<ExpiryState> release() {
        return call.ask(new byte[]{RELEASE}).thenApply(ExpiryRelay::decode);
    }

    /** Notifies the leader that clients can send keep-alives to this member. Without a leader, nothing expires. */
    public void tellThatThisMemberServes() {
        var _ = call.ask(new byte[]{SERVES});
    }

    private static byte[] encode(ExpiryState state) {
        return ByteBuffer.allocate(ANSWER_BYTES).putInt(state.leases()).putInt(state.overdue())
                .put((byte) (state.heldBack() ? 1 : 0)).putLong(state.heldFor().toNanos()).array();
    }

    private static ExpiryState decode(byte[] answer) {
        ByteBuffer buffer = ByteBuffer.wrap(answer);
        return new ExpiryState(buffer.getInt(), buffer.getInt(), buffer.get() == 1, Duration.ofNanos(buffer.getLong()));
    }
}
