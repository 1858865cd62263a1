package dev.roster.server.protocol.nacos.naming;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.nacos.Call;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.NacosError;
import dev.roster.server.protocol.nacos.Paging;
import dev.roster.server.protocol.nacos.Request;
import dev.roster.server.protocol.nacos.Tenants;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.ServiceDefinition;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.node.ObjectNode;

/** Services in the open API. Their Nacos attributes are stored in the service definition. */
public final class ServiceEndpoints implements Calls {
    static final Operation LIST = Operation.read("service.list").blocking();

    private static final Operation DEFINE = Operation.audited("service.define", "service.define").blocking();
    private static final Operation REMOVE = Operation.audited("service.remove", "service.undefine").blocking();

    private static final int ALREADY_EXISTS = 21_007;
    private static final int DOES_NOT_EXIST = 21_008;
    private static final int NOT_DELETED = 21_009;

    private final ServiceDefinitions definitions;
    private final Lookups lookups;

    public ServiceEndpoints(ServiceDefinitions definitions, Lookups lookups) {
        this.definitions = definitions;
        this.lookups = lookups;
    }

    @Override
    public List<Call<Response>> endpoints() {
        List<Call<Response>> calls = new ArrayList<>();
        for (Generation api : Generation.FULL) {
            calls.add(api.change("POST", "/service", DEFINE, this::create));
            calls.add(api.change("PUT", "/service", DEFINE, this::update));
            calls.add(api.change("DELETE", "/service", REMOVE, this::remove));
            calls.add(api.call("GET", "/service", Operation.read("service.get"), this::get));
        }
        Map.of(Generation.V1, "doms", Generation.V2, "services")
                .forEach((api, field) -> calls.add(api.call("GET", "/service/list", LIST,
                        (caller, request) -> lookups.page(caller, request).thenApply(
                                page -> Json.object().put("count", page.count()).putPOJO(field, page.names())))));
        calls.add(Generation.V3_ADMIN.call("GET", "/service/list", LIST, this::search));
        return calls;
    }

    private void create(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        if (findToChange(caller, query).isPresent()) {
            throw new NacosError(ProblemKind.INVALID_ARGUMENT, ALREADY_EXISTS,
                    "Service " + query.service() + " already exists");
        }
        boolean persistent = !request.fields().flag("ephemeral", false);
        define(caller, query, request.fields(), new ServiceDefinition(0, null, persistent, Map.of(), Map.of()));
    }

    private void update(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        define(caller, query, request.fields(),
                findToChange(caller, query).orElseThrow(() -> missing(query)).definition());
    }

    private void define(Caller caller, Query query, Fields fields, ServiceDefinition before) {
        String selector = fields.object("selector").text("type", "none");
        if (!selector.equals("none")) {
            throw new InvalidArgumentException("selector", selector, "the type none: Roster has no CMDB to select by");
        }
        Map<String, String> metadata = new HashMap<>(
                fields.has("metadata") ? fields.map("metadata") : before.metadata());
        metadata.put(GroupedName.ENTRY, query.service().toString());
        definitions.define(caller, query.key(),
                new ServiceDefinition(fields.decimal("protectThreshold", 0, 1, before.protectionThreshold()),
                        before.owner(), before.persistent(), metadata, before.selectors(), before.slowStart(),
                        before.flapping()));
    }

    private void remove(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        if (findToChange(caller, query).orElseThrow(() -> missing(query)).hasInstances()) {
            throw new NacosError(ProblemKind.INVALID_ARGUMENT, NOT_DELETED,
                    "Service " + query.service() + " has instances: deregister them first");
        }
        definitions.remove(caller, query.key());
    }

    private CompletableFuture<ObjectNode> get(Caller caller, Request request) {
        Query query = Query.read(caller, request);
        return lookups.current(caller, request)
                .thenApply(snapshot -> detail(request, query.find(snapshot).orElseThrow(() -> missing(query)), false));
    }

    private static ObjectNode detail(Request request, IndexedService service, boolean withInstances) {
        String tenant = request.tenant().isEmpty() ? Tenants.PUBLIC : request.tenant();
        GroupedName name = GroupedName.of(service);
        ServiceDefinition definition = service.definition();
        Map<String, String> metadata = new TreeMap<>(definition.metadata());
        metadata.remove(GroupedName.ENTRY);
        ObjectNode clusters = Json.object();
        for (RegisteredInstance instance : service.instances()) {
            String cluster = NacosInstance.Address.of(instance).cluster();
            ObjectNode json = clusters.withObjectProperty(cluster).put("clusterName", cluster);
            if (withInstances) {
                json.withArrayProperty("hosts").add(Lookups.json(instance));
            }
        }
        // The field names for tenant and name differ between generations.
        return Json.object().put("namespaceId", tenant).put("namespace", tenant).put("groupName", name.group())
                .put("name", name.name()).put("serviceName", name.name()).put("ephemeral", !definition.persistent())
                .put("protectThreshold", definition.protectionThreshold()).putPOJO("metadata", metadata)
                .putPOJO("selector", Map.of("type", "none")).set("clusterMap", clusters);
    }

    private CompletableFuture<ObjectNode> search(Caller caller, Request request) {
        Fields fields = request.fields();
        boolean withEmpty = !fields.flag("ignoreEmptyService", false);
        boolean withInstances = fields.flag("withInstances", false);
        List<IndexedService> found = RegistryIndex
                .await(lookups.index(caller, request.namespace()).linearizable(caller))
                .services().stream().filter(service -> {
                    GroupedName name = GroupedName.of(service);
                    return (withEmpty || service.hasInstances()) && name.group().contains(fields.text("groupNameParam"))
                            && name.name().contains(fields.text("serviceNameParam"));
                }).toList();
        return completedFuture(Paging.read(fields).of(found,
                service -> withInstances ? detail(request, service, true) : summary(service)));
    }

    private static ObjectNode summary(IndexedService service) {
        GroupedName name = GroupedName.of(service);
        List<RegisteredInstance> all = service.instances();
        return Json.object().put("name", name.name()).put("groupName", name.group()).put("ipCount", all.size())
                .put("clusterCount",
                        all.stream().map(one -> NacosInstance.Address.of(one).cluster()).distinct().count())
                .put("healthyInstanceCount", all.stream().filter(one -> one.status().isHealthy()).count())
                .put("triggerFlag", Boolean.toString(Lookups.protects(service.definition().protectionThreshold(),
                        all.stream().filter(one -> one.status().isMeantToServe()).toList())));
    }

    private Optional<IndexedService> findToChange(Caller caller, Query query) {
        caller.require(Role.EDITOR, query.key().place());
        return query.find(RegistryIndex.await(lookups.index(caller, query.key().namespace()).linearizable(caller)));
    }

    private static NacosError missing(Query query) {
        return new NacosError(ProblemKind.SERVICE_NOT_FOUND, DOES_NOT_EXIST, "There is no service " + query.service());
    }
}
