package dev.roster.console.gateway;

import dev.roster.api.Page;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.kubernetes.ControllerStatus;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.RecentChanges;
import dev.roster.api.security.AccessReport;
import dev.roster.api.security.Application;
import dev.roster.api.security.ApplicationRequest;
import dev.roster.api.security.ApplicationTokenRequest;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Grant.Kind;
import dev.roster.api.security.Group;
import dev.roster.api.security.GroupRequest;
import dev.roster.api.security.HolderGrants;
import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Quota;
import dev.roster.api.security.Role;
import dev.roster.api.security.Token;
import dev.roster.api.security.TokenRequest;
import dev.roster.api.security.User;
import dev.roster.api.security.UserRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Roster in the name of one user, as far as the frame, the overview and the pages about access need it; other pages take
 * {@link Api}. Safe for concurrent use; every method blocks and throws
 * {@link RefusedException} or {@link ServerAwayException}.
 */
public interface Roster {

    /** Returns when later reads show every write that was acknowledged before, by any member. Needs a quorum. */
    void catchUp();

    /** Names of the namespaces that hold anything, in order. */
    Page<String> listNamespaces();

    /**
     * What needs attention in a namespace, and what is under way.
     *
     * @param owner whose, null for everybody's
     * @param limit of each list; 0 for the numbers alone
     */
    Overview overview(String namespace, @Nullable String owner, int limit);

    /**
     * What needs attention in all namespaces; empty if the server is too old to report it.
     *
     * @param contains text that the names of the namespaces must contain
     * @param byName whether namespaces are ordered by name, instead of the worst first
     * @param offset namespaces to skip
     * @param limit most namespaces
     * @param findings most findings
     */
    Optional<GlobalOverview> globalOverview(String contains, boolean byName, int offset, int limit, int findings);

    /** The Kubernetes controllers of a namespace; none with a server of an earlier release. */
    List<ControllerStatus> controllers(String namespace);

    /** What has changed last in a namespace. */
    RecentChanges recentChanges(String namespace, int limit);

    /** How many keys each tree of a namespace has. */
    KeyTrees keyTrees(String namespace);

    /** The cluster as the answering member sees it. */
    ClusterStatus cluster();

    /** Who the user is, and what they may do where. */
    Identity identity();

    /** Groups by name. The prefix of the query is not used. */
    Page<Group> listGroups(ListQuery query);

    /** Makes or changes a group; refused with {@code conflict} when others have changed it. */
    Group putGroup(String name, GroupRequest request);

    /** Deletes a group with all that it was granted. */
    void deleteGroup(String name);

    /** Who was granted what in a namespace. The prefix of the query is not used. */
    Page<HolderGrants> listGrants(String namespace, ListQuery query);

    /** What somebody was granted in all namespaces; of a user, that of the groups too. The prefix of the query is not used. */
    Page<HolderGrants> listGrantsOf(String holder, ListQuery query);

    /** What somebody was granted in a namespace; refused with {@code holder-not-found} when that is nothing. */
    HolderGrants getGrants(String namespace, String holder);

    /**
     * Says what somebody may do in a namespace, instead of what was granted before.
     *
     * @param grants all of them; none takes everything away
     * @param revision that of the grants that are to be replaced, 0 for none; refused with {@code conflict} when there are others
     */
    void putGrants(String namespace, String holder, List<Grant> grants, long revision);

    /** Who may do something, and why. */
    AccessReport whoMay(String namespace, Role role, Grant.@Nullable Kind kind, @Nullable String name);

    /** How much a namespace may have. */
    Quota quota(String namespace);

    /** Sets how much a namespace may have. */
    Quota putQuota(String namespace, Quota quota);

    /** Applications of a namespace by name. The prefix of the query is not used. */
    Page<Application> listApplications(String namespace, ListQuery query);

    /** Makes or changes an application. */
    Application putApplication(String namespace, String name, ApplicationRequest request);

    /** Deletes an application with its tokens and grants. */
    void deleteApplication(String namespace, String name);

    /** Issues a token of an application; its secret is in the answer and nowhere else. */
    IssuedToken issueToken(String namespace, String application, ApplicationTokenRequest request);

    /** Users by name. */
    Page<User> listUsers(ListQuery query);

    /** Makes or changes a user. */
    User putUser(String name, UserRequest request);

    /** Deletes a user. */
    void deleteUser(String name);

    /** The user's own tokens; everybody's for an admin. */
    Page<Token> listTokens(ListQuery query);

    /** Issues a token; its secret is in the answer and nowhere else. */
    IssuedToken issueToken(TokenRequest request);

    /** Takes from a token what it was not used for. */
    Token narrowToken(String id);

    /** Revokes a token. */
    void revokeToken(String id);

    /** Revokes the token that this access uses. */
    void revokeOwnToken();

    /**
     * Which part of a list is wanted.
     *
     * @param limit most entries of the page, 1 to 1,000
     * @param cursor from the page before, null for the first page
     */
    record ListQuery(int limit, @Nullable String cursor) {
        /** The largest limit. */
        public static final int MAX_LIMIT = 1_000;

        /** The page after {@code cursor}. */
        public ListQuery after(@Nullable String next) {
            return new ListQuery(limit, next);
        }
    }
}
