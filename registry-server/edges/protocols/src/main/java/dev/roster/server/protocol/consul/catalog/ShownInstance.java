package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.ForeignNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An instance of any origin as Consul's clients see it. They look only at checks, so anything else that affects its
 * status, such as a drain or an operator's override, is shown as an extra check.
 */
final class ShownInstance {
    /** Consul's check that a node is alive. Clients expect it. Without a {@link HostAgent} it always passes. */
    static final String NODE_ALIVE = "serfHealth";
    static final CheckId NODE_ALIVE_ID = ForeignNames.check(NODE_ALIVE);
    static final String NODE_ALIVE_NAME = "Serf Health Status";

    static final String MAINTENANCE_TYPE = "maintenance";

    private final RegisteredInstance instance;
    private final ForeignRegistration declared;
    private final Map<String, String> details;
    private final String node;

    ShownInstance(RegisteredInstance instance) {
        this.instance = instance;
        this.declared = ForeignRegistration.shown(instance);
        this.details = ConsulTraits.details(instance);
        this.node = ConsulTraits.node(instance);
    }

    static String serviceName(RegisteredInstance instance) {
        Origin origin = instance.origin(ConsulTraits.PROTOCOL);
        return origin == null ? instance.key().service().name().value() : origin.declared().service();
    }

    Wire.Node node(String datacenter) {
        String address = ConsulTraits.nodeAddress(instance);
        return new Wire.Node(Wire.uuid(node), node, address, datacenter,
                new TreeMap<>(Map.of("lan", address, "wan", address)), ConsulTraits.nodeMeta(instance),
                instance.revision(), instance.revision());
    }

    Wire.Service service(String datacenter) {
        return service(datacenter, instance.revision());
    }

    private Wire.Service service(String datacenter, long index) {
        Map<String, Wire.Address> tagged = new TreeMap<>();
        ConsulTraits.details(instance, DeclaredService.TAGGED_ADDRESS_PREFIX)
                .forEach((tag, address) -> tagged.put(tag, Wire.Address.parse(address)));
        return new Wire.Service("", declared.id(), serviceName(instance), declared.tags(), declared.host(), tagged,
                meta(), declared.port(),
                new Wire.Weights(ConsulTraits.passingWeight(instance), ConsulTraits.warningWeight(instance)),
                details.containsKey(DeclaredService.TAG_OVERRIDE), datacenter, index, index);
    }

    /** Returns the service without indexes, so that results of checks do not change it. */
    Wire.Service agentService(String datacenter) {
        return service(datacenter, 0);
    }

    /** Spring's client reads from metadata what other origins have as fields. */
    Map<String, String> meta() {
        Map<String, String> meta = new TreeMap<>(declared.metadata());
        Registration registration = instance.registration();
        meta.computeIfAbsent("secure", _ -> registration.endpoint().secure() ? "true" : null);
        meta.computeIfAbsent("zone", _ -> registration.traits().zone());
        meta.computeIfAbsent("version", _ -> registration.traits().version());
        if (instance.weight() != registration.traits().weight()) {
            // Spring's weighted load balancer does not read Weights, where an operator or a routing rule has put this.
            meta.put("weight", Integer.toString(ConsulTraits.passingWeight(instance)));
        }
        return meta;
    }

    /** Returns the checks of the node, then those of the service. */
    List<Wire.Check> checks() {
        List<Wire.Check> checks = new ArrayList<>();
        if (!details.containsKey(ConsulTraits.NODE) || details.containsKey(DeclaredService.AGENT_HOST)) {
            checks.add(nodeAlive());
        }
        maintenance(DeclaredService.NODE_MAINTENANCE, "_node_maintenance", "Node").ifPresent(checks::add);
        maintenance(DeclaredService.MAINTENANCE, "_service_maintenance:" + declared.id(), "Service")
                .ifPresent(checks::add);
        DeclaredCheck.copied(details).forEach(check -> checks.add(show(check)));
        ownChecks().forEach(checks::add);
        String verdict = Wire.label(verdict());
        if (isService() && verdict() != CheckStatus.PASSING
                && checks.stream().noneMatch(check -> check.status().equals(verdict))) {
            checks.add(show(new DeclaredCheck("_roster_status:" + declared.id(), "Status in Roster", "", "",
                    new DeclaredCheck.Fixed(verdict(), reason(), false))));
        }
        checks.sort(Comparator.comparing(Wire.Check::serviceId));
        return checks;
    }

