package dev.roster.server.protocol.etcd;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.Members;
import dev.roster.server.cluster.Members.MemberChangeRefusedException;
import dev.roster.server.protocol.ClientUrls;
import dev.roster.server.protocol.etcd.AdminException.Reason;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.net.URL;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Maps Roster's members to etcd's. Changes require a server-wide admin. Thread-safe; methods block. */
public final class EtcdMembers {

    /** The etcd version that members report. Clients select calls and paths by it, so it is not Roster's own. */
    public static final String VERSION = "3.6.5";

    /** What etcd reports as the version of its cluster and of its storage: {@link #VERSION} without the patch level. */
    public static final String CLUSTER_VERSION = "3.6.0";

    private static final Pattern URL = Pattern.compile("(https?|unixs?)://[^/\\s]+:\\d+");

    private final ClusterView cluster;
    private final Members members;
    private final ClientUrls clientUrls;

    /**
     * A member.
     *
     * @param name empty if it has never been seen, which clients read as not started
     * @param peerUrls its member port, as the URL that etcd's tools expect, though it serves no HTTP; empty if it has
     *     never been seen
     * @param clientUrls empty if it has never reported its etcd client URL
     */
    public record Member(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {

        private static Member of(ClusterMember member, @Nullable String clientUrl) {
            return new Member(Ids.member(member.id()), member.address() == null ? "" : member.id(),
                    EtcdMembers.peerUrls(member),
                    clientUrl == null ? List.of() : List.of(clientUrl), !member.voter());
        }
    }

    public EtcdMembers(ClusterView cluster, Members members, ClientUrls clientUrls) {
        this.cluster = cluster;
        this.members = members;
        this.clientUrls = clientUrls;
    }

    /** Lists the members by id. Needs no permission, since clients discover their servers with it. */
    public List<Member> list() {
        List<ClusterMember> all = cluster.state().members();
        Map<String, String> urls = clientUrls.of(all);
        return all.stream().map(member -> Member.of(member, urls.get(member.id())))
                .sorted(Comparator.comparingLong(Member::id)).toList();
    }

    /** Returns the leader, empty while this member knows none. */
    public Optional<Member> leader() {
        String leader = cluster.state().leader();
        return list().stream().filter(member -> leader != null && member.id() == Ids.member(leader)).findFirst();
    }

    /** Returns the error for adding a member: etcd's request has only addresses, and Roster needs a name. */
    public AdminException refusalToAdd(Caller caller, List<String> peerUrls) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        return flawOf(peerUrls).orElseGet(() -> AdminException
                .unsupported(
                        "a member is added by its name, which etcd's clients do not send; use 'bin/roster members add NAME'"));
    }

    /** Accepts a member's current address and rejects any other: addresses are set by properties. */
    public void update(Caller caller, long id, List<String> peerUrls) {
        if (!peerUrls(toChange(caller, id, Reason.MEMBER_NOT_FOUND)).equals(peerUrls)) {
            throw flawOf(peerUrls).orElseGet(() -> AdminException
                    .unsupported(
                            "the address of a member is a setting; change it in roster.cluster.members and restart the member"));
        }
    }

    /** Takes a member out. */
    public void remove(Caller caller, long id) {
        ClusterMember member = toChange(caller, id, Reason.MEMBER_NOT_FOUND);
        List<ClusterMember> rest = cluster.state().members().stream()
                .filter(other -> other.voter() && !other.id().equals(member.id())).toList();
        if (rest.stream().filter(ClusterMember::reachable).count() <= rest.size() / 2) {
            throw new AdminException(Reason.MAJORITY_AT_RISK);
        }
        change(() -> members.remove(member.id()), AdminException::unsupported);
        AuditContext.note("member " + member.id(), member.role(), "none");
    }

    /** Gives a vote to a learner. */
    public void promote(Caller caller, long id) {
        ClusterMember member = toChange(caller, id, Reason.MEMBER_NOT_FOUND);
        if (member.voter()) {
            throw new AdminException(Reason.NOT_A_LEARNER);
        }
        // Tools retry on this error, which resolves every remaining conflict.
        change(() -> members.promote(member.id()), _ -> new AdminException(Reason.LEARNER_NOT_READY));
        AuditContext.note("member " + member.id(), "learner", "voter");
    }

    /** Makes a voter the leader, unless it is. */
    public void lead(Caller caller, long id) {
        ClusterMember member = toChange(caller, id, Reason.BAD_TRANSFEREE);
        if (!member.voter()) {
            throw new AdminException(Reason.BAD_TRANSFEREE);
        }
        String before = cluster.state().leader();
        if (!member.id().equals(before)) {
            change(() -> members.lead(member.id()), AdminException::unsupported);
            AuditContext.note("leader", Objects.toString(before, "none"), member.id());
        }
    }

    private ClusterMember toChange(Caller caller, long id, Reason ifUnknown) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        return cluster.state().members().stream().filter(member -> Ids.member(member.id()) == id).findFirst()
                .orElseThrow(() -> new AdminException(ifUnknown));
    }

    private static void change(Runnable change, Function<String, AdminException> conflict) {
        try {
            change.run();
        } catch (MemberChangeRefusedException e) {
            throw switch (e.reason()) {
                case UNKNOWN_MEMBER, INVALID_NAME -> new AdminException(Reason.MEMBER_NOT_FOUND);
                case CONFLICT -> conflict.apply(e.getMessage());
            };
        }
    }

    private Optional<AdminException> flawOf(List<String> urls) {
        if (urls.isEmpty() || !urls.stream().allMatch(URL.asMatchPredicate())) {
            return Optional.of(new AdminException(Reason.INVALID_URLS));
        }
        return cluster.state().members().stream().flatMap(member -> peerUrls(member).stream()).filter(urls::contains)
                .findAny()
                .map(_ -> new AdminException(Reason.PEER_URL_EXISTS));
    }

    private static List<String> peerUrls(ClusterMember member) {
        return member.address() == null ? List.of() : List.of("http://" + member.address());
    }
}
