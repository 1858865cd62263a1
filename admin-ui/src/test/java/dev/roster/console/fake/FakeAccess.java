package dev.roster.console.fake;

import static dev.roster.console.fake.FakeRoster.page;
import static dev.roster.console.fake.FakeRoster.refused;

import dev.roster.api.Page;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.kubernetes.ControllerStatus;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.NamespaceStatus;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.overview.RecentChanges;
import dev.roster.api.registry.ValueCounts;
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
import dev.roster.console.gateway.Roster;
import dev.roster.console.gateway.Roster.ListQuery;
import dev.roster.console.layout.Shells;
import dev.roster.console.session.Rights;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fake server as the holder of a token sees it, or as a user does who shows the password. */
record FakeAccess(FakeRoster server, @Nullable String secret, @Nullable String user,
        String password) implements Roster {

    /** Answers those who have a role everywhere. */
    private <T> T call(Role needed, Supplier<T> answer) {
        return answer(needed, "everywhere", rights -> rights.mayEverywhere(needed), answer);
    }

    /** Answers the admins of a namespace. */
    private <T> T callIn(String namespace, Supplier<T> answer) {
        return answer(Role.ADMIN, "in namespace " + namespace, rights -> rights.may(Role.ADMIN, namespace), answer);
    }

    private <T> T answer(Role needed, String where, Predicate<Rights> enough, Supplier<T> answer) {
        synchronized (server) {
            server.fail();
            if (user != null) {
                server.check(user, password);
            }
            if (!enough.test(rights())) {
                throw refused(403, "forbidden", "role " + needed + " is needed " + where, null);
            }
            return answer.get();
        }
    }

    /** Before a change somebody else may be faster. */
    private void interfere() {
        synchronized (server) {
            server.aboutToChange();
        }
    }

    private <T> T change(Role needed, Supplier<T> answer) {
        interfere();
        return call(needed, answer);
    }

    private Rights rights() {
        Identity identity = identityNow();
        Role everywhere = identity.everywhere();
        return new Rights(identity.role(), everywhere == null ? Role.NONE : everywhere, identity.grants());
    }

    private Identity identityNow() {
        if (user != null) {
            return server.grants.identity(user, Role.ADMIN);
        }
        if (secret == null) {
            return new Identity("anonymous", Role.ADMIN);
        }
        Token token = server.tokens.get(secret);
        if (token == null) {
            throw refused(401, "unauthenticated", "The token is unknown, expired or revoked.", null);
        }
        return server.grants.identity(token.user(), token.role());
    }

    @Override
    public Identity identity() {
        return answer(Role.NONE, "", rights -> true, this::identityNow);
    }

    private String me() {
        return user != null ? user : secret == null ? "anonymous" : server.tokens.get(secret).user();
    }

    /** There is no replica that could lag: it only runs what {@link FakeRoster#atBarrier} was given. */
    @Override
    public void catchUp() {
        server.barrier.run();
    }

    @Override
    public Page<String> listNamespaces() {
        return answer(Role.READER, "somewhere", rights -> rights.highest() != Role.NONE, () -> {
            TreeSet<String> names = new TreeSet<>(server.namespaces);
            names.removeIf(name -> !rights().enter(name));
            return new Page<>(server.revision, List.copyOf(names), null);
        });
    }

    /** Of a namespace with nothing in it: pages about services and items are tested on a real server. */
    @Override
    public Overview overview(String namespace, @Nullable String owner, int limit) {
        return answer(Role.READER, "in " + namespace, rights -> rights.enter(namespace),
                () -> new Overview(namespace, server.revision, new OverviewCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0),
                        List.of(), List.of(), List.of(), 0, List.of(), List.of(), List.of(),
                        new ValueCounts(0, List.of())));
    }

    @Override
    public List<ControllerStatus> controllers(String namespace) {
        return List.of();
    }

    /** Of namespaces with nothing in them, always ordered by name. */
    @Override
    public Optional<GlobalOverview> globalOverview(String contains, boolean byName, int offset, int limit,
            int findings) {
        OverviewCounts none = new OverviewCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        List<NamespaceStatus> all = Stream.concat(Shells.known(rights()).stream(), listNamespaces().items().stream())
                .filter(name -> name.contains(contains)).distinct().sorted()
                .map(name -> new NamespaceStatus(name, none, 0, 0)).toList();
        return Optional.of(new GlobalOverview(server.revision, all.size(), 0, none, List.of(),
                all.stream().skip(offset).limit(limit).toList())).filter(_ -> !server.withoutGlobalOverview);
    }
    @Override
    public KeyTrees keyTrees(String namespace) {
        return answer(Role.READER, "in " + namespace, rights -> rights.enter(namespace),
                () -> new KeyTrees(server.revision, List.of()));
    }

    @Override
    public RecentChanges recentChanges(String namespace, int limit) {
        return answer(Role.READER, "in " + namespace, rights -> rights.enter(namespace),
                () -> new RecentChanges(server.revision, Instant.EPOCH, List.of()));
    }

    @Override
    public ClusterStatus cluster() {
        return call(Role.READER, () -> server.cluster != null
                ? server.cluster
                : new ClusterStatus("0c8d9f61-3b3c-4f0e-9a55-6f1b2f9f3d10", "member-1", "member-1", 1, server.revision,
                        List.of(new ClusterStatus.Member("member-1", "127.0.0.1:7401", true, true))));
    }

    @Override
    public Page<Group> listGroups(ListQuery query) {
        return call(Role.ADMIN, () -> page(server.revision, List.copyOf(server.grants.groups.values()), query));
    }

    @Override
    public Group putGroup(String name, GroupRequest request) {
        return change(Role.ADMIN, () -> server.grants.put(name, request));
    }

    @Override
    public void deleteGroup(String name) {
        change(Role.ADMIN, () -> {
            if (server.grants.groups.remove(name) == null) {
                throw refused(404, "holder-not-found", "no group " + name, null);
            }
            server.grants.delete("group:" + name);
            return name;
        });
    }

    @Override
    public Page<HolderGrants> listGrants(String namespace, ListQuery query) {
        return callIn(namespace, () -> page(server.revision, server.grants.in(namespace), query));
    }

    @Override
    public Page<HolderGrants> listGrantsOf(String holder, ListQuery query) {
        return call(Role.ADMIN, () -> page(server.revision, server.grants.of(holder), query));
    }

    @Override
    public HolderGrants getGrants(String namespace, String holder) {
        return callIn(namespace, () -> server.grants.get(namespace, holder));
    }

    @Override
    public void putGrants(String namespace, String holder, List<Grant> grants, long revision) {
        interfere();
        callIn(namespace, () -> {
            server.grants.put(namespace, holder, grants, revision, me());
            return holder;
        });
    }

    @Override
    public AccessReport whoMay(String namespace, Role role, Grant.@Nullable Kind kind, @Nullable String name) {
        return callIn(namespace, () -> server.grants.whoMay(namespace, role, kind, name));
    }

    @Override
    public Quota quota(String namespace) {
        return callIn(namespace, () -> server.grants.quotas.getOrDefault(namespace, FakeGrants.UNLIMITED));
    }

    @Override
    public Quota putQuota(String namespace, Quota quota) {
        change(Role.ADMIN, () -> server.grants.quotas.put(namespace, quota));
        return quota;
    }

    @Override
    public Page<Application> listApplications(String namespace, ListQuery query) {
        return callIn(namespace, () -> page(server.revision,
                List.copyOf(server.grants.applications.getOrDefault(namespace, Map.of()).values()), query));
    }

    @Override
    public Application putApplication(String namespace, String name, ApplicationRequest request) {
        interfere();
        return callIn(namespace, () -> server.grants.put(namespace, name, request, me()));
    }

    @Override
    public void deleteApplication(String namespace, String name) {
        interfere();
        callIn(namespace, () -> {
            if (server.grants.applications.getOrDefault(namespace, Map.of()).remove(name) == null) {
                throw refused(404, "holder-not-found", "no application " + namespace + ":" + name, null);
            }
            server.grants.delete("application:" + namespace + ":" + name);
            return name;
        });
    }

    @Override
    public IssuedToken issueToken(String namespace, String application, ApplicationTokenRequest request) {
        interfere();
        return callIn(namespace, () -> {
            if (request.renewableFor() != null && user == null) {
                throw refused(403, "forbidden", "renewable tokens must be created with name and password", null);
            }
            return server.issue(me(), namespace, application, request);
        });
    }

    @Override
    public Page<User> listUsers(ListQuery query) {
        return call(Role.ADMIN, () -> page(server.revision, List.copyOf(server.users.values()), query));
    }

    @Override
    public User putUser(String name, UserRequest request) {
        boolean password = request.role() == null && request.secrets() == null && request.secretNamespaces() == null;
        Role needed = name.equals(me()) && password ? Role.NONE : Role.ADMIN;
        return change(needed, () -> server.people.put(name, request, secret != null && name.equals(me())));
    }

    @Override
    public void deleteUser(String name) {
        change(Role.ADMIN, () -> server.people.delete(name));
    }

    @Override
    public Page<Token> listTokens(ListQuery query) {
        return call(Role.NONE, () -> page(server.revision, server.tokens.values().stream()
                .filter(token -> rights().mayEverywhere(Role.ADMIN) || token.user().equals(me())).toList(), query));
    }

    @Override
    public IssuedToken issueToken(TokenRequest request) {
        return change(Role.NONE, () -> {
            if (request.role() != null && request.role().compareTo(rights().highest()) > 0) {
                throw refused(403, "forbidden", "A token may do at most what you may.", null);
            }
            return server.issue(me(), request, rights().highest());
        });
    }

    @Override
    public Token narrowToken(String id) {
        return change(Role.NONE, () -> server.narrow(id));
    }

    @Override
    public void revokeToken(String id) {
        change(Role.NONE, () -> {
            if (!server.tokens.values().removeIf(token -> token.id().equals(id))) {
                throw refused(404, "token-not-found", "No token " + id + ".", null);
            }
            return server.revoked.add(id);
        });
    }

    @Override
    public void revokeOwnToken() {
        call(Role.NONE, () -> server.revoked.add(server.tokens.remove(secret).id()));
    }
}