    /** Returns the checks that were registered with it. */
    Stream<Wire.Check> ownChecks() {
        return definedChecks().stream().filter(check -> !isNodeAlive(check)).map(this::show);
    }

    static boolean isNodeAlive(DeclaredCheck check) {
        return check.id().equals(NODE_ALIVE) && check.isRunByAgent();
    }

    String nodeName() {
        return node;
    }

    boolean hasLostItsAgent() {
        return details.containsKey(DeclaredService.AGENT_HOST) && instance.checks().stream()
                .anyMatch(state -> state.check().id().equals(NODE_ALIVE_ID) && state.status() == CheckStatus.CRITICAL);
    }

    private Wire.Check nodeAlive() {
        return show(new DeclaredCheck(NODE_ALIVE, NODE_ALIVE_NAME, "", "", hasLostItsAgent()
                ? new DeclaredCheck.Fixed(CheckStatus.CRITICAL, "Agent not live or unreachable", true)
                : new DeclaredCheck.Fixed(CheckStatus.PASSING, "Agent alive and reachable", true)));
    }

    /** Returns false if it only carries a check of its node. */
    boolean isService() {
        return !NodeCheckInstances.isNodeCheck(instance);
    }

    private Optional<Wire.Check> maintenance(String detail, String id, String subject) {
        boolean ofNode = detail.equals(DeclaredService.NODE_MAINTENANCE);
        return Optional.ofNullable(details.get(detail)).map(reason -> show(new DeclaredCheck(id,
                subject + " Maintenance Mode", reason, MAINTENANCE_TYPE,
                new DeclaredCheck.Fixed(CheckStatus.CRITICAL, "", ofNode))));
    }

    private List<DeclaredCheck> definedChecks() {
        if (instance.origin(ConsulTraits.PROTOCOL) != null) {
            return DeclaredCheck.of(instance);
        }
        return instance.registration().checks().stream()
                .map(check -> new DeclaredCheck("service:" + declared.id() + ":" + check.id(), check.id().value(), "",
                        type(check.method()), new DeclaredCheck.Judged(check)))
                .toList();
    }

    private static String type(CheckMethod method) {
        return switch (method) {
            case CheckMethod.Report _ -> "ttl";
            case CheckMethod.Http _ -> "http";
            case CheckMethod.Tcp _ -> "tcp";
            case CheckMethod.Grpc _ -> "grpc";
        };
    }

    private CheckStatus verdict() {
        if (!instance.status().isHealthy() || instance.weight() == 0) {
            return CheckStatus.CRITICAL;
        }
        return instance.status() == InstanceStatus.WARNING ? CheckStatus.WARNING : CheckStatus.PASSING;
    }

    private String reason() {
        return instance.weight() == 0
                ? "its weight is 0"
                : instance.status().label() + " (" + instance.statusSource().name().toLowerCase(Locale.ROOT) + ")";
    }

    private Wire.Check show(DeclaredCheck check) {
        return switch (check.result()) {
            case DeclaredCheck.Fixed fixed -> show(check, fixed.status(), fixed.output());
            case DeclaredCheck.Judged judged -> {
                CheckState state = instance.checks().get(instance.registration().checks().indexOf(judged.check()));
                yield show(check, state.status(), state.output());
            }
        };
    }

    /** No check is shown as worse than the instance, which an operator may have declared to be up. */
    private Wire.Check show(DeclaredCheck check, CheckStatus status, String output) {
        boolean ofNode = check.isOfNode() || !isService();
        return new Wire.Check(node, check.id(), check.name(),
                Wire.label(status.compareTo(verdict()) > 0 ? verdict() : status), check.notes(), output,
                ofNode ? "" : declared.id(), ofNode ? "" : serviceName(instance), ofNode ? List.of() : declared.tags(),
                check.type(), instance.revision(), instance.revision());
    }
}
