package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The changes below {@code /v1/agent}: services, checks, their reports, and maintenance. */
final class AgentWrites {
    private static final Operation REPORT = Operation.unaudited("agent.check.update");

    private final Registrar registrar;
    private final InstanceHealth health;
    private final Agents agents;
    private final CheckReader checks;
    private final OperatorWarnings troubles;
    private final NodeCheckInstances nodeChecks;

    AgentWrites(Registrar registrar, InstanceHealth health, Agents agents, CheckReader checks,
            OperatorWarnings troubles) {
        this.registrar = registrar;
        this.health = health;
        this.agents = agents;
        this.checks = checks;
        this.troubles = troubles;
        this.nodeChecks = new NodeCheckInstances(registrar, troubles);
    }

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of("PUT", "/v1/agent/service/register",
                        Operation.write("agent.service.register", "instance.register"), this::register)
                        .about(request -> AuditTarget.of(request, Map.of("service", "Name", "id", "ID"))),
                put("service/deregister/",
                        Operation.write("agent.service.deregister", "instance.deregister")
                                .prioritized(WritePriority.INCIDENT),
                        this::deregister).about(AuditTarget::ofPath),
                put("service/maintenance/",
                        Operation.audited("agent.service.maintenance", "instance.maintenance").needs(Role.APPLICATION),
                        this::maintainService).about(AuditTarget::ofPath),
                put("maintenance", Operation.audited("agent.maintenance", "node.maintenance").needs(Role.APPLICATION),
                        this::maintainNode),
                Endpoint.of("PUT", "/v1/agent/check/register",
                        Operation.write("agent.check.register", "check.register"), this::registerCheck)
                        .about(request -> AuditTarget.of(request, Map.of("check", "Name", "id", "ServiceID"))),
                put("check/deregister/", Operation.write("agent.check.deregister", "check.deregister"),
                        this::deregisterCheck).about(AuditTarget::ofPath),
                put("check/update/", REPORT, this::update), reporting("check/pass/", CheckStatus.PASSING),
                reporting("check/warn/", CheckStatus.WARNING), reporting("check/fail/", CheckStatus.CRITICAL));
    }

    private static Endpoint put(String path, Operation operation, BiConsumer<Caller, Request> change) {
        return Endpoint.of("PUT", "/v1/agent/" + path, operation, (caller, request) -> {
            change.accept(caller, request);
            return Responses.EMPTY;
        });
    }

    private Endpoint reporting(String path, CheckStatus status) {
        return put(path, REPORT, (caller, request) -> report(caller, request, status, request.text("note")));
    }

    private Response register(Caller caller, Request request) {
        try {
            HostAgent agent = new HostAgent(request, checks);
            DeclaredService service = agent.place(ServiceReader
                    .read(troubles.checked(caller, request, KnownKeys.SERVICE), agent.address(), agent.checks())
                    .from(caller));
            RegistrySnapshot seen = registrar.forChange(caller);
            requireOnHost(caller, request, other -> !NodeCheckInstances.isNodeCheck(other)
                    && ForeignRegistration.of(other).id().equals(service.id()), "the service that has this ID");
            // Consul accepts any check ID here, but the owner of a TTL check would lose its reports.
            requireCheckIds(caller, request, service.checks(), taken -> taken.type().equals("ttl"));
            InstanceKey key = registerBesideOthers(caller, agents.of(request), seen,
                    service.with(DeclaredService.NODE_MAINTENANCE, nodeMaintenance(caller, seen, service))
                            .withNodeResults(NodeCheckInstances.results(registrar,
                                    Objects.requireNonNullElse(request.agentHost(), caller.address()))),
                    request.flag("replace-existing-checks"));
            troubles.noteUnsupported(caller, service.checks());
            return agent.reply(key);
        } catch (RuntimeException e) {
            // Warn about any failure: Spring's client ignores the response and does not retry.
            troubles.note(OperatorWarnings.Kind.REFUSED_REGISTRATION, caller,
                    "a registration has failed: " + e.getMessage());
            throw e;
        }
    }

    private void requireCheckIds(Caller caller, Request request, List<DeclaredCheck> added,
            Predicate<DeclaredCheck> isProtected) {
        for (DeclaredCheck check : added) {
            requireOnHost(caller, request,
                    other -> DeclaredCheck.of(other).stream().filter(isProtected)
                            .anyMatch(taken -> taken.id().equals(check.id())),
                    "the service or node that has the check ID \"" + check.id() + "\"");
        }
    }

    /** Also covers the services of a {@link HostAgent} that the caller may not see, so the error names none. */
    private void requireOnHost(Caller caller, Request request, Predicate<RegisteredInstance> affected, String which) {
        String host = request.agentHost();
        if (host != null && agents.of(request).atAddress(registrar.current(NodeCheckInstances.MEMBER), caller).stream()
                .filter(other -> !caller.may(Role.APPLICATION, other.key().service().place()))
                .filter(other -> host.equals(ConsulTraits.details(other).get(DeclaredService.AGENT_HOST)))
                .anyMatch(affected)) {
            throw new ConsulError(403,
                    "Permission denied: this needs the role application on " + which + " on the host " + host);
        }
    }

    /** If another agent has the same ID at the same address, the service gets a node of its own, and stays there. */
    private InstanceKey registerBesideOthers(Caller caller, Agents own, RegistrySnapshot seen, DeclaredService service,
            boolean replaceChecks) {
        Predicate<RegisteredInstance> isStale = present -> isCritical(present)
                || own.isOvertaken(seen, caller, service.id(), present);
        DeclaredService apart = service.with(ConsulTraits.AGENT_NODE,
                service.node() + "-from-" + ConsulTraits.nodeOf(caller.address()));
        boolean isApart = Registrar.onNode(seen, apart.node()).stream()
                .anyMatch(other -> ForeignRegistration.of(other).id().equals(service.id()));
        try {
            registrar.register(caller, seen, isApart ? apart : service, replaceChecks, isStale,
                    present -> own.isOfAnother(present, caller, service.declared().port()));
            return (isApart ? apart : service).key(registrar.namespace());
        } catch (Registrar.TakenException _) {
            registrar.register(caller, seen, apart, replaceChecks, isStale, _ -> false);
            return apart.key(registrar.namespace());
        }
    }

    /** Registering such a service again restarts its deregistration timer, as in Consul. */
    private static boolean isCritical(RegisteredInstance instance) {
        return instance.checks().stream().anyMatch(check -> check.status() == CheckStatus.CRITICAL);
    }

    /** Inherits only a maintenance that the caller may end; else any application could take others out of service. */
    private static @Nullable String nodeMaintenance(Caller caller, RegistrySnapshot seen, DeclaredService service) {
        return seen.onHost(service.declared().host()).stream()
                .filter(other -> caller.may(Role.APPLICATION, other.key().service().place()))
                .map(other -> ConsulTraits.details(other).get(DeclaredService.NODE_MAINTENANCE))
                .filter(Objects::nonNull).findFirst().orElse(null);
    }

    private void deregister(Caller caller, Request request) {
        registrar.deregister(caller, service(caller, request, request.requireRest("Missing service ID")).key());
    }

    private void maintainService(Caller caller, Request request) {
        String reason = maintenanceReason(request);
        maintain(caller, service(caller, request, request.requireRest("Missing service ID")),
                DeclaredService.MAINTENANCE,
                reason);
    }

    private void maintainNode(Caller caller, Request request) {
        String reason = maintenanceReason(request);
        List<RegisteredInstance> services = agents.of(request).atAddress(registrar.forChange(caller), caller);
        requireOnHost(caller, request, other -> !NodeCheckInstances.isNodeCheck(other), "every service");
        if (services.isEmpty() && reason != null) {
            throw new ConsulError(404, "No service was registered from " + caller.address()
                    + ". Call from the host that is to be maintained");
        }
        Registrar.requireAll(caller, services);
        // After a restore, an agent repeats this call with each of its services.
        services.stream().filter(
                instance -> !Objects.equals(reason,
                        ConsulTraits.details(instance).get(DeclaredService.NODE_MAINTENANCE)))
                .forEach(instance -> maintain(caller, instance, DeclaredService.NODE_MAINTENANCE, reason));
    }

    private void maintain(Caller caller, RegisteredInstance instance, String detail, @Nullable String reason) {
        AuditContext.note("maintenance of " + instance.key(),
                ConsulTraits.details(instance).containsKey(detail) ? "on" : "off", reason == null ? "off" : "on");
        registrar.amend(caller, instance.key(), service -> service.with(detail, reason));
    }

    /** Returns null if maintenance is to end. */
    private static @Nullable String maintenanceReason(Request request) {
        if (request.text("enable").isEmpty()) {
            throw new ConsulError(400, "Missing value for enable");
        }
        String reason = request.text("reason").isEmpty() ? "No reason was given" : Wire.cut(request.text("reason"));
        return request.flag("enable") ? reason : null;
    }

    private Response registerCheck(Caller caller, Request request) {
        HostAgent agent = new HostAgent(request, checks);
        Fields fields = troubles.checked(caller, request, KnownKeys.CHECK);
        String serviceId = CheckReader.serviceId(fields);
        if (serviceId.isEmpty()) {
            // It decides about every service that this host has or will have.
            caller.require(Role.APPLICATION, AccessScope.every(AccessScope.Kind.SERVICES, registrar.namespace()));
            DeclaredService ofNode = agent
                    .place(NodeCheckInstances.declare(fields, agent.address(), agent.checks()).from(caller));
            registrar.register(caller, registrar.forChange(caller), ofNode, true);
            return agent.reply(ofNode.key(registrar.namespace()));
        }
        RegisteredInstance instance = service(caller, request, serviceId);
        List<DeclaredCheck> check = List
                .of(agent.checks().read(fields, fields.text("Name"), ForeignRegistration.of(instance)));
        requireCheckIds(caller, request, check, _ -> true);
        registrar.amend(caller, instance.key(), service -> agent.watch(service.withChecks(check)));
        troubles.noteUnsupported(caller, check);
        return agent.reply(instance.key());
    }

    private void deregisterCheck(Caller caller, Request request) {
        String id = request.requireRest("Missing check ID");
        RegisteredInstance instance = agents.of(request)
                .only(registrar.forChange(caller), caller, DeclaredService.checkAlias(id))
                .orElseThrow(() -> unknown(caller, "check", id));
        registrar.removeCheck(caller, instance, id);
        nodeChecks.afterChange(instance);
    }

    private void update(Caller caller, Request request) {
        Fields fields = request.json();
        report(caller, request, Wire.status(fields.text("Status")), fields.text("Output"));
    }

    private void report(Caller caller, Request request, CheckStatus status, String output) {
        String id = request.rest();
        RegisteredInstance instance = reporter(caller, agents.of(request), id)
                .orElseThrow(() -> unknown(caller, "check", id));
        CheckId check = ForeignNames.check(id);
        if (instance.registration().checks().stream()
                .noneMatch(other -> other.id().equals(check) && other.method() instanceof CheckMethod.Report)
                || DeclaredCheck.of(instance).stream()
                        .anyMatch(other -> other.id().equals(id) && other.isRunByAgent())) {
            throw new ConsulError(500, "CheckID \"" + id + "\" does not have associated TTL");
        }
        boolean expired = status != CheckStatus.CRITICAL && instance.registration().checks().stream()
                .anyMatch(other -> other.id().equals(check) && CheckReader.isOutdated(other.method(), request.delay()));
        health.report(caller, instance.key(), check, expired ? CheckStatus.CRITICAL : status,
                expired ? "TTL expired" : Wire.cut(output));
        nodeChecks.afterChange(instance);
    }

    /** Contacts the leader only if this member does not know the check. */
    private Optional<RegisteredInstance> reporter(Caller caller, Agents own, String checkId) {
        String alias = DeclaredService.checkAlias(checkId);
        RegistrySnapshot seen = registrar.current(caller);
        return own.latest(seen, caller, DeclaredService.reportAlias(checkId, caller.address()))
                .or(() -> own.latest(seen, caller, alias)).or(() -> {
                    RegistrySnapshot fresh = registrar.forChange(caller);
                    return own.latest(fresh, caller, alias)
                            .or(() -> own.registeredElsewhere(fresh, caller, alias));
                });
    }

    private RegisteredInstance service(Caller caller, Request request, String id) {
        return agents.of(request).only(registrar.forChange(caller), caller, DeclaredService.idAlias(id))
                .orElseThrow(() -> unknown(caller, "service", id));
    }

    private ConsulError unknown(Caller caller, String what, String id) {
        String text = "Unknown " + what + " ID \"" + id
                + "\". Send the ID and not the name, from the address that has registered it";
        troubles.note(OperatorWarnings.Kind.UNKNOWN_ID, caller, text);
        return new ConsulError(404, text);
    }
}
