package dev.roster.server.protocol.etcd.v3.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.roster.etcd.AuthStatusResponse;
import dev.roster.etcd.AuthenticateRequest;
import dev.roster.etcd.AuthenticateResponse;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.HeaderResponse;
import dev.roster.etcd.NameRequest;
import dev.roster.etcd.PermissionsResponse;
import dev.roster.etcd.RangePermission;
import dev.roster.etcd.RangePermission.Access;
import dev.roster.etcd.RoleGrantRequest;
import dev.roster.etcd.RoleRequest;
import dev.roster.etcd.RoleRevokeRequest;
import dev.roster.etcd.RolesResponse;
import dev.roster.etcd.UserAddRequest;
import dev.roster.etcd.UserGrantRequest;
import dev.roster.etcd.UserPasswordRequest;
import dev.roster.etcd.UserRevokeRequest;
import dev.roster.etcd.UsersResponse;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.protocol.etcd.EtcdAuthentication;
import dev.roster.server.protocol.etcd.EtcdRoles;
import dev.roster.server.protocol.etcd.EtcdRoles.Permission;
import dev.roster.server.protocol.etcd.EtcdUsers;
import dev.roster.server.protocol.etcd.v3.Call;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.EtcdService;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.protocol.etcd.v3.keys.KeyMessages;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Role;
import dev.roster.server.security.Tickets;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The service Auth: signing in, {@linkplain EtcdUsers users} and {@linkplain EtcdRoles roles}. */
public final class AuthService implements EtcdService {

    private final EtcdAuthentication authentication;
    private final EtcdUsers users;
    private final EtcdRoles roles;
    private final Tickets tickets;
    private final Headers headers;

    public AuthService(EtcdAuthentication authentication, EtcdUsers users, EtcdRoles roles, Tickets tickets,
            Headers headers) {
        this.authentication = authentication;
        this.users = users;
        this.roles = roles;
        this.tickets = tickets;
        this.headers = headers;
    }

    @Override
    public List<Call<?>> calls() {
        return Stream.of(signInCalls(), userCalls(), roleCalls()).flatMap(List::stream).toList();
    }

    private List<Call<?>> signInCalls() {
        return List.of(
                call("Authenticate", "authenticate", AuthenticateRequest.getDefaultInstance())
                        .signingIn(request -> new Credentials.Password(request.getName(), request.getPassword()))
                        .blocking(Operation.read("auth.authenticate"), this::authenticate),
                call("AuthStatus", "status", EmptyRequest.getDefaultInstance())
                        .blocking(Operation.read("auth.status").open(), (_, _) -> status()),
                call("AuthEnable", "enable", EmptyRequest.getDefaultInstance())
                        .blocking(changing("auth.enable", "auth.enable"), done((caller, _) -> enable(caller))),
                call("AuthDisable", "disable", EmptyRequest.getDefaultInstance())
                        .blocking(changing("auth.disable", "auth.disable"),
                                done((caller, _) -> authentication.disable(caller))));
    }

    private List<Call<?>> userCalls() {
        return List.of(
                call("UserList", "user/list", EmptyRequest.getDefaultInstance())
                        .blocking(reading("auth.user-list"), (caller, _) -> userNames(users.list(caller))),
                call("UserGet", "user/get", NameRequest.getDefaultInstance())
                        .blocking(reading("auth.user-get"),
                                (caller, request) -> roleNames(users.rolesOf(caller, request.getName()))),
                call("UserAdd", "user/add", UserAddRequest.getDefaultInstance())
                        .about(request -> Map.of("user", request.getName()))
                        .blocking(changing("auth.user-add", "user.put").prioritized(WritePriority.ACCESS),
                                done(this::addUser)),
                call("UserDelete", "user/delete", NameRequest.getDefaultInstance())
                        .about(request -> Map.of("user", request.getName()))
                        .blocking(changing("auth.user-delete", "user.delete").prioritized(WritePriority.ACCESS),
                                done((caller, request) -> users.delete(caller, request.getName()))),
                call("UserChangePassword", "user/changepw", UserPasswordRequest.getDefaultInstance())
                        .about(request -> Map.of("user", request.getName()))
                        .blocking(changing("auth.user-password", "user.put").prioritized(WritePriority.ACCESS),
                                done(this::changePassword)),
                call("UserGrantRole", "user/grant", UserGrantRequest.getDefaultInstance())
                        .about(request -> Map.of("user", request.getUser(), "group", request.getRole()))
                        .blocking(request -> changingHolders("auth.user-grant", request.getRole()),
                                done((caller, request) -> users.grant(caller, request.getUser(), request.getRole()))),
                call("UserRevokeRole", "user/revoke", UserRevokeRequest.getDefaultInstance())
                        .about(request -> Map.of("user", request.getName(), "group", request.getRole()))
                        .blocking(request -> changingHolders("auth.user-revoke", request.getRole()),
                                done((caller, request) -> users.revoke(caller, request.getName(), request.getRole()))));
    }

