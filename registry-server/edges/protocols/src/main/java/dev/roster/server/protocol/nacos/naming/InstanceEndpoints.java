package dev.roster.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.RegistryException.CheckNotFoundException;
import dev.roster.server.registry.RegistryException.InstanceNotFoundException;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.ObjectNode;

/** Instances in the open API, which is also all that clients of Nacos 1 use. */
public final class InstanceEndpoints implements Calls {
    static final Operation REGISTER = Operation.write("instance.register", "instance.register").blocking();
    static final Operation DEREGISTER = Operation.write("instance.deregister", "instance.deregister")
            .prioritized(WritePriority.INCIDENT).blocking();
    static final Operation LIST = Operation.read("instance.list");

    private static final Operation UPDATE = Operation.audited("instance.update", "instance.change")
            .needs(Role.APPLICATION).blocking();
    private static final Operation BEAT = Operation.unaudited("instance.beat").blocking();

    private static final int BEAT_TAKEN = 10_200;
    private static final int BEAT_UNKNOWN = 20_404;
    private static final int INSTANCE_NOT_FOUND = 21_003;

    private final ServiceCatalog catalog;
    private final InstanceHealth health;
    private final Lookups lookups;
    private final UdpSubscribers subscribers;

    public InstanceEndpoints(ServiceCatalog catalog, InstanceHealth health, Lookups lookups,
            UdpSubscribers subscribers) {
        this.catalog = catalog;
        this.health = health;
        this.lookups = lookups;
        this.subscribers = subscribers;
    }

    @Override
    public List<Call<Response>> endpoints() {
        List<Call<Response>> calls = new ArrayList<>();
        for (Generation api : Generation.FULL) {
            calls.add(api.change("POST", "/instance", REGISTER,
                    (caller, request) -> register(caller, request, request.fields())));
            calls.add(api.change("DELETE", "/instance", DEREGISTER, this::deregister));
            calls.add(api.change("PUT", "/instance", UPDATE, (caller, request) -> update(caller, request, true)));
            calls.add(api.change("PATCH", "/instance", UPDATE, this::patch));
            calls.add(api.call("GET", "/instance", Operation.read("instance.get"), this::get));
        }
        for (String root : List.of("/v1/ns", "/v2/ns")) {
            calls.add(Call.http("PUT", root + "/instance/beat", BEAT, this::beat)
                    .withOperation(fields -> fields.has("beat") ? REGISTER : BEAT));
        }
        calls.add(Generation.V3_ADMIN.change("PUT", "/instance/partial", UPDATE, this::patch));
        calls.add(Generation.V1.call("GET", "/instance/list", LIST, this::list));
        calls.add(Generation.V2.call("GET", "/instance/list", LIST, this::list));
        calls.add(Generation.V3_ADMIN.call("GET", "/instance/list", LIST.blocking(), this::listWithDisabled));
        calls.add(Generation.V3_CLIENT.call("GET", "/instance/list", LIST,
                (caller, request) -> list(caller, request).thenApply(info -> info.path("hosts"))));
        calls.add(Generation.V3_CLIENT.change("DELETE", "/instance", DEREGISTER, this::deregister));
        calls.add(Call.http("POST", "/v3/client/ns/instance", REGISTER, this::registerOrBeat)
                .withOperation(fields -> fields.flag("heartBeat", false) ? BEAT : REGISTER));
        return calls;
    }

    private void register(Caller caller, Request request, Fields described) {
        NacosInstance instance = NacosInstance.read(GroupedName.read(request.fields()), described);
        InstanceKey key = key(request, described);
        if (!described.flag("ephemeral", true)) {
            instance.register(catalog, caller, key, instance::persistent);
            return;
        }
        instance.register(catalog, caller, key, instance::beating);
        if (instance.healthy()) {
            reportBeat(caller, key);
        }
    }

    private void deregister(Caller caller, Request request) {
        catalog.deregisterIf(caller, key(request, request.fields()), _ -> true);
    }

    private void patch(Caller caller, Request request) {
        update(caller, request, false);
    }

