package dev.roster.server.store.raft;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Asks the leader how it judges leases, has it let go of those that it holds back, and tells it who begins to serve, whichever
 * member is asked.
 *
 * <p>A question is a byte, of which those that a leader does not know ask for nothing more than the answer; its answer the four fields of {@link ExpiryState}.
 */
final class ExpiryRelay {

    private static final byte TELL = 0;
    private static final byte RELEASE = 1;
    private static final byte SERVES = 2;
    private static final int ANSWER_BYTES = 2 * Integer.BYTES + 1 + Long.BYTES;

    private final LeaderCall call;

    ExpiryRelay(LeaderCall.Peers peers, LeaseExpirer warden, LeaseGracePeriod silence) {
        this.call = new LeaderCall(peers, "lease/expiry", question -> {
            if (question[0] == RELEASE) {
                warden.release();
            } else if (question[0] == SERVES) {
                silence.otherServes();
            }
            return CompletableFuture.completedFuture(encode(warden.state()));
        });
    }

    /** Begins to answer the other members. */
    void open() {
        call.open();
    }

    /** Returns how the leader judges leases. */
    CompletableFuture<ExpiryState> state() {
        return call.ask(new byte[]{TELL}).thenApply(ExpiryRelay::decode);
    }

    /** Has the leader end what it holds back; returns how it judges leases then. */
    CompletableFuture<ExpiryState> release() {
        return call.ask(new byte[]{RELEASE}).thenApply(ExpiryRelay::decode);
    }

    /** Tells the leader that this member can be reached by those who keep leases alive; without one nothing is judged. */
    void tellThatThisMemberServes() {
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
