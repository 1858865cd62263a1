package dev.roster.console.fake;

import dev.roster.api.Problem;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.ClusterUsage;
import dev.roster.api.environment.Environment;
import dev.roster.api.kubernetes.ControllerListing;
import dev.roster.api.kv.KeyTrees;
import dev.roster.api.overview.Activity;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.api.overview.NamespaceStatus;
import dev.roster.api.overview.Overview;
import dev.roster.api.overview.OverviewCounts;
import dev.roster.api.overview.RecentChanges;
import dev.roster.api.registry.ValueCounts;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Permissions;
import dev.roster.api.security.Permissions.HeldPermission;
import dev.roster.api.security.Permissions.NamespacePermissions;
import dev.roster.api.security.Role;
import dev.roster.api.security.Token;
import dev.roster.api.security.User;
import dev.roster.console.gateway.AccessToken;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.ServerAwayException;
import dev.roster.console.gateway.SessionStore;
import dev.roster.console.gateway.StubApi;
import dev.roster.console.session.Rights;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponents;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * A stub for what a real server cannot be made to do: be unreachable, or fail in a chosen way.
 * It signs users in and has empty namespaces; any other path is {@code not-found}. Test pages against the real server
 * instead ({@code ConsoleTest} in its module).
 */
public final class FakeRoster implements Gateway {
    private static final OverviewCounts NONE = new OverviewCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0,
            0,
            0, 0, 0);

    private final InstantSource clock;
    private final Map<String, User> users = new TreeMap<>();
    private final Map<String, String> passwords = new TreeMap<>();
    private final Map<String, Token> tokens = new TreeMap<>();
    private final List<String> revoked = new ArrayList<>();

    /** Namespaces that hold something. */
    public final Set<String> namespaces = new HashSet<>();
    private final Map<String, Map<String, NamespaceGrants>> grants = new TreeMap<>();
    private final Map<String, Object> responses = new TreeMap<>();
    private final FakeSessions sessions = new FakeSessions(this);
    private boolean withoutSessions;
    private long revision = 1;
    private volatile Runnable barrier = () -> {};
    private int failures;
    private boolean open;
    private @Nullable RuntimeException failure;

    /** Starts with one admin, {@code admin}/{@code correct horse battery}. */
    public FakeRoster(InstantSource clock) {
        this.clock = clock;
        addUser("admin", Role.ADMIN, "correct horse battery");
        setCluster(new ClusterStatus(null, "member-1", "member-1", 1, 1,
                List.of(new ClusterStatus.Member("member-1", "127.0.0.1:7401", true, true)), null, null, null, null));
        respond("GET /namespaces/*/key-trees", new KeyTrees(1, List.of()));
        respond("GET /namespaces/*/recent-changes", new RecentChanges(1, Instant.EPOCH, List.of()));
        respond("GET /namespaces/*/activity", new Activity(1, Instant.EPOCH, List.of(), null, null));
        respond("GET /namespaces/*/controllers", new ControllerListing(List.of()));
        respond("GET /cluster/usage", new ClusterUsage(List.of()));
        respond("GET /namespaces/*/grants", List.of());
        respond("GET /groups", List.of());
        respond("GET /tokens", List.of());
    }

    /** Adds a user. */
    public synchronized void addUser(String name, Role role, String password) {
        users.put(name, new User(name, role == Role.NONE ? null : role, clock.instant(), false, List.of()));
        passwords.put(name, password);
        revision++;
    }

    /** From now on everything throws {@code wanted}; null ends it. */
    public synchronized void failWith(@Nullable RuntimeException wanted) {
        failure = wanted;
    }

    /** From now on no request is answered. */
    public void goAway() {
        failWith(new ServerAwayException("127.0.0.1:7400: connection refused", false, null));
    }

    /** Sets the response to a method and path, in which a star stands for the namespace. A page is given as a list. */
    public synchronized void respond(String route, Object response) {
        responses.put(route, response);
    }

    /** Replaces what the identity of a user reports for a namespace. */
    public synchronized void grant(String user, String namespace, Grant grant) {
        grants.computeIfAbsent(user, _ -> new TreeMap<>()).put(namespace,
                new NamespaceGrants(namespace, List.of(grant)));
    }

    /** From now on {@code event} happens at each read barrier. */
    public void atBarrier(Runnable event) {
        barrier = event;
    }

    /** Whether callers without credentials are admins. */
    public synchronized void setOpen(boolean isOpen) {
        open = isOpen;
    }

    /** What the cluster looks like; a single leader otherwise. */
    public synchronized void setCluster(ClusterStatus status) {
        respond("GET /cluster", status);
    }

    /** Ids of the tokens that were revoked, in order. */
    public synchronized List<String> revoked() {
        return List.copyOf(revoked);
    }

    /** Ends every token, as if an admin had revoked them. */
    public synchronized void endTokens() {
        tokens.clear();
    }

    @Override
    public synchronized Optional<Identity> anonymous() {
        fail();
        return open ? Optional.of(new Identity("anonymous", Role.ADMIN, Role.ADMIN, List.of())) : Optional.empty();
    }

    @Override
    public synchronized IssuedToken signIn(String user, String password, Duration ttl) {
        check(user, password);
        String id = "t" + (++revision);
        Token token = new Token(id, user, identity(user).role(), "console", clock.instant(), clock.instant().plus(ttl),
                false, List.of(), null, List.of(), null, null);
        tokens.put("rst_secret-of-" + id, token);
        return new IssuedToken("rst_secret-of-" + id, token);
    }

    synchronized void check(String user, String password) {
        fail();
        if (failures >= 5) {
            throw refused(429, "too-many-requests", "Too many failed attempts.", Duration.ofSeconds(42));
        }
        if (!password.equals(passwords.get(user))) {
            failures++;
            throw refused(401, "unauthenticated", "Wrong name or password.", null);
        }
        failures = 0;
    }

    @Override
    public Api api(@Nullable AccessToken token) {
        return new StubApi(request -> {
            if (request.endsWith("consistency=linearizable")) {
                barrier.run();
            }
            Identity caller = caller(token);
            if (request.equals("DELETE /tokens/current")) {
                revokeIfPresent(token);
                return "";
            }
            return response(request, caller);
        }).api();
    }

    @Override
    public Api api(String user, String password) {
        return new StubApi(request -> {
            check(user, password);
            return response(request, identity(user));
        }).api();
    }

    @Override
    public SessionStore sessions() {
        return sessions;
    }

    /** From now on it rejects new sessions, as a server does whose sessions take all of their space. */
    public synchronized void storeNoSessions() {
        withoutSessions = true;
    }

    synchronized void checkSessions() {
        fail();
    }

    synchronized void checkRoomForSession() {
        fail();
        if (withoutSessions) {
            throw refused(409, "conflict", "The console sessions take all of their space.", null);
        }
    }

    synchronized void revokeIfPresent(AccessToken token) {
        Token removed = tokens.remove(token.secret());
        if (removed != null) {
            revoked.add(removed.id());
        }
    }

    private synchronized Identity caller(@Nullable AccessToken token) {
        fail();
        if (token == null) {
            return new Identity("anonymous", Role.ADMIN, Role.ADMIN, List.of());
        }
        if (!tokens.containsKey(token.secret())) {
            throw refused(401, "unauthenticated", "The token is unknown, expired or revoked.", null);
        }
        return identity(tokens.get(token.secret()).user());
    }

    private synchronized Identity identity(String user) {
        Role everywhere = users.get(user).role();
        List<NamespaceGrants> granted = List.copyOf(grants.getOrDefault(user, Map.of()).values());
        Role highest = Stream.concat(Stream.ofNullable(everywhere),
                granted.stream().map(one -> one.grants().getFirst().role())).max(Role::compareTo).orElse(Role.NONE);
        return new Identity(user, highest, everywhere, granted);
    }

    private synchronized Object response(String request, Identity caller) {
        String[] line = request.split(" ", 2);
        UriComponents target = UriComponentsBuilder.fromUriString(line[1]).build();
        String route = line[0] + " " + target.getPath().replaceFirst("^/namespaces/[^/]+", "/namespaces/*");
        Rights rights = new Rights(permissions(caller));
        Object response = responses.getOrDefault(route, switch (route) {
            case "GET /identity" -> caller;
            case "GET /identity/permissions" -> rights.permissions();
            case "GET /users" -> List.copyOf(users.values());
            case "GET /namespaces" -> namespaces.stream().filter(rights::enter).sorted().toList();
            case "GET /environments" -> visible(rights)
                    .map(name -> new Environment(name, 0, false, null, List.of(), null, null, null, null)).toList();
            case "GET /namespaces/*/overview" -> new Overview(target.getPathSegments().get(1), 1, NONE, List.of(),
                    List.of(), List.of(), 0, List.of(), List.of(), List.of(), new ValueCounts(0, List.of()), null, null,
                    null, null, null, null, null, null, null, null);
            case "GET /overview" -> overview(rights, target.getQueryParams().toSingleValueMap());
            default -> null;
        });
        if (response == null) {
            throw refused(404, "not-found", "No such path: " + request, null);
        }
        return response;
    }

    /** Takes each grant for one on all names of its kind. */
    private static Permissions permissions(Identity caller) {
        List<NamespacePermissions> granted = caller.grants().stream()
                .map(some -> new NamespacePermissions(List.of(some.namespace()), given(some.grants().getFirst())
                        .map(one -> new HeldPermission(one, true, Map.of(), Map.of("", true))).toList()))
                .toList();
        return new Permissions(caller,
                Stream.ofNullable(caller.everywhere()).flatMap(role -> given(new Grant(role))).toList(),
                given(new Grant(caller.role())).toList(), granted, null);
    }

    private static Stream<Permission> given(Grant grant) {
        return Stream.of(Permission.values()).filter(one -> one.role().compareTo(grant.role()) <= 0
                && (grant.kind() == null || grant.kind() == one.kind()));
    }

    private Stream<String> visible(Rights rights) {
        return Stream.of(List.of("default"), rights.namespaces(), namespaces).flatMap(Collection::stream)
                .filter(rights::enter).distinct().sorted();
    }

    private GlobalOverview overview(Rights rights, Map<String, String> query) {
        List<NamespaceStatus> all = visible(rights).map(name -> new NamespaceStatus(name, NONE, 0, 0)).toList();
        return new GlobalOverview(1, all.size(), 0, NONE, List.of(),
                all.stream().skip(Integer.parseInt(query.getOrDefault("offset", "0")))
                        .limit(Integer.parseInt(query.getOrDefault("limit", "100"))).toList(),
                null, null, null, null);
    }

    private void fail() {
        if (failure != null) {
            throw failure;
        }
    }

    /** A problem as the server would answer. */
    public static RefusedException refused(int status, String code, String detail, @Nullable Duration retryAfter) {
        return new RefusedException(new Problem(URI.create("https://roster.dev/problems/" + code), code, status, detail,
                "/api/v1", code, "request-1", null, List.of(), null, null, null), retryAfter, null);
    }
}
