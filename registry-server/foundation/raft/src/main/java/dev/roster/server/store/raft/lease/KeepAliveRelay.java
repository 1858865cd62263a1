package dev.roster.server.store.raft.lease;

import dev.roster.server.store.LeaseId;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.raft.transport.LeaderCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Forwards keep-alives and TTL queries to the leader, from any member. The leader responds from memory after a
 * {@code ReadBarrier}: if its replica is current as of after the keep-alive and shows no claim by a later leader, then
 * any later leader takes over expiry after the keep-alive, and gives the lease a full TTL from then. Without the
 * barrier, a deposed leader could confirm a renewal that its successor does not honor.
 *
 * <p>A keep-alive is eight bytes per lease, its response eight bytes per unknown lease. A TTL query is the eight bytes
 * of the lease, its response eight bytes of nanoseconds, or empty for an unknown lease.
 */
public final class KeepAliveRelay {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final LeaseExpirer warden;
    private final Supplier<CompletableFuture<Void>> barrier;
    private final LeaderCall keepAlives;
    private final LeaderCall questions;

    /**
     * Makes the relay.
     *
     * @param barrier waits until this replica shows all that was acknowledged before
     */
    public KeepAliveRelay(LeaderCall.Peers peers, LeaseExpirer warden, Supplier<CompletableFuture<Void>> barrier) {
        this.warden = warden;
        this.barrier = barrier;
        this.keepAlives = new LeaderCall(peers, "lease/keep-alive",
                ids -> renew(decode(ids)).thenApply(KeepAliveRelay::encode));
        this.questions = new LeaderCall(peers, "lease/time-to-live", this::tellRemaining);
    }

    /** Starts handling requests from other members. */
    public void open() {
        keepAlives.open();
        questions.open();
    }

    /** Gives leases a full period, and returns those that do not exist. */
    public CompletableFuture<Set<LeaseId>> keepAlive(Collection<LeaseId> ids) {
        return keepAlives.ask(encode(ids)).thenApply(KeepAliveRelay::decode);
    }

    /** Returns how long a lease has to live. */
    public CompletableFuture<Optional<Duration>> timeToLive(LeaseId id) {
        return questions.ask(encode(List.of(id))).thenApply(answer -> answer.length == 0
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(ByteBuffer.wrap(answer).getLong())));
    }

    private CompletableFuture<Set<LeaseId>> renew(Collection<LeaseId> ids) {
        List<LeaseId> unknown = warden.renew(ids);
        return barrier.get().thenApply(shown -> {
            // Another member may have acknowledged a grant that this replica had not applied yet.
            Set<LeaseId> gone = new HashSet<>(warden.renew(unknown));
            checkLeading();
            return gone;
        });
    }

    private CompletableFuture<byte[]> tellRemaining(byte[] question) {
        LeaseId id = new LeaseId(ByteBuffer.wrap(question).getLong());
        return barrier.get().thenApply(shown -> {
            checkLeading();
            return encode(warden.remaining(id));
        });
    }

    private void checkLeading() {
        if (!warden.isLeading()) {
            throw new StoreUnavailableException(RETRY_AFTER);
        }
    }

    private static byte[] encode(Optional<Duration> remaining) {
        return remaining.map(left -> ByteBuffer.allocate(Long.BYTES).putLong(left.toNanos()).array())
                .orElseGet(() -> new byte[0]);
    }

    private static byte[] encode(Collection<LeaseId> ids) {
        ByteBuffer buffer = ByteBuffer.allocate(ids.size() * Long.BYTES);
        ids.forEach(id -> buffer.putLong(id.value()));
        return buffer.array();
    }

    private static Set<LeaseId> decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        Set<LeaseId> ids = new HashSet<>();
        while (buffer.remaining() >= Long.BYTES) {
            ids.add(new LeaseId(buffer.getLong()));
        }
        return ids;
    }
}
