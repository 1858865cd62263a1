package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.consul.catalog.Lookups.Found;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Reports the services and checks of a client's {@linkplain Agents agent}. */
final class AgentReads {
    /** In order of increasing severity. */
    private static final List<String> STATUSES = List.of(Wire.PASSING, Wire.WARNING, Wire.CRITICAL,
            ShownInstance.MAINTENANCE_TYPE);

    private final Lookups lookups;
    private final Agents agents;
    private final String datacenter;

    private record Health(String aggregatedStatus, Wire.Service service, List<Wire.Check> checks) {}

    AgentReads(Lookups lookups, Agents agents, String datacenter) {
        this.lookups = lookups;
        this.agents = agents;
        this.datacenter = datacenter;
    }

    List<Endpoint> endpoints() {
        return List.of(lookups.get("agent/services", this::services), lookups.get("agent/checks", this::checks),
                lookups.get("agent/service/", this::service), lookups.get("agent/health/service/id/", this::healthById),
                lookups.get("agent/health/service/name/", this::healthByName));
    }

    private Found services(Caller caller, Request request, RegistrySnapshot seen) {
        Predicate<Wire.Service> filter = Lookups.filter(request, Wire.Service.class);
        return Found.ofAll(seen, () -> Wire.reply(Wire.keyed(agents.of(request).services(seen, caller).stream()
                .map(one -> new ShownInstance(one).agentService(datacenter)).filter(filter), Wire.Service::id)));
    }

    private Found checks(Caller caller, Request request, RegistrySnapshot seen) {
        Predicate<Wire.Check> filter = Lookups.filter(request, Wire.Check.class);
        return Found.ofAll(seen, () -> Wire.reply(Wire.keyed(
                agents.of(request).instances(seen, caller).flatMap(AgentReads::checksWithoutCopies).filter(filter),
                Wire.Check::checkId)));
    }

    private static Stream<Wire.Check> checksWithoutCopies(RegisteredInstance instance) {
        List<String> copies = DeclaredCheck.copied(ConsulTraits.details(instance)).stream().map(DeclaredCheck::id)
                .toList();
        return checksOf(instance).filter(check -> !check.serviceId().isEmpty() || !copies.contains(check.checkId()));
    }

    private static Stream<Wire.Check> checksOf(RegisteredInstance instance) {
        return new ShownInstance(instance).checks().stream()
                .filter(check -> !check.checkId().equals(ShownInstance.NODE_ALIVE));
    }

    private Found service(Caller caller, Request request, RegistrySnapshot seen) {
        Wire.Service service = new ShownInstance(byId(caller, request, seen)).agentService(datacenter);
        ObjectNode json = Wire.tree(service);
        String hash = Wire.uuid(json.toString()).replace("-", "");
        return Found.ofService(service.service(), seen, hash, () -> Responses.json(json.put("ContentHash", hash)));
    }

    private RegisteredInstance byId(Caller caller, Request request, RegistrySnapshot seen) {
        String id = request.requireRest("Missing service ID");
        return agents.of(request).latest(seen, caller, DeclaredService.idAlias(id))
                .orElseThrow(() -> new ConsulError(404, "unknown service ID: " + id));
    }

    private Found healthById(Caller caller, Request request, RegistrySnapshot seen) {
        Health health = health(byId(caller, request, seen));
        return Found.ofService(health.service().service(), seen, "",
                () -> verdict(request, health.aggregatedStatus(), health));
    }

    private Found healthByName(Caller caller, Request request, RegistrySnapshot seen) {
        String name = request.requireRest("Missing service name");
        return Found.ofService(name, seen, "", () -> {
            List<Health> all = agents.of(request).services(seen, caller).stream()
                    .filter(one -> ShownInstance.serviceName(one).equals(name)).map(this::health).toList();
            return all.isEmpty()
                    ? Wire.reply(all).withStatus(404)
                    : verdict(request, worst(all.stream().map(Health::aggregatedStatus)), all);
        });
    }

    private Health health(RegisteredInstance instance) {
        List<Wire.Check> checks = checksOf(instance).toList();
        String status = worst(checks.stream()
                .map(check -> check.type().equals(ShownInstance.MAINTENANCE_TYPE) ? check.type() : check.status()));
        return new Health(status, new ShownInstance(instance).agentService(datacenter), checks);
    }

    private static String worst(Stream<String> statuses) {
        return statuses.max(Comparator.comparingInt(STATUSES::indexOf)).orElse(Wire.PASSING);
    }

    /** Load balancers look only at the HTTP status. */
    private static Response verdict(Request request, String status, Object body) {
        int code = switch (status) {
            case Wire.PASSING -> 200;
            case Wire.WARNING -> 429;
            default -> 503;
        };
        boolean text = request.text("format").equals("text") || "text/plain".equals(request.header("Accept"));
        return text ? Responses.text(code, status) : Wire.reply(body).withStatus(code);
    }
}
