package dev.roster.server.protocol.etcd.v3.keys;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.roster.etcd.CampaignRequest;
import dev.roster.etcd.CampaignResponse;
import dev.roster.etcd.LeaderKey;
import dev.roster.etcd.LeaderRequest;
import dev.roster.etcd.LeaderResponse;
import dev.roster.etcd.LockRequest;
import dev.roster.etcd.LockResponse;
import dev.roster.etcd.ProclaimRequest;
import dev.roster.etcd.ResignRequest;
import dev.roster.etcd.ResponseHeader;
import dev.roster.etcd.UnlockRequest;
import dev.roster.server.kv.KeyElections;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.LeaderWatch;
import dev.roster.server.kv.Tree;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.protocol.etcd.v3.Responses;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.protocol.etcd.v3.StreamHandler;
import dev.roster.server.security.Caller;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Txn;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The services {@code v3lockpb.Lock} and {@code v3electionpb.Election}. Their keys are those that {@code etcdctl lock} and Go's package
 * {@code concurrency} make by themselves, so all of them exclude one another. In etcd these services are clients of KV that pass its
 * errors on without their code: hence UNKNOWN.
 */
public final class ConcurrencyService implements EtcdService {
    private static final ByteString SLASH = ByteString.copyFromUtf8("/");

    private final KeyElections elections;
    private final Keys keys;
    private final Tree tree;
    private final Headers headers;

    /** Serves the locks and elections of a tree. */
    public ConcurrencyService(KeyElections elections, Keys keys, Tree tree, Headers headers) {
        this.elections = elections;
        this.keys = keys;
        this.tree = tree;
        this.headers = headers;
    }

    @Override
    public List<Call<?>> calls() {
        return List.of(
                Call.named("v3lockpb.Lock/Lock", LockRequest.getDefaultInstance()).at("lock/lock")
                        .about(request -> KeyMessages.target(request.getName()))
                        .unary(Operation.write("lock.lock", "key.put").lasting(), this::lock),
                Call.named("v3lockpb.Lock/Unlock", UnlockRequest.getDefaultInstance()).at("lock/unlock")
                        .about(request -> KeyMessages.target(request.getKey()))
                        .unary(Operation.write("lock.unlock", "key.delete").prioritized(WritePriority.INCIDENT),
                                this::unlock),
                Call.named("v3electionpb.Election/Campaign", CampaignRequest.getDefaultInstance())
                        .at("election/campaign")
                        .about(request -> KeyMessages.target(request.getName()))
                        .unary(Operation.write("election.campaign", "key.put").lasting(), this::campaign),
                Call.named("v3electionpb.Election/Proclaim", ProclaimRequest.getDefaultInstance())
                        .at("election/proclaim")
                        .about(request -> KeyMessages.target(request.getLeader().getKey()))
                        .unary(Operation.write("election.proclaim", "key.put"), this::proclaim),
                Call.named("v3electionpb.Election/Resign", ResignRequest.getDefaultInstance()).at("election/resign")
                        .about(request -> KeyMessages.target(request.getLeader().getKey()))
                        .unary(Operation.write("election.resign", "key.delete").prioritized(WritePriority.INCIDENT),
                                this::resign),
                Call.named("v3electionpb.Election/Leader", LeaderRequest.getDefaultInstance()).at("election/leader")
                        .unary(Operation.read("election.leader"), this::leader),
                Call.named("v3electionpb.Election/Observe", LeaderRequest.getDefaultInstance()).at("election/observe")
                        .stream(Operation.read("election.observe"), Observation::new));
    }

    private CompletableFuture<Message> lock(Caller caller, LockRequest request) {
        return answer(
                elections.campaign(caller, tree, prefix(request.getName()), new LeaseId(request.getLease()), null),
                won -> LockResponse.newBuilder().setHeader(headers.at(won.revision().value()))
                        .setKey(KeyMessages.bytes(won.key().key())).build());
    }

    private CompletableFuture<Message> unlock(Caller caller, UnlockRequest request) {
        return keys.commit(caller, tree, Txn.of(new DeleteKeys(key(request.getKey())).withoutPrevious()))
                .thenApply(result -> headers.response(result.revision()));
    }

