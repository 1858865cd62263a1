package dev.roster.console.gateway;

import dev.roster.api.Page;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.kubernetes.ControllerListing;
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
import dev.roster.api.security.GrantsRequest;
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
import dev.roster.client.ApiCall;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.console.gateway.Roster.ListQuery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Roster by HTTP, in the name of one user.
 *
 * @param client with that user's credentials
 */
record ClientRoster(RosterClient client) implements Roster {

    @Override
    public void catchUp() {
        ApiCall call = ApiCall.get("/namespaces").query("consistency", "linearizable");
        Calls.tell(() -> client.retryingFor(Duration.ZERO).api().tell(call));
    }

    @Override
    public Page<String> listNamespaces() {
        return Calls.answer(() -> client.cluster().namespaces());
    }

    @Override
    public Overview overview(String namespace, @Nullable String owner, int limit) {
        ApiCall call = ApiCall.get("/namespaces/{ns}/overview", namespace).query("owner", owner).query("limit", limit);
        return Calls.answer(() -> client.api().ask(call, Overview.class));
    }

    @Override
    public Optional<GlobalOverview> globalOverview(String contains, boolean byName, int offset, int limit,
            int findings) {
        return new Api(client).askIfSupported(ApiCall.get("/overview").query("contains", contains)
                .query("order", byName ? "name" : "need").query("offset", offset).query("limit", limit)
                .query("findings", findings), GlobalOverview.class);
    }

    @Override
    public KeyTrees keyTrees(String namespace) {
        return Calls
                .answer(() -> client.api().ask(ApiCall.get("/namespaces/{ns}/key-trees", namespace), KeyTrees.class));
    }

    @Override
    public List<ControllerStatus> controllers(String namespace) {
        return new Api(client)
                .askIfSupported(ApiCall.get("/namespaces/{namespace}/controllers", namespace), ControllerListing.class)
                .map(ControllerListing::controllers).orElse(List.of());
    }

    @Override
    public RecentChanges recentChanges(String namespace, int limit) {
        ApiCall call = ApiCall.get("/namespaces/{ns}/recent-changes", namespace).query("limit", limit);
        return Calls.answer(() -> client.api().ask(call, RecentChanges.class));
    }

    @Override
    public ClusterStatus cluster() {
        return Calls.answer(() -> client.cluster().status());
    }

    @Override
    public Identity identity() {
        return Calls.answer(() -> client.security().identity());
    }

    @Override
    public Page<Group> listGroups(ListQuery query) {
        return Calls.answer(() -> client.grants().groups(page(query)));
    }

    @Override
    public Group putGroup(String name, GroupRequest request) {
        return Calls.answer(() -> client.grants().putGroup(name, request));
    }

    @Override
    public void deleteGroup(String name) {
        Calls.tell(() -> client.grants().deleteGroup(name));
    }

    @Override
    public Page<HolderGrants> listGrants(String namespace, ListQuery query) {
        return Calls.answer(() -> client.grants().grants(namespace, page(query)));
    }

    @Override
    public Page<HolderGrants> listGrantsOf(String holder, ListQuery query) {
        return Calls.answer(() -> client.grants().grantsOf(holder, page(query)));
    }

    @Override
    public HolderGrants getGrants(String namespace, String holder) {
        return Calls.answer(() -> client.grants().getGrants(namespace, holder));
    }

    @Override
    public void putGrants(String namespace, String holder, List<Grant> grants, long revision) {
        if (grants.isEmpty()) {
            Calls.tell(() -> client.grants().deleteGrants(namespace, holder, revision));
        } else {
            Calls.tell(() -> client.grants().putGrants(namespace, holder, new GrantsRequest(grants, revision)));
        }
    }

    @Override
    public AccessReport whoMay(String namespace, Role role, Grant.@Nullable Kind kind, @Nullable String name) {
        return Calls.answer(() -> client.grants().whoMay(namespace, role, kind, name));
    }

    @Override
    public Quota quota(String namespace) {
        return Calls.answer(() -> client.grants().quota(namespace));
    }

    @Override
    public Quota putQuota(String namespace, Quota quota) {
        return Calls.answer(() -> client.grants().putQuota(namespace, quota));
    }

    @Override
    public Page<Application> listApplications(String namespace, ListQuery query) {
        return Calls.answer(() -> client.grants().applications(namespace, page(query)));
    }

    @Override
    public Application putApplication(String namespace, String name, ApplicationRequest request) {
        return Calls.answer(() -> client.grants().putApplication(namespace, name, request));
    }

    @Override
    public void deleteApplication(String namespace, String name) {
        Calls.tell(() -> client.grants().deleteApplication(namespace, name));
    }

    @Override
    public IssuedToken issueToken(String namespace, String application, ApplicationTokenRequest request) {
        return Calls.answer(() -> client.grants().issueToken(namespace, application, request));
    }

    @Override
    public Page<User> listUsers(ListQuery query) {
        return Calls.answer(() -> client.security().users(page(query)));
    }

    @Override
    public User putUser(String name, UserRequest request) {
        return Calls.answer(() -> client.security().putUser(name, request));
    }

    @Override
    public void deleteUser(String name) {
        Calls.tell(() -> client.security().deleteUser(name));
    }

    @Override
    public Page<Token> listTokens(ListQuery query) {
        return Calls.answer(() -> client.security().tokens(page(query)));
    }

    @Override
    public IssuedToken issueToken(TokenRequest request) {
        return Calls.answer(() -> client.security().issueToken(request));
    }

    @Override
    public Token narrowToken(String id) {
        return Calls.answer(() -> client.grants().narrowToken(id));
    }

    @Override
    public void revokeToken(String id) {
        Calls.tell(() -> client.security().revokeToken(id));
    }

    @Override
    public void revokeOwnToken() {
        Calls.tell(() -> client.security().revokeCurrentToken());
    }

    private static PageRequest page(ListQuery query) {
        return new PageRequest(null, query.limit(), query.cursor());
    }
}
