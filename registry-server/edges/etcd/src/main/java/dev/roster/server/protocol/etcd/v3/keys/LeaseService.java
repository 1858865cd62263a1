package dev.roster.server.protocol.etcd.v3.keys;

import com.google.protobuf.Message;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.LeaseGrantRequest;
import dev.roster.etcd.LeaseLeasesResponse;
import dev.roster.etcd.LeaseRef;
import dev.roster.etcd.LeaseResponse;
import dev.roster.etcd.LeaseTimeToLiveRequest;
import dev.roster.etcd.LeaseTimeToLiveResponse;
import dev.roster.etcd.ResponseHeader;
import dev.roster.server.kv.KeyLeases;
import dev.roster.server.kv.Tree;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.security.Caller;
import dev.roster.server.store.LeaseId;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The service {@code etcdserverpb.Lease}. */
public final class LeaseService implements EtcdService {

    /** As in etcd: a shorter time to live is raised, a longer one rejected. */
    private static final long LEAST_SECONDS = 2;
    /** Limit (Key-value store): Longest time to live of a lease, in seconds. */
    private static final long MOST_SECONDS = 9_000_000_000L;

    private final KeyLeases leases;
    private final Tree tree;
    private final Headers headers;

    /** Serves the leases of a tree. */
    public LeaseService(KeyLeases leases, Tree tree, Headers headers) {
        this.leases = leases;
        this.tree = tree;
        this.headers = headers;
    }

    @Override
    public List<Call<?>> calls() {
        return List.of(
                Call.named("etcdserverpb.Lease/LeaseGrant", LeaseGrantRequest.getDefaultInstance()).at("lease/grant")
                        .unary(Operation.write("lease.grant", "key.grant-lease"), this::grant),
                Call.named("etcdserverpb.Lease/LeaseRevoke", LeaseRef.getDefaultInstance())
                        .at("lease/revoke", "kv/lease/revoke")
                        .about(request -> Map.of("lease", Long.toHexString(request.getID())))
                        .unary(Operation.write("lease.revoke", "key.revoke-lease"), this::revoke),
                Call.named("etcdserverpb.Lease/LeaseKeepAlive", LeaseRef.getDefaultInstance()).at("lease/keepalive")
                        .stream(Operation.unaudited("lease.keep-alive"),
                                (caller, responses) -> new KeepAliveStream(lease -> keepAlive(caller, lease),
                                        responses))
                        .asRenewal(),
                Call.named("etcdserverpb.Lease/LeaseTimeToLive", LeaseTimeToLiveRequest.getDefaultInstance())
                        .at("lease/timetolive", "kv/lease/timetolive")
                        .unary(Operation.read("lease.time-to-live"), this::timeToLive),
                Call.named("etcdserverpb.Lease/LeaseLeases", EmptyRequest.getDefaultInstance())
                        .at("lease/leases", "kv/lease/leases")
                        .unary(Operation.read("lease.list"), (caller, _) -> list(caller)));
    }

    private CompletableFuture<Message> grant(Caller caller, LeaseGrantRequest request) {
        if (request.getTTL() > MOST_SECONDS) {
            throw new EtcdException(Status.Code.OUT_OF_RANGE, "etcdserver: too large lease TTL");
        }
        Duration ttl = Duration.ofSeconds(Math.max(request.getTTL(), LEAST_SECONDS));
        return leases.grant(caller, tree, new LeaseId(request.getID()), ttl)
                .thenApply(granted -> LeaseResponse.newBuilder().setHeader(headers.at(granted.revision().value()))
                        .setID(granted.id().value()).setTTL(granted.ttl().toSeconds()).build());
    }

    private CompletableFuture<Message> revoke(Caller caller, LeaseRef lease) {
        return leases.revoke(caller, tree, new LeaseId(lease.getID())).thenApply(headers::response);
    }

    private CompletableFuture<Message> keepAlive(Caller caller, LeaseRef lease) {
        long id = lease.getID();
        // Taken before the lease is found alive, so a watch from this revision cannot miss its expiry.
        ResponseHeader header = headers.now();
        return leases.keepAlive(caller, tree, new LeaseId(id))
                .thenApply(ttl -> LeaseResponse.newBuilder().setHeader(header)
                        .setID(id).setTTL(ttl.orElse(Duration.ZERO).toSeconds()).build());
    }

    private CompletableFuture<Message> timeToLive(Caller caller, LeaseTimeToLiveRequest request) {
        return leases.status(caller, tree, new LeaseId(request.getID()), request.getKeys()).thenApply(found -> {
            LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder().setHeader(headers.now())
                    .setID(request.getID()).setTTL(-1);
            found.ifPresent(status -> response.setTTL(status.remaining().toSeconds())
                    .setGrantedTTL(status.lease().ttl().toSeconds())
                    .addAllKeys(status.keys().stream().map(KeyMessages::bytes).toList()));
            return response.build();
        });
    }

    private CompletableFuture<Message> list(Caller caller) {
        return leases.list(caller, tree).thenApply(ids -> LeaseLeasesResponse.newBuilder().setHeader(headers.now())
                .addAllLeases(ids.stream().map(id -> LeaseRef.newBuilder().setID(id.value()).build()).toList())
                .build());
    }
}