    private CompletableFuture<Message> campaign(Caller caller, CampaignRequest request) {
        return answer(
                elections.campaign(caller, tree, prefix(request.getName()), new LeaseId(request.getLease()),
                        KeyMessages.value(request.getValue())),
                won -> CampaignResponse.newBuilder().setHeader(headers.at(won.revision().value()))
                        .setLeader(LeaderKey.newBuilder().setName(request.getName())
                                .setKey(KeyMessages.bytes(won.key().key()))
                                .setRev(won.key().created().value()).setLease(won.key().lease().value()))
                        .build());
    }

    private CompletableFuture<Message> proclaim(Caller caller, ProclaimRequest request) {
        requireLeaderField(request.hasLeader());
        LeaderKey leader = request.getLeader();
        return answer(
                elections.proclaim(caller, tree, key(leader.getKey()), leader.getRev(), new LeaseId(leader.getLease()),
                        KeyMessages.value(request.getValue())),
                headers::response);
    }

    private CompletableFuture<Message> resign(Caller caller, ResignRequest request) {
        requireLeaderField(request.hasLeader());
        LeaderKey leader = request.getLeader();
        return elections.resign(caller, tree, key(leader.getKey()), leader.getRev()).thenApply(headers::response);
    }

    private CompletableFuture<Message> leader(Caller caller, LeaderRequest request) {
        return elections.leader(caller, tree, prefix(request.getName())).thenApply(found -> {
            if (found.keys().keys().isEmpty()) {
                throw unknown("election: no leader");
            }
            return leaderResponse(headers.at(found.revision().value()), found.keys().keys().getFirst());
        });
    }

    /** Returns the response to a result. Cancelling it reaches the work, so that a contender whose client has gone leaves the queue. */
    private static <T> CompletableFuture<Message> answer(CompletableFuture<T> work, Function<T, Message> response) {
        CompletableFuture<Message> answer = work.thenApply(response)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        ProblemTable.unwrap(failure) instanceof LeaseNotFoundException
                                ? unknown(Statuses.LEASE_NOT_FOUND.getDescription())
                                : failure));
        var _ = answer.whenComplete((_, _) -> work.cancel(false));
        return answer;
    }

    private static LeaderResponse leaderResponse(ResponseHeader header, KeyValue leader) {
        return LeaderResponse.newBuilder().setHeader(header).setKv(KeyMessages.pair(leader)).build();
    }

    private static Key prefix(ByteString name) {
        return KeyMessages.key(name.concat(SLASH));
    }

    private static Key key(ByteString key) {
        if (key.isEmpty()) {
            throw unknown(Statuses.NO_KEY.getDescription());
        }
        return KeyMessages.key(key);
    }

    private static void requireLeaderField(boolean given) {
        if (!given) {
            throw unknown("\"leader\" field must be provided");
        }
    }

    private static EtcdException unknown(@Nullable String text) {
        return new EtcdException(Status.UNKNOWN.withDescription(text));
    }

    /** Streams the current leader of an election, then each new leader and each proclaimed value. */
    private final class Observation implements StreamHandler<LeaderRequest> {
        private final Caller caller;
        private final Responses responses;
        private @Nullable LeaderWatch watch;

        Observation(Caller caller, Responses responses) {
            this.caller = caller;
            this.responses = responses;
        }

        @Override
        public void onRequest(LeaderRequest request) {
            watch = elections.observe(caller, tree, prefix(request.getName()), () -> responses.execute(this::onReady));
            onReady();
        }

        @Override
        public boolean takesRequests() {
            return watch == null;
        }

        @Override
        public void onReady() {
            while (watch != null && responses.isReady()) {
                Optional<KeyValue> leader = watch.poll();
                if (leader.isEmpty()) {
                    return;
                }
                responses.send(leaderResponse(headers.now(), leader.get()));
            }
        }

        @Override
        public void onClose() {
            if (watch != null) {
                watch.close();
            }
        }
    }
}
