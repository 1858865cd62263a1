package dev.roster.server.store.raft.membership;

import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipChange.AddLearner;
import dev.roster.server.store.raft.MembershipChange.AddReplica;
import dev.roster.server.store.raft.MembershipChange.Promote;
import dev.roster.server.store.raft.MembershipChange.Remove;
import dev.roster.server.store.raft.MembershipChange.RemoveReplica;
import dev.roster.server.store.raft.MembershipChange.TransferLeadership;
import dev.roster.server.store.raft.MembershipRefusedException;
import dev.roster.server.store.raft.MembershipRefusedException.Reason;
import dev.roster.server.store.raft.disk.RecentSyncs;
import dev.roster.server.store.raft.transport.ClusterScope;
import dev.roster.server.store.raft.transport.LeaderCall;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.ClusterCommunicationService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Forwards membership changes to the leader, from any member.
 *
 * <p>A request is one byte for the kind of change, then the member's name. The response is empty on success, else the
 * reason, a line feed and a message. A take-over request is one byte, which says whether a full disk prevents it. One for a faster disk has the leader's
 * sync time, as eight bytes of nanoseconds.
 */
public final class MembershipRelay {

    public static final String CHANGE = "member/change";
    private static final String TAKE_OVER = "member/take-over";
    private static final String TAKE_OVER_IF_FASTER = "member/faster/take-over";
    private static final byte ALWAYS = 0;
    private static final byte IF_ROOM = 1;
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final LeaderCall.Peers peers;
    private final LeaderCall call;
    private final Membership membership;
    private final Executor raftThread;
    private final Supplier<CompletableFuture<?>> takeOver;
    private final BooleanSupplier hasRoom;
    private final RecentSyncs syncs;

    /**
     * Creates the relay.
     *
     * @param membership used on the Raft thread
     * @param takeOver makes this member request leadership from the leader
     * @param hasRoom whether there is room on the disk of this member
     */
    public MembershipRelay(LeaderCall.Peers peers, Membership membership, Executor raftThread,
            Supplier<CompletableFuture<?>> takeOver, BooleanSupplier hasRoom, RecentSyncs syncs) {
        this.syncs = syncs;
        this.peers = peers;
        this.membership = membership;
        this.raftThread = raftThread;
        this.takeOver = takeOver;
        this.hasRoom = hasRoom;
        this.call = new LeaderCall(peers, CHANGE, TIMEOUT,
                question -> CompletableFuture.completedFuture(question)
                        .thenComposeAsync(asked -> membership.afterReplicas(() -> make(decode(asked))), raftThread)
                        .handle(MembershipRelay::answer));
    }

    /** Starts handling requests from other members. */
    public void open() {
        call.open();
        var _ = peers.communication().<byte[], byte[]>subscribe(TAKE_OVER, Function.identity(),
                this::takeOver, Function.identity());
        var _ = peers.communication().<ByteBuffer, byte[]>subscribe(TAKE_OVER_IF_FASTER, ByteBuffer::wrap,
                question -> syncs.areMuchFasterThan(Duration.ofNanos(question.getLong()))
                        ? takeOver(new byte[]{IF_ROOM})
                        : CompletableFuture
                                .failedFuture(new IllegalStateException("the disk of this member is not much faster")),
                Function.identity());
    }

    private CompletableFuture<byte[]> takeOver(byte[] question) {
        boolean onlyIfRoom = question.length > 0 && question[0] == IF_ROOM;
        return onlyIfRoom && !hasRoom.getAsBoolean()
                ? CompletableFuture.failedFuture(new IllegalStateException("the disk of this member is nearly full"))
                : takeOver.get().thenApply(done -> new byte[0]);
    }

    /**
     * Has the leader make a change.
     *
     * @return completed when it is committed; fails with {@link MembershipRefusedException} when it was not made, and
     *     with {@link dev.roster.server.store.StoreException.StoreUnavailableException} when there is no leader, or it
     *     did not respond in time
     */
    public CompletableFuture<Void> change(MembershipChange change) {
        return call.ask(encode(change)).thenAccept(MembershipRelay::throwRefusal);
    }

    private static void throwRefusal(byte[] answer) {
        if (answer.length > 0) {
            String[] refusal = new String(answer, StandardCharsets.UTF_8).split("\n", 2);
            throw new CompletionException(new MembershipRefusedException(Reason.valueOf(refusal[0]), refusal[1]));
        }
    }

    /** Like {@link #change}, for a member that has not joined. Fails unless the member that is asked leads. */
    static CompletableFuture<Void> ask(ClusterCommunicationService messages, UUID cluster, MemberId asked,
            MembershipChange change) {
        return messages.<byte[], byte[]>send(ClusterScope.scoped(cluster, CHANGE), encode(change), Function.identity(),
                Function.identity(), asked, TIMEOUT).thenAccept(response -> {
                    if (response[0] != LeaderCall.LEADS) {
                        throw new MembershipRefusedException(Reason.LEADER_CHANGED, asked.id() + " is not the leader");
                    }
                    throwRefusal(Arrays.copyOfRange(response, 1, response.length));
                });
    }

    private CompletableFuture<Void> make(MembershipChange change) {
        return switch (change) {
            case AddLearner add -> membership.add(add);
            case AddReplica add -> membership.addReplica(add);
            case RemoveReplica remove -> membership.removeReplica(remove);
            case Promote promote -> membership.promote(promote);
            case Remove remove when membership.isSelf(remove.member()) -> leaveOffice();
            case Remove remove -> membership.remove(remove);
            case TransferLeadership transfer -> transfer(transfer);
        };
    }

