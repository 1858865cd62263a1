package dev.roster.server.protocol.etcd.v3.admin;

import com.google.protobuf.Message;
import dev.roster.etcd.HeaderResponse;
import dev.roster.etcd.MemberAddRequest;
import dev.roster.etcd.MemberChangeRequest;
import dev.roster.etcd.MemberListRequest;
import dev.roster.etcd.MembersResponse;
import dev.roster.etcd.MoveLeaderRequest;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.EtcdMembers;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The service Cluster, and the one call of Maintenance that is about {@linkplain EtcdMembers members}. */
public final class ClusterService implements EtcdService {

    private final EtcdMembers members;
    private final ReadFence fence;
    private final Headers headers;

    public ClusterService(EtcdMembers members, ReadFence fence, Headers headers) {
        this.members = members;
        this.fence = fence;
        this.headers = headers;
    }

    @Override
    public List<Call<?>> calls() {
        return List.of(
                Call.named("etcdserverpb.Cluster/MemberList", MemberListRequest.getDefaultInstance())
                        .at("cluster/member/list")
                        .blocking(Operation.read("cluster.member-list").open(),
                                (_, request) -> list(request.getLinearizable())),
                Call.named("etcdserverpb.Cluster/MemberAdd", MemberAddRequest.getDefaultInstance())
                        .at("cluster/member/add")
                        .blocking(Operation.audited("cluster.member-add", "member.add").needs(Role.ADMIN), this::add),
                change("MemberUpdate", "update", Operation.read("cluster.member-update"),
                        (caller, request) -> members.update(caller, request.getID(), request.getPeerURLsList())),
                change("MemberRemove", "remove", Operation.audited("cluster.member-remove", "member.remove"),
                        (caller, request) -> members.remove(caller, request.getID())),
                change("MemberPromote", "promote", Operation.audited("cluster.member-promote", "member.promote"),
                        (caller, request) -> members.promote(caller, request.getID())),
                Call.named("etcdserverpb.Maintenance/MoveLeader", MoveLeaderRequest.getDefaultInstance())
                        .at("maintenance/transfer-leadership").about(request -> target(request.getTargetID()))
                        .blocking(Operation.audited("maintenance.move-leader", "cluster.lead").needs(Role.ADMIN),
                                this::moveLeader));
    }

    private Call<?> change(String method, String path, Operation operation,
            BiConsumer<Caller, MemberChangeRequest> work) {
        return Call.named("etcdserverpb.Cluster/" + method, MemberChangeRequest.getDefaultInstance())
                .at("cluster/member/" + path).about(request -> target(request.getID()))
                .blocking(operation.needs(Role.ADMIN), (caller, request) -> {
                    work.accept(caller, request);
                    return list(false);
                });
    }

    private Message list(boolean linearizable) {
        fence.await(linearizable, 0);
        MembersResponse.Builder response = MembersResponse.newBuilder().setHeader(headers.at(0));
        for (EtcdMembers.Member member : members.list()) {
            response.addMembersBuilder().setID(member.id()).setName(member.name()).addAllPeerURLs(member.peerUrls())
                    .addAllClientURLs(member.clientUrls()).setIsLearner(member.learner());
        }
        return response.build();
    }

    private Message add(Caller caller, MemberAddRequest request) {
        throw members.refusalToAdd(caller, request.getPeerURLsList());
    }

    private Message moveLeader(Caller caller, MoveLeaderRequest request) {
        members.lead(caller, request.getTargetID());
        return HeaderResponse.getDefaultInstance();
    }

    private static Map<String, String> target(long id) {
        return Map.of("member", Long.toHexString(id));
    }
}