    private List<Call<?>> roleCalls() {
        return List.of(
                call("RoleList", "role/list", EmptyRequest.getDefaultInstance())
                        .blocking(reading("auth.role-list"), (caller, _) -> roleNames(roles.list(caller))),
                call("RoleGet", "role/get", RoleRequest.getDefaultInstance())
                        .blocking(reading("auth.role-get"), this::permissions),
                call("RoleAdd", "role/add", NameRequest.getDefaultInstance())
                        .about(request -> Map.of("group", request.getName()))
                        .blocking(changing("auth.role-add", "group.put"),
                                done((caller, request) -> roles.add(caller, request.getName()))),
                call("RoleDelete", "role/delete", RoleRequest.getDefaultInstance())
                        .about(request -> Map.of("group", request.getRole()))
                        .blocking(changing("auth.role-delete", "group.delete"),
                                done((caller, request) -> roles.delete(caller, request.getRole()))),
                call("RoleGrantPermission", "role/grant", RoleGrantRequest.getDefaultInstance())
                        .about(request -> Map.of("holder", "group:" + request.getName()))
                        .blocking(changing("auth.role-grant", "grant.put").prioritized(WritePriority.ACCESS),
                                done(this::grant)),
                call("RoleRevokePermission", "role/revoke", RoleRevokeRequest.getDefaultInstance())
                        .about(request -> Map.of("holder", "group:" + request.getRole()))
                        .blocking(changing("auth.role-revoke", "grant.put").prioritized(WritePriority.ACCESS),
                                done(this::revoke)));
    }

    private Message authenticate(Caller caller, AuthenticateRequest request) {
        if (!authentication.checksCredentials()) {
            // Clients match this exact text, and then continue without a token.
            throw new EtcdException(
                    Status.FAILED_PRECONDITION.withDescription("etcdserver: authentication is not enabled"));
        }
        // A token given as the password is returned as it is, so it keeps its limits and its expiry.
        String token = caller.means() == Caller.Means.TOKEN ? request.getPassword() : tickets.issue(caller);
        return AuthenticateResponse.newBuilder().setHeader(headers.now()).setToken(token).build();
    }

    private Message status() {
        return AuthStatusResponse.newBuilder().setHeader(headers.now()).setEnabled(authentication.isEnabled()).build();
    }

    private void enable(Caller caller) {
        users.checkRoot(caller);
        authentication.enable(caller);
    }

    private void addUser(Caller caller, UserAddRequest request) {
        refuseHash(request.getHashedPassword());
        users.add(caller, request.getName(), request.getOptions().getNoPassword() ? null : request.getPassword());
    }

    private void changePassword(Caller caller, UserPasswordRequest request) {
        refuseHash(request.getHashedPassword());
        users.changePassword(caller, request.getName(), request.getPassword());
    }

    private static void refuseHash(String hash) {
        if (!hash.isEmpty()) {
            throw AdminException.unsupported("bcrypt hashes cannot be imported; send the password");
        }
    }

    private void grant(Caller caller, RoleGrantRequest request) {
        if (!request.hasPerm()) {
            throw EtcdException.invalid("etcdserver: permission not given");
        }
        RangePermission given = request.getPerm();
        boolean writes = switch (given.getPermType()) {
            case READ -> false;
            case READWRITE -> true;
            case WRITE -> throw AdminException.writeOnly();
            case UNRECOGNIZED ->
                throw new InvalidArgumentException("permType", given.getPermTypeValue(), "READ or READWRITE");
        };
        roles.grant(caller, request.getName(), new Permission(range(given.getKey(), given.getRangeEnd()), writes));
    }

    private void revoke(Caller caller, RoleRevokeRequest request) {
        roles.revoke(caller, request.getRole(), range(request.getKey(), request.getRangeEnd()));
    }

    /** Some clients express "all keys" with an empty start key. */
    private static KeyRange range(ByteString key, ByteString end) {
        return KeyMessages.range(key.isEmpty() && !end.isEmpty() ? KeyMessages.ZERO : key, end);
    }

    private Message permissions(Caller caller, RoleRequest request) {
        PermissionsResponse.Builder response = PermissionsResponse.newBuilder();
        for (Permission permission : roles.permissions(caller, request.getRole())) {
            KeyRange keys = permission.keys();
            Key to = keys.to();
            ByteString end = to == null ? KeyMessages.ZERO : KeyMessages.bytes(to);
            response.addPermBuilder().setPermType(permission.writes() ? Access.READWRITE : Access.READ)
                    .setKey(KeyMessages.bytes(keys.from())).setRangeEnd(keys.isSingleKey() ? ByteString.EMPTY : end);
        }
        return response.setHeader(headers.now()).build();
    }

    private Message userNames(List<String> names) {
        return UsersResponse.newBuilder().setHeader(headers.now()).addAllUsers(names).build();
    }

    private Message roleNames(List<String> names) {
        return RolesResponse.newBuilder().setHeader(headers.now()).addAllRoles(names).build();
    }

    private <Q> BiFunction<Caller, Q, Message> done(BiConsumer<Caller, Q> work) {
        return (caller, request) -> {
            work.accept(caller, request);
            return HeaderResponse.newBuilder().setHeader(headers.now()).build();
        };
    }

    private static <Q extends Message> Call.Signature<Q> call(String method, String path, Q prototype) {
        return Call.named("etcdserverpb.Auth/" + method, prototype).at("auth/" + path);
    }

    private static Operation reading(String name) {
        return Operation.read(name).needs(Role.ADMIN);
    }

    private static Operation changingHolders(String name, String role) {
        return role.equals(EtcdRoles.ROOT)
                ? changing(name, "user.put").prioritized(WritePriority.ACCESS)
                : changing(name, "group.put");
    }

    private static Operation changing(String name, String action) {
        return Operation.audited(name, action).needs(Role.ADMIN);
    }
}
