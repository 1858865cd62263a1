package dev.roster.server.store.raft.consensus;

import dev.roster.server.store.raft.proposal.ReadBarrier;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds a log index that covers all acknowledged writes, without writing to the log (Raft dissertation §6.4).
 *
 * <p>The leader returns the last batch that it has appended. That is valid unless a later leader was elected before the
 * request, which is ruled out if a majority of voters is still in the leader's term afterwards. The requester sends its
 * own term, so among three members it forms a majority with the leader. No clock is trusted. Thread-safe.
 *
 * <p>A request is the eight bytes of a term and the member's name. Each response is eight bytes.
 */
public final class ReadIndex {

    /** An index or a term that cannot be determined. */
    public static final long UNKNOWN = ReadBarrier.UNKNOWN;

    private static final String INDEX = "read/index";
    private static final String TERM = "read/term";

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final MemberId self;
    private final State state;
    private final ClusterCommunicationService messages;

    /** What this member knows at this moment. */
    interface State {

        /** Returns the leader, or null. */
        @Nullable
        MemberId knownLeader();

        /** Returns the term, {@link #UNKNOWN} if this member may have forgotten a vote in a later one. */
        long vouchedTerm();

        /** Returns whether a member has responded to this leader recently: each call to a dead one tries to connect. */
        boolean isWorthAsking(MemberId member);

        /** Notes that a member waits until an entry is committed. */
        default void readWaitsFor(MemberId member, long index) {}

        /** Returns null unless this member leads, its list of members is committed, and it has appended a batch since both. */
        @Nullable
        Leadership leadership();
    }

    /**
     * The state of a leader.
     *
     * @param lastBatch the index of the last batch in its log
     */
    record Leadership(long term, long lastBatch, List<MemberId> voters) {}

    public ReadIndex(MemberId self, State state, ClusterCommunicationService messages) {
        this.self = self;
        this.state = state;
        this.messages = messages;
    }

    /** Starts handling requests from other members. */
    public void open() {
        var _ = messages.<byte[], Long>subscribe(TERM, Function.identity(),
                _ -> CompletableFuture.completedFuture(state.vouchedTerm()), ReadIndex::encode);
        var _ = messages.<ByteBuffer, Long>subscribe(INDEX, ByteBuffer::wrap, question -> {
            long term = question.getLong();
            return confirm(MemberId.from(StandardCharsets.UTF_8.decode(question).toString()), term);
        }, ReadIndex::encode);
    }

    /** Returns the index, or {@link #UNKNOWN}: there is no leader, or it has no majority. */
    public CompletableFuture<Long> find() {
        MemberId leader = state.knownLeader();
        if (leader == null || leader.equals(self)) {
            return confirm(self, UNKNOWN);
        }
        byte[] name = self.id().getBytes(StandardCharsets.UTF_8);
        return ask(leader, INDEX,
                ByteBuffer.allocate(Long.BYTES + name.length).putLong(state.vouchedTerm()).put(name).array());
    }

    private CompletableFuture<Long> confirm(MemberId asker, long askersTerm) {
        Leadership lead = state.leadership();
        if (lead == null) {
            return CompletableFuture.completedFuture(UNKNOWN);
        }
        state.readWaitsFor(asker, lead.lastBatch());
        List<MemberId> unheard = lead.voters().stream()
                .filter(voter -> !voter.equals(self) && !(voter.equals(asker) && askersTerm == lead.term())).toList();
        int heard = lead.voters().size() - unheard.size();
        AtomicInteger missing = new AtomicInteger(lead.voters().size() / 2 + 1 - heard);
        if (missing.get() <= 0) {
            return CompletableFuture.completedFuture(lead.lastBatch());
        }
        CompletableFuture<Long> index = new CompletableFuture<>();
        var _ = CompletableFuture.allOf(unheard.stream().filter(state::isWorthAsking)
                .map(voter -> ask(voter, TERM, new byte[0]).thenAccept(term -> {
                    if (term == lead.term() && missing.decrementAndGet() == 0) {
                        index.complete(lead.lastBatch());
                    }
                })).toArray(CompletableFuture<?>[]::new)).thenRun(() -> index.complete(UNKNOWN));
        return index;
    }

    private CompletableFuture<Long> ask(MemberId member, String subject, byte[] question) {
        return messages.<byte[], Long>send(subject, question, Function.identity(),
                answer -> ByteBuffer.wrap(answer).getLong(), member, TIMEOUT).exceptionally(_ -> UNKNOWN);
    }

    private static byte[] encode(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
