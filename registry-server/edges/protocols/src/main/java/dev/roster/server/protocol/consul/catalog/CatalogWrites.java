package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Services that are written directly into the catalog, on a node of the caller's choice. As in Consul, their checks are
 * never run: each keeps the status that it was given. Node attributes are stored with each of its services.
 */
final class CatalogWrites {
    private final Registrar registrar;
    private final String datacenter;
    private final OperatorWarnings troubles;

    CatalogWrites(Registrar registrar, String datacenter, OperatorWarnings troubles) {
        this.registrar = registrar;
        this.datacenter = datacenter;
        this.troubles = troubles;
    }

    List<Endpoint> endpoints() {
        Map<String, String> target = Map.of("node", "Node", "id", "ServiceID", "check", "CheckID");
        return List.of(
                Endpoint.of("PUT", "/v1/catalog/register", Operation.write("catalog.register", "instance.register"),
                        this::register).about(request -> AuditTarget.of(request, target)),
                Endpoint.of("PUT", "/v1/catalog/deregister",
                        Operation.audited("catalog.deregister", "instance.deregister")
                                .prioritized(WritePriority.INCIDENT).needs(Role.APPLICATION),
                        this::deregister).about(request -> AuditTarget.of(request, target)));
    }

    /**
     * The node attributes of a request.
     *
     * @param checks by service id; the node's own under the empty string
     */
    private record NodeUpdate(String name, String address, Map<String, String> meta,
            Map<String, List<DeclaredCheck>> checks) {

        DeclaredService apply(DeclaredService service) {
            return service.on(name, address, meta).withChecks(checks.getOrDefault("", List.of()))
                    .withChecks(checks.getOrDefault(service.id(), List.of()));
        }
    }

    private Response register(Caller caller, Request request) {
        Fields fields = troubles.checked(caller, request, KnownKeys.CATALOG);
        RegistrySnapshot seen = registrar.forChange(caller);
        // The services of Roster's agent stay with it, even if the catalog gets a node of the same name.
        List<RegisteredInstance> present = seen.withAlias(ConsulTraits.PROTOCOL, ConsulTraits.nodeAlias(node(fields)))
                .stream().filter(other -> !ConsulTraits.details(other).containsKey(DeclaredService.AGENT_HOST))
                .toList();
        NodeUpdate node = readNode(fields, present);
        Optional<DeclaredService> service = fields.object("Service").map(given -> node.apply(ServiceReader
                .withoutChecks(given, given.text("Service"), node.address()).withChecks(nodeChecks(present))));
        requireServices(node, Stream.concat(service.stream().map(DeclaredService::id),
                present.stream().map(CatalogWrites::id)).collect(Collectors.toSet()));
        String id = service.map(DeclaredService::id).orElse("");
        List<RegisteredInstance> others = changedBy(node::apply,
                present.stream().filter(other -> !id(other).equals(id)).toList());
        Registrar.requireAll(caller, others);
        service.ifPresent(given -> registrar.register(caller, seen, given, false));
        others.forEach(other -> registrar.redefine(caller, other.key(), node::apply));
        return Responses.of(true);
    }

    private String node(Fields fields) {
        if (!ServiceReader.textOr(fields, "Datacenter", datacenter).equals(datacenter)) {
            throw new ConsulError(500, "No path to datacenter");
        }
        if (fields.text("Node").isEmpty()) {
            throw new ConsulError(400, "Must provide node");
        }
        return fields.text("Node");
    }

    private NodeUpdate readNode(Fields fields, List<RegisteredInstance> present) {
        Map<String, List<DeclaredCheck>> checks = ServiceReader.checksOf(fields).stream()
                .collect(Collectors.groupingBy(check -> check.text("ServiceID"),
                        Collectors.mapping(CatalogWrites::readCheck, Collectors.toList())));
        if (fields.flag("SkipNodeUpdate") && !present.isEmpty()) {
            RegisteredInstance known = present.getFirst();
            return new NodeUpdate(ConsulTraits.node(known), ConsulTraits.nodeAddress(known),
                    ConsulTraits.nodeMeta(known), checks);
        }
        if (fields.text("Address").isEmpty()) {
            throw new ConsulError(400, "Must provide address, unless the node exists and SkipNodeUpdate is set");
        }
        return new NodeUpdate(node(fields), fields.text("Address"), fields.textMap("NodeMeta"), checks);
    }

    private static DeclaredCheck readCheck(Fields fields) {
        String id = CheckReader.id(fields, fields.text("Name"));
        if (id.isEmpty()) {
            throw new ConsulError(400, "Invalid check: it needs a CheckID or a Name");
        }
        return new DeclaredCheck(id, fields.text("Name"), fields.text("Notes"), "", new DeclaredCheck.Fixed(
                CheckReader.status(fields), Wire.cut(fields.text("Output")), fields.text("ServiceID").isEmpty()));
    }

    private static List<DeclaredCheck> nodeChecks(List<RegisteredInstance> present) {
        return present.stream().limit(1).flatMap(instance -> DeclaredCheck.of(instance).stream())
                .filter(DeclaredCheck::isOfNode).toList();
    }

    private static void requireServices(NodeUpdate node, Set<String> ids) {
        if (ids.isEmpty()) {
            throw new ConsulError(400, "Roster keeps no node without services: send a Service with it");
        }
        for (String id : node.checks().keySet()) {
            if (!id.isEmpty() && !ids.contains(id)) {
                throw new InvalidArgumentException("ServiceID", id, "the ID of a service of this node");
            }
        }
    }

    private Response deregister(Caller caller, Request request) {
        Fields fields = request.json();
        List<RegisteredInstance> present = Registrar.onNode(registrar.forChange(caller), node(fields));
        String service = fields.text("ServiceID");
        String check = fields.text("CheckID");
        if (service.isEmpty() && !check.isEmpty()) {
            UnaryOperator<DeclaredService> removal = declared -> declared.withoutCheck(check);
            List<RegisteredInstance> changed = changedBy(removal, present);
            Registrar.requireAll(caller, changed);
            changed.forEach(instance -> registrar.removeCheck(caller, instance, check));
        } else {
            List<RegisteredInstance> gone = present.stream()
                    .filter(instance -> instance.origin(ConsulTraits.PROTOCOL) != null)
                    .filter(instance -> service.isEmpty() || id(instance).equals(service)).toList();
            Registrar.requireAll(caller, gone);
            gone.forEach(instance -> registrar.deregister(caller, instance.key()));
        }
        return Responses.of(true);
    }

    /** A dry run on each instance also detects size violations before anything is written. */
    private static List<RegisteredInstance> changedBy(UnaryOperator<DeclaredService> change,
            List<RegisteredInstance> instances) {
        return instances.stream().filter(instance -> DeclaredService.of(instance).map(change)
                .filter(changed -> !changed.registration().equals(instance.registration())).isPresent()).toList();
    }

    private static String id(RegisteredInstance instance) {
        return ForeignRegistration.of(instance).id();
    }
}
