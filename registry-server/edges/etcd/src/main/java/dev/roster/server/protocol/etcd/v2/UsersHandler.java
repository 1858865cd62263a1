package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.protocol.etcd.EtcdAuthentication;
import dev.roster.server.protocol.etcd.EtcdUsers;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code /v2/auth/users} and {@code /v2/auth/enable}. A request is validated before the first of its changes. */
final class UsersHandler {

    private static final Operation GET = Operation.read("v2.user-get").needs(Role.ADMIN);
    private static final Operation PUT = Calls.administration("v2.user-put", "user.put")
            .prioritized(WritePriority.ACCESS);
    private static final Operation DELETE = Calls.administration("v2.user-delete", "user.delete")
            .prioritized(WritePriority.ACCESS);
    private static final Operation STATUS = Operation.read("v2.auth-status").open();
    private static final Operation ENABLE = Calls.administration("v2.auth-switch", "auth.enable");
    private static final Operation DISABLE = Calls.administration("v2.auth-switch", "auth.disable");

    private final EtcdAuthentication authentication;
    private final EtcdUsers users;
    private final RolesHandler roles;
    private final Calls calls;

    UsersHandler(EtcdAuthentication authentication, EtcdUsers users, RolesHandler roles, Calls calls) {
        this.authentication = authentication;
        this.users = users;
        this.roles = roles;
        this.calls = calls;
    }

    void enable(HttpExchange exchange) {
        if (!Calls.allows(exchange, "GET", "PUT", "DELETE")) {
            return;
        }
        if (exchange.method().equals("GET")) {
            calls.answer(exchange, STATUS,
                    _ -> Responses.line(200, Json.object().put("enabled", authentication.isEnabled())));
            return;
        }
        boolean enable = exchange.method().equals("PUT");
        calls.answer(exchange, enable ? ENABLE : DISABLE, caller -> {
            if (enable) {
                authentication.enable(caller);
            } else {
                authentication.disable(caller);
            }
            return Responses.DONE;
        });
    }

    void handle(HttpExchange exchange, String user) {
        if (!(user.isEmpty() ? Calls.allows(exchange, "GET") : Calls.allows(exchange, "GET", "PUT", "DELETE"))) {
            return;
        }
        Map<String, String> target = Map.of("user", user);
        switch (exchange.method()) {
            case "PUT" -> calls.answer(exchange, PUT, target, caller -> put(caller, user, Json.body(exchange)));
            case "DELETE" -> calls.answer(exchange, DELETE, target, caller -> delete(caller, user));
            default -> calls.answer(exchange, GET, target, caller -> Responses.line(200, get(caller, user)));
        }
    }

    private JsonNode get(Caller caller, String user) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        Map<String, JsonNode> readRoles = new HashMap<>();
        return user.isEmpty()
                ? Json.object().putPOJO("users",
                        orNull(users.list(caller).stream().map(name -> withRoles(caller, name, readRoles)).toList()))
                : withRoles(caller, user, readRoles);
    }

    private JsonNode withRoles(Caller caller, String user, Map<String, JsonNode> readRoles) {
        ObjectNode json = Json.object().put("user", user);
        for (String role : users.rolesOf(caller, user)) {
            json.withArrayProperty("roles").add(readRoles.computeIfAbsent(role, _ -> roles.get(caller, role)));
        }
        return json;
    }

    private Response put(Caller caller, String user, JsonNode body) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (!Json.text(body.path("user")).equals(user)) {
            throw new HttpError(400, "User JSON name does not match the name in the URL");
        }
        String password = Json.text(body.path("password"));
        List<String> initial = Json.texts(body.path("roles"));
        List<String> granted = Json.texts(body.path("grant"));
        List<String> revoked = Json.texts(body.path("revoke"));
        if (granted.isEmpty() && revoked.isEmpty() && (!initial.isEmpty() || !exists(caller, user))) {
            create(caller, user, password, initial);
            return Responses.line(initial.isEmpty() ? 201 : 200,
                    Json.object().put("user", user).putPOJO("roles", orNull(initial)));
        }
        if (!initial.isEmpty()) {
            throw new HttpError(400, "User JSON contains both roles and grant/revoke");
        }
        update(caller, user, password, granted, revoked);
        return Responses.line(200, Json.object().put("user", user).putPOJO("roles", users.rolesOf(caller, user)));
    }

    private void create(Caller caller, String user, String password, List<String> initial) {
        if (password.isEmpty()) {
            throw HttpError.ofAuth(400, "Cannot create user " + user + " with an empty password");
        }
        initial.forEach(role -> roles.get(caller, role));
        users.add(caller, user, password);
        initial.forEach(role -> users.grant(caller, user, role));
    }

    private void update(Caller caller, String user, String password, List<String> granted, List<String> revoked) {
        Set<String> held = new HashSet<>(users.rolesOf(caller, user));
        for (String role : granted) {
            roles.get(caller, role);
            if (!held.add(role)) {
                throw HttpError.ofAuth(409, "Granting duplicate role " + role + " for user " + user);
            }
        }
        for (String role : revoked) {
            if (!held.remove(role)) {
                throw HttpError.ofAuth(409, "Revoking ungranted role " + role + " for user " + user);
            }
        }
        if (!password.isEmpty()) {
            users.changePassword(caller, user, password);
        } else if (granted.isEmpty() && revoked.isEmpty()) {
            throw HttpError.ofAuth(400, "User not updated. Use grant/revoke/password to update the user.");
        }
        granted.forEach(role -> users.grant(caller, user, role));
        revoked.forEach(role -> users.revoke(caller, user, role));
    }

    private Response delete(Caller caller, String user) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (!exists(caller, user)) {
            // etcd has no full stop here.
            throw HttpError.ofAuth(404, "User " + user + " does not exist");
        }
        users.delete(caller, user);
        return Responses.DONE;
    }

    private boolean exists(Caller caller, String user) {
        try {
            users.rolesOf(caller, user);
            return true;
        } catch (AdminException e) {
            if (e.reason() == AdminException.Reason.USER_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Go writes a list to which nothing was ever added as null. */
    private static <T> @Nullable List<T> orNull(List<T> list) {
        return list.isEmpty() ? null : list;
    }
}