    private CompletableFuture<Void> leaveOffice() {
        List<MemberId> successors = membership.successors();
        return successors.isEmpty()
                ? refused(Reason.MAJORITY_AT_RISK, "this member is the leader, and no other voter is reachable")
                : handOver(successors.getFirst()).thenComposeAsync(done -> refused(Reason.LEADER_CHANGED,
                        "it was the leader and has handed over to " + successors.getFirst().id()), raftThread);
    }

    private CompletableFuture<Void> transfer(TransferLeadership transfer) {
        if (membership.isSelf(transfer.member())) {
            return refused(Reason.NOTHING_TO_DO, transfer.member() + " leads already");
        }
        return membership.find(transfer.member())
                .map(member -> switch (member.getType()) {
                    case ACTIVE -> handOver(member.memberId());
                    case PROMOTABLE -> MembershipRelay.<Void>refused(Reason.NO_REPLICAS,
                            transfer.member() + " is a read replica and can't lead");
                    default -> MembershipRelay.<Void>refused(Reason.UNKNOWN_MEMBER,
                            transfer.member() + " is a learner and can't lead");
                })
                .orElseGet(() -> refused(Reason.UNKNOWN_MEMBER, "there is no member " + transfer.member()));
    }

    /**
     * Transfers leadership to a voter that has disk space.
     *
     * @return whether one took over; also false if this member is not the leader
     */
    public CompletableFuture<Boolean> handOver() {
        return offer(TAKE_OVER, new byte[]{IF_ROOM});
    }

    /** Like {@link #handOver}, to a voter whose disk is much faster. */
    public CompletableFuture<Boolean> handOverToFaster() {
        return offer(TAKE_OVER_IF_FASTER, ByteBuffer.allocate(Long.BYTES).putLong(syncs.fastest().toNanos()).array());
    }

    private CompletableFuture<Boolean> offer(String subject, byte[] condition) {
        return CompletableFuture.completedFuture(membership).thenApplyAsync(Membership::successors, raftThread)
                .thenCompose(voters -> offer(voters, subject, condition));
    }

    /**
     * Transfers leadership to another voter, preferably one that has disk space.
     *
     * @return whether one took over
     */
    public CompletableFuture<Boolean> resign() {
        return handOver().thenComposeAsync(took -> {
            List<MemberId> successors = membership.successors();
            return took || successors.isEmpty()
                    ? CompletableFuture.completedFuture(took)
                    : handOver(successors.getFirst()).handle((done, error) -> error == null);
        }, raftThread);
    }

    private CompletableFuture<Boolean> offer(List<MemberId> voters, String subject, byte[] condition) {
        return voters.isEmpty()
                ? CompletableFuture.completedFuture(false)
                : handOver(voters.getFirst(), subject, condition).handle((done, error) -> error == null)
                        .thenCompose(took -> took
                                ? CompletableFuture.completedFuture(true)
                                : offer(voters.subList(1, voters.size()), subject, condition));
    }

    private CompletableFuture<Void> handOver(MemberId to) {
        return handOver(to, TAKE_OVER, new byte[]{ALWAYS});
    }

    /** Asks a voter to take over. It then requests leadership, so that all is committed before this one steps down. */
    private CompletableFuture<Void> handOver(MemberId to, String subject, byte[] condition) {
        return peers.communication().<byte[], byte[]>send(subject, condition, Function.identity(),
                Function.identity(), to, TIMEOUT).handle((done, error) -> {
                    if (error != null) {
                        throw new CompletionException(new MembershipRefusedException(Reason.LEADER_CHANGED,
                                to.id() + " did not become the leader: it does not respond, or another was elected"));
                    }
                    return null;
                });
    }

    private static <T> CompletableFuture<T> refused(Reason reason, String message) {
        return CompletableFuture.failedFuture(new MembershipRefusedException(reason, message));
    }

    private static byte[] answer(Void done, Throwable error) {
        if (error == null) {
            return new byte[0];
        }
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (!(cause instanceof MembershipRefusedException refused)) {
            throw new CompletionException(cause);
        }
        return (refused.reason().name() + "\n" + refused.getMessage()).getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] encode(MembershipChange change) {
        byte kind = switch (change) {
            case AddLearner add -> 0;
            case Promote promote -> 1;
            case Remove remove -> 2;
            case TransferLeadership transfer -> 3;
            case AddReplica add -> 4;
            case RemoveReplica remove -> 5;
        };
        byte[] name = change.member().getBytes(StandardCharsets.UTF_8);
        byte[] question = new byte[1 + name.length];
        question[0] = kind;
        System.arraycopy(name, 0, question, 1, name.length);
        return question;
    }

    private static MembershipChange decode(byte[] question) {
        String member = new String(Arrays.copyOfRange(question, 1, question.length), StandardCharsets.UTF_8);
        return switch (question[0]) {
            case 0 -> new AddLearner(member);
            case 1 -> new Promote(member);
            case 2 -> new Remove(member);
            case 3 -> new TransferLeadership(member);
            case 4 -> new AddReplica(member);
            case 5 -> new RemoveReplica(member);
            default -> throw new IllegalArgumentException("change of kind " + question[0]);
        };
    }
}
