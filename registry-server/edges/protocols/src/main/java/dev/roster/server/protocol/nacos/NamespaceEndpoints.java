package dev.roster.server.protocol.nacos;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.feed.Namespaces;
import dev.roster.server.feed.Namespaces.Label;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** Namespaces in the open API. */
public final class NamespaceEndpoints implements Calls {
    private static final Operation READ = Operation.read("namespace.list").blocking();
    private static final Operation LABEL = Operation.audited("namespace.label", "namespace.label").blocking();
    private static final Operation REMOVE = Operation.audited("namespace.remove", "namespace.remove").blocking();
    private static final int MAX_CHARACTERS = 256;

    // Types of a namespace.
    private static final int GLOBAL = 0;
    private static final int CUSTOM = 2;

    private static final int DOES_NOT_EXIST = 22_001;

    private final Namespaces namespaces;
    private final Tenants tenants;
    private final Supplier<UUID> ids;

    /** Takes the source of ids for namespaces that are created without one. */
    public NamespaceEndpoints(Namespaces namespaces, Tenants tenants, Supplier<UUID> ids) {
        this.ids = ids;
        this.namespaces = namespaces;
        this.tenants = tenants;
    }

    @Override
    public List<Call<Response>> endpoints() {
        List<Call<Response>> calls = new ArrayList<>(
                changes("/v1/console/namespaces", "customNamespaceId", Responses.json(true)));
        calls.add(call("GET", "/v1/console/namespaces", READ,
                (caller, _) -> Responses.json(Map.of("code", 200, "data", list(caller, "")))));
        Map.of("/v2/console/namespace", "", "/v3/admin/core/namespace", Tenants.PUBLIC).forEach((path, publicId) -> {
            calls.addAll(changes(path, "namespaceId", Responses.result(true)));
            calls.add(call("GET", path + "/list", READ, (caller, _) -> Responses.result(list(caller, publicId))));
            calls.add(call("GET", path, READ,
                    (caller, request) -> Responses.result(get(caller, request.namespace(), publicId))));
        });
        calls.add(call("GET", "/v3/admin/core/namespace/check", READ, (caller, request) -> Responses
                .result(namespaces.list(caller).names().contains(request.namespace()) ? 1 : 0)));
        return calls;
    }

    private List<Call<Response>> changes(String path, String newId, Response done) {
        BiFunction<Caller, Request, Response> label = (caller, request) -> {
            Fields fields = request.fields();
            String name = fields.has("namespaceShowName") ? "namespaceShowName" : "namespaceName";
            namespaces.setLabel(caller, request.namespace(),
                    new Label(request.tenant(), text(fields, name), text(fields, "namespaceDesc")));
            return done;
        };
        return List.of(call("POST", path, LABEL, label).withTenant(fields -> fields.text(newId, ids.get().toString())),
                call("PUT", path, LABEL, label), call("DELETE", path, REMOVE, (caller, request) -> {
                    remove(caller, request.namespace());
                    return done;
                }).withTenant(fields -> fields.required("namespaceId")));
    }

    private static String text(Fields fields, String name) {
        if (fields.text(name).length() > MAX_CHARACTERS) {
            throw new InvalidArgumentException(name, fields.text(name), "at most " + MAX_CHARACTERS + " characters");
        }
        return fields.text(name);
    }

    private void remove(Caller caller, NamespaceName namespace) {
        if (!namespaces.remove(caller, namespace)) {
            throw new ProblemException(ProblemReport.of(ProblemKind.CONFLICT,
                    "Namespace " + namespace
                            + " still has services, items, keys, applications, grants or users who may read its secrets: remove those"));
        }
    }

    /** Leaves out those that no tenant leads to, such as one named {@code public}. */
    private List<ObjectNode> list(Caller caller, String publicId) {
        return namespaces.list(caller).names().stream()
                .filter(name -> tenants.namespace(tenants.tenant(name)).equals(name))
                .map(name -> json(name, publicId)).toList();
    }

    private ObjectNode get(Caller caller, NamespaceName namespace, String publicId) {
        caller.requireSomewhere(Role.READER, namespace, null);
        if (!namespaces.list(caller).names().contains(namespace)) {
            throw new NacosError(ProblemKind.NOT_FOUND, DOES_NOT_EXIST, "Nothing is in the namespace " + namespace);
        }
        return json(namespace, publicId);
    }

    private ObjectNode json(NamespaceName namespace, String publicId) {
        String tenant = tenants.tenant(namespace);
        boolean isPublic = tenant.equals(Tenants.PUBLIC);
        Label label = namespaces.label(namespace).orElse(new Label(tenant, "", ""));
        return Json.object().put("namespace", isPublic ? publicId : label.id())
                .put("namespaceShowName", label.name().isEmpty() ? tenant : label.name())
                .put("namespaceDesc", label.description()).put("type", isPublic ? GLOBAL : CUSTOM);
    }

    private static Call<Response> call(String method, String path, Operation operation,
            BiFunction<Caller, Request, Response> work) {
        return Call.http(method, path, operation, work.andThen(CompletableFuture::completedFuture));
    }
}
