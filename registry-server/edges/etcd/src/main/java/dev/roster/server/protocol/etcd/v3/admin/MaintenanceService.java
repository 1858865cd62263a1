package dev.roster.server.protocol.etcd.v3.admin;

import com.google.protobuf.Message;
import dev.roster.etcd.AlarmRequest;
import dev.roster.etcd.DowngradeInfo;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.HashRequest;
import dev.roster.etcd.HashResponse;
import dev.roster.etcd.HeaderResponse;
import dev.roster.etcd.StatusResponse;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.UsageSurvey;
import dev.roster.server.cluster.UsageSurvey.Usage;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.Tree;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.etcd.Ids;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Revision;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The calls of the service Maintenance that report a member's status. */
public final class MaintenanceService implements EtcdService {

    private final ClusterView cluster;
    private final UsageSurvey survey;
    private final Alarms alarms;
    private final Keys keys;
    private final Tree tree;
    private final Headers headers;

    public MaintenanceService(ClusterView cluster, UsageSurvey survey, Alarms alarms, Keys keys, Tree tree,
            Headers headers) {
        this.cluster = cluster;
        this.survey = survey;
        this.alarms = alarms;
        this.keys = keys;
        this.tree = tree;
        this.headers = headers;
    }

    @Override
    public List<Call<?>> calls() {
        return List.of(
                call("Status", "status", EmptyRequest.getDefaultInstance())
                        .blocking(Operation.read("maintenance.status"), (_, _) -> status()),
                call("Alarm", "alarm", AlarmRequest.getDefaultInstance())
                        .blocking(Operation.read("maintenance.alarm"), alarms::answer),
                call("Hash", "hash", EmptyRequest.getDefaultInstance())
                        .unary(Operation.read("maintenance.hash"), (caller, _) -> hash(caller)),
                call("HashKV", "hashkv", HashRequest.getDefaultInstance())
                        .unary(Operation.read("maintenance.hash-kv"), this::hashAt),
                call("Defragment", "defragment", EmptyRequest.getDefaultInstance())
                        .blocking(Operation.read("maintenance.defragment").needs(Role.ADMIN),
                                (caller, _) -> defragment(caller)),
                call("Downgrade", "downgrade", EmptyRequest.getDefaultInstance())
                        .unary(Operation.read("maintenance.downgrade").needs(Role.ADMIN),
                                (caller, _) -> downgrade(caller)));
    }

    /** The revision stands in for the indexes of the log: tools compare them among members, to see who lags. */
    private Message status() {
        ClusterState state = cluster.state();
        Usage usage = survey.own();
        StatusResponse.Builder status = StatusResponse.newBuilder().setHeader(headers.now())
                .setVersion(EtcdMembers.VERSION).setStorageVersion(EtcdMembers.CLUSTER_VERSION)
                .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
                .setDbSizeQuota(usage.state().limit())
                .setDbSize(usage.state().used()).setDbSizeInUse(usage.state().used())
                .setRaftTerm(state.term()).setRaftIndex(state.revision()).setRaftAppliedIndex(state.revision())
                .setIsLearner(
                        state.members().stream().anyMatch(one -> one.id().equals(state.member()) && !one.voter()));
        String leader = state.leader();
        if (leader == null) {
            status.addErrors("etcdserver: no leader");
        } else {
            status.setLeader(Ids.member(leader));
        }
        if (alarms.lacksSpace(usage)) {
            status.addErrors("memberID:" + Ids.member(state.member()) + " alarm:NOSPACE ");
        }
        return status.build();
    }

    private CompletableFuture<Message> hash(Caller caller) {
        return keys.hash(caller, tree, null).thenApply(hash -> response(hash).build());
    }

    private CompletableFuture<Message> hashAt(Caller caller, HashRequest request) {
        return keys.hash(caller, tree, request.getRevision() > 0 ? new Revision(request.getRevision()) : null)
                .thenApply(hash -> response(hash).setCompactRevision(hash.compacted())
                        .setHashRevision(request.getRevision() > 0 ? request.getRevision() : hash.revision().value())
                        .build());
    }

    private HashResponse.Builder response(Keys.Hash hash) {
        return HashResponse.newBuilder().setHeader(headers.at(hash.revision().value())).setHash(hash.value());
    }

    /** The state is in memory and every snapshot is written anew, so there are never free pages to give back. */
    private static Message defragment(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        return HeaderResponse.getDefaultInstance();
    }

    private static CompletableFuture<Message> downgrade(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        return CompletableFuture.failedFuture(AdminException
                .unsupported("the etcd version cannot be changed; to roll Roster back, see docs/operating/upgrade.md"));
    }

    private static <Q extends Message> Call.Signature<Q> call(String method, String path, Q prototype) {
        return Call.named("etcdserverpb.Maintenance/" + method, prototype).at("maintenance/" + path);
    }
}
