package dev.roster.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import tools.jackson.databind.node.ObjectNode;

/** Naming by gRPC, for clients 2 and 3. */
public final class NamingRpcs implements Calls {
    /**
     * Limit (Nacos): Instances in a batch.
     *
     * <p>Each is a write of its own.
     */
    private static final int MAX_BATCH = 1000;

    private final ServiceCatalog catalog;
    private final Registrants registrants;
    private final Lookups lookups;

    public NamingRpcs(ServiceCatalog catalog, Registrants registrants, Lookups lookups) {
        this.catalog = catalog;
        this.registrants = registrants;
        this.lookups = lookups;
    }

    @Override
    public List<Call<ObjectNode>> rpcs() {
        return List.of(
                write("InstanceRequest", "InstanceResponse", this::changeEphemeral)
                        .withOperation(NamingRpcs::operation),
                write("PersistentInstanceRequest", "InstanceResponse", this::changePersistent)
                        .withOperation(NamingRpcs::operation),
                write("BatchInstanceRequest", "BatchInstanceResponse",
                        (caller, request) -> register(caller, request, request.fields().objects("instances"))),
                Call.rpc("ServiceQueryRequest", "QueryServiceResponse", InstanceEndpoints.LIST, this::query),
                Call.rpc("SubscribeServiceRequest", "SubscribeServiceResponse", Operation.read("service.subscribe"),
                        this::subscribe),
                Call.rpc("ServiceListRequest", "ServiceListResponse", ServiceEndpoints.LIST, this::list));
    }

    @Override
    public Set<String> abilities() {
        return Set.of("supportPersistentInstanceByGrpc");
    }

    private static Call<ObjectNode> write(String type, String response, BiConsumer<Caller, Request> work) {
        return Call.rpc(type, response, InstanceEndpoints.REGISTER, (caller, request) -> {
            ObjectNode done = Json.object().put("type", request.fields().text("type"));
            work.accept(caller, request);
            return completedFuture(done);
        });
    }

    private static Operation operation(Fields fields) {
        return registers(fields) ? InstanceEndpoints.REGISTER : InstanceEndpoints.DEREGISTER;
    }

    private static boolean registers(Fields fields) {
        return switch (fields.text("type")) {
            case "registerInstance" -> true;
            case "deregisterInstance" -> false;
            default -> throw new InvalidArgumentException("type", fields.text("type"),
                    "registerInstance or deregisterInstance");
        };
    }

    private void changeEphemeral(Caller caller, Request request) {
        Fields instance = request.fields().object("instance");
        if (registers(request.fields())) {
            register(caller, request, List.of(instance));
        } else {
            InstanceKey key = NacosInstance.Address.read(instance).key(writable(caller, request));
            registrants.of(request.connection()).deregister(caller, key);
        }
    }

    private void register(Caller caller, Request request, List<Fields> instances) {
        ServiceKey service = writable(caller, request);
        InvalidArgumentException.checkRange("number of instances", instances.size(), 0, MAX_BATCH);
        GroupedName name = GroupedName.read(request.fields());
        List<NacosInstance> wanted = instances.stream().map(fields -> NacosInstance.read(name, fields)).toList();
        request.connection().bind(caller, request);
        registrants.of(request.connection()).replace(caller, service, wanted);
    }

    private void changePersistent(Caller caller, Request request) {
        NacosInstance instance = NacosInstance.read(GroupedName.read(request.fields()),
                request.fields().object("instance"));
        InstanceKey key = instance.address().key(writable(caller, request));
        if (registers(request.fields())) {
            instance.register(catalog, caller, key, instance::persistent);
        } else {
            catalog.deregisterIf(caller, key, _ -> true);
        }
    }

    private static ServiceKey writable(Caller caller, Request request) {
        ServiceKey service = GroupedName.read(request.fields()).key(request.namespace());
        caller.require(Role.APPLICATION, service.place());
        return service;
    }

    private CompletableFuture<ObjectNode> query(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        return lookups.current(caller, request)
                .thenApply(snapshot -> answer(query, lookups.lookedUp(caller, request, query, snapshot)));
    }

    private CompletableFuture<ObjectNode> subscribe(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        return lookups.current(caller, request).thenApplyAsync(snapshot -> {
            Subscriber subscriber = request.connection().state(Subscriber.class,
                    connection -> new Subscriber(connection, lookups));
            if (request.fields().flag("subscribe", false)) {
                request.connection().bind(caller, request);
                subscriber.subscribe(caller, query, snapshot, lookups.reads(caller, request));
            } else {
                subscriber.unsubscribe(query);
            }
            return answer(query, snapshot);
        }, request.peer().executor());
    }

    private ObjectNode answer(Query query, RegistrySnapshot snapshot) {
        return Json.object().set("serviceInfo", lookups.info(query, snapshot));
    }

    private CompletableFuture<ObjectNode> list(Caller caller, Request request) {
        return lookups.page(caller, request)
                .thenApply(page -> Json.object().put("count", page.count()).putPOJO("serviceNames", page.names()));
    }
}