    private void update(Caller caller, Request request, boolean mayWait) {
        InstanceKey key = key(request, request.fields());
        try {
            catalog.amend(caller, key, present -> NacosInstance.updated(present, request.fields()));
        } catch (InstanceNotFoundException e) {
            if (mayWait) {
                if (!catalog.deferredUpdates().put(caller, key, NacosInstance.deferred(request.fields()))) {
                    // It may have registered meanwhile.
                    patch(caller, request);
                }
                return;
            }
            throw new NacosError(ProblemKind.INSTANCE_NOT_FOUND, INSTANCE_NOT_FOUND,
                    "No Nacos client has registered " + key);
        }
    }

    /** A beat that describes its instance registers it if it is unknown. After any other, the client registers it. */
    private CompletableFuture<Response> beat(Caller caller, Request request) {
        boolean describes = request.fields().has("beat");
        Fields described = describes ? request.fields().object("beat") : request.fields();
        InstanceKey key = key(request, described);
        boolean known = renew(caller, key);
        if (!known && describes) {
            register(caller, request, described);
        }
        NacosInstance instance = catalog.findInstance(caller, key).map(NacosInstance::shown)
                .orElseGet(() -> NacosInstance.read(GroupedName.read(request.fields()), described));
        return completedFuture(
                Responses.json(Json.object().put("clientBeatInterval", instance.beatInterval().toMillis())
                        .put("code", known || describes ? BEAT_TAKEN : BEAT_UNKNOWN).put("lightBeatEnabled", true)));
    }

    private CompletableFuture<Response> registerOrBeat(Caller caller, Request request) {
        if (!request.fields().flag("heartBeat", false)) {
            register(caller, request, request.fields());
        } else if (!renew(caller, key(request, request.fields()))) {
            // Nacos reports this with status 200.
            return completedFuture(Responses.json(Json.object().put("code", INSTANCE_NOT_FOUND)
                    .put("message", "instance not found").putNull("data")));
        }
        return completedFuture(Responses.result("ok"));
    }

    private boolean renew(Caller caller, InstanceKey key) {
        return catalog.renew(caller, List.of(key)).isEmpty() && reportBeat(caller, key);
    }

    /** Reports a beat; returns whether the instance exists. */
    private boolean reportBeat(Caller caller, InstanceKey key) {
        try {
            return AuditContext.outside(() -> {
                health.report(caller, key, NacosInstance.BEAT, CheckStatus.PASSING, "");
                return true;
            });
        } catch (CheckNotFoundException e) {
            // It is persistent, or bound to a connection.
            return true;
        } catch (InstanceNotFoundException e) {
            return false;
        }
    }

    private CompletableFuture<ObjectNode> get(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        NacosInstance.Address address = NacosInstance.Address.read(request.fields());
        return lookups.current(caller, request).thenApply(snapshot -> query.instances(snapshot)
                .filter(instance -> NacosInstance.Address.of(instance).equals(address)).findFirst()
                .map(instance -> Lookups.json(instance).put("service", query.service().toString()))
                .orElseThrow(() -> new NacosError(ProblemKind.INSTANCE_NOT_FOUND, INSTANCE_NOT_FOUND,
                        query.service() + " has no instance " + address)));
    }

    private CompletableFuture<ObjectNode> list(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        int udpPort = request.fields().number("udpPort", 0, 65_535, 0);
        return lookups.current(caller, request).thenApply(snapshot -> {
            subscribers.polled(caller, udpPort, query, snapshot);
            return lookups.groupedInfo(query, lookups.lookedUp(caller, request, query, snapshot));
        });
    }

    private CompletableFuture<List<ObjectNode>> listWithDisabled(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        return lookups.current(caller, request).thenApply(snapshot -> query.instances(snapshot)
                .filter(instance -> !query.healthyOnly() || instance.status().isHealthy()).map(Lookups::json).toList());
    }

    private static InstanceKey key(Request request, Fields described) {
        return NacosInstance.Address.read(described).key(GroupedName.read(request.fields()).key(request.namespace()));
    }
}
