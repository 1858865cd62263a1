package dev.roster.console.cluster;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.MemberRequest;
import dev.roster.client.ApiCall;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What an admin can do to the members. */
enum MemberChange {

    ADD, PROMOTE, LEAD, REMOVE;

    static Optional<MemberChange> of(String key) {
        return Stream.of(values()).filter(change -> change.key().equals(key)).findFirst();
    }

    /** Its name in addresses and texts. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether it is worth offering; the leader has the last word. */
    boolean isPossible(String id, ClusterStatus cluster) {
        Optional<ClusterStatus.Member> named = cluster.members().stream().filter(member -> member.id().equals(id))
                .findFirst();
        Optional<ClusterStatus.Member> answering = named.filter(Quorum::counts);
        return cluster.leader() != null && after(id, cluster).spare() >= 0 && switch (this) {
            case ADD -> named.isEmpty();
            case PROMOTE ->
                answering.filter(member -> !member.voter() && !Boolean.TRUE.equals(member.replica())).isPresent();
            case LEAD -> answering.filter(ClusterStatus.Member::voter).isPresent() && !id.equals(cluster.leader());
            case REMOVE -> named.isPresent();
        };
    }

    /** Who would have a vote afterwards. */
    Quorum after(String id, ClusterStatus cluster) {
        return Quorum.of(switch (this) {
            case ADD, LEAD -> cluster.members();
            case REMOVE -> cluster.members().stream().filter(member -> !member.id().equals(id)).toList();
            case PROMOTE -> cluster.members().stream().map(member -> member.id().equals(id)
                    ? new ClusterStatus.Member(id, member.address(), true, Quorum.counts(member))
                    : member).toList();
        });
    }

    ApiCall call(String id) {
        return switch (this) {
            case ADD -> ApiCall.post("/cluster/members").body(new MemberRequest(id));
            case PROMOTE -> ApiCall.post("/cluster/members/{member}/promote", id);
            case LEAD -> ApiCall.put("/cluster/leader").body(new MemberRequest(id));
            case REMOVE -> ApiCall.delete("/cluster/members/{member}", id);
        };
    }
}
