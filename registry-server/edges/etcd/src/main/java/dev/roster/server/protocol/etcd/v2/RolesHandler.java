package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.AdminException;
import dev.roster.server.protocol.etcd.EtcdRoles;
import dev.roster.server.protocol.etcd.EtcdRoles.Permission;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyRange;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** {@code /v2/auth/roles}. */
final class RolesHandler {

    private static final Operation GET = Operation.read("v2.role-get").needs(Role.ADMIN);
    private static final Operation PUT = Calls.administration("v2.role-put", "group.put");
    private static final Operation DELETE = Calls.administration("v2.role-delete", "group.delete");
    private static final List<Permission> OF_ROOT = List.of(new Permission(KeyRange.prefix("/"), true));

    private final EtcdRoles roles;
    private final Calls calls;

    RolesHandler(EtcdRoles roles, Calls calls) {
        this.roles = roles;
        this.calls = calls;
    }

    void handle(HttpExchange exchange, String role) {
        if (!(role.isEmpty() ? Calls.allows(exchange, "GET") : Calls.allows(exchange, "GET", "PUT", "DELETE"))) {
            return;
        }
        Map<String, String> target = Map.of("group", role);
        switch (exchange.method()) {
            case "PUT" -> calls.answer(exchange, PUT, target, caller -> put(caller, role, Json.body(exchange)));
            case "DELETE" -> calls.answer(exchange, DELETE, target, caller -> delete(caller, role));
            default -> calls.answer(exchange, GET, target,
                    caller -> Responses.line(200, role.isEmpty() ? list(caller) : get(caller, role)));
        }
    }

    /** Returns a role with its permissions. An error names the role, also where a request is about a user. */
    JsonNode get(Caller caller, String role) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        try {
            List<Permission> permissions = role.equals(EtcdRoles.ROOT) ? OF_ROOT : roles.permissions(caller, role);
            return Json.object().put("role", role).set("permissions", PathPatterns.of(permissions).toJson());
        } catch (AdminException e) {
            throw HttpError.of(e, role);
        }
    }

    private JsonNode list(Caller caller) {
        return Json.object().putPOJO("roles", roles.list(caller).stream().map(role -> get(caller, role)).toList());
    }

    private Response put(Caller caller, String role, JsonNode body) {
        requireChangeable(caller, role);
        if (!Json.text(body.path("role")).equals(role)) {
            throw new HttpError(400, "Role JSON name does not match the name in the URL");
        }
        PathPatterns initial = PathPatterns.parse(body.path("permissions"));
        PathPatterns granted = PathPatterns.parse(body.path("grant"));
        PathPatterns revoked = PathPatterns.parse(body.path("revoke"));
        if (granted.isEmpty() && revoked.isEmpty()) {
            create(caller, role, initial.toPermissions());
            return Responses.line(201, get(caller, role));
        }
        if (!initial.isEmpty()) {
            throw new HttpError(400, "Role JSON contains both permissions and grant/revoke");
        }
        roles.change(caller, role, before -> PathPatterns.of(before).changed(granted, revoked).toPermissions());
        return Responses.line(200, get(caller, role));
    }

    private void create(Caller caller, String role, List<Permission> permissions) {
        roles.add(caller, role);
        if (!permissions.isEmpty()) {
            roles.change(caller, role, _ -> permissions);
        }
    }

    private Response delete(Caller caller, String role) {
        requireChangeable(caller, role);
        try {
            roles.delete(caller, role);
            return Responses.DONE;
        } catch (AdminException e) {
            // etcd words it differently here.
            throw e.reason() == AdminException.Reason.ROLE_NOT_FOUND
                    ? HttpError.ofAuth(404, "Role " + role + " doesn't exist.")
                    : e;
        }
    }

    private static void requireChangeable(Caller caller, String role) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (role.equals(EtcdRoles.ROOT)) {
            throw HttpError.ofAuth(403, "Cannot modify role root: is root role.");
        }
    }
}
