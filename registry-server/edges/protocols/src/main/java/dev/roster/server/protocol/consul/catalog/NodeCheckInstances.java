package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryException;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks without a service. Each is stored as an instance of {@link #SERVICE}, so that members run it like any other
 * check. Its result is copied to the services of its host, so that clients of all protocols avoid them while it fails.
 */
final class NodeCheckInstances {
    static final String SERVICE = "consul-node";

    /** Bounds the size of a service; the worst results are copied. */
    private static final int MAX_COPIES = 16;
    static final Caller MEMBER = new Caller("(node checks)", Role.APPLICATION, Caller.Means.NONE, "local",
            null);

    private final Registrar registrar;
    private final OperatorWarnings troubles;
    private long copiedAt = -1;

    NodeCheckInstances(Registrar registrar, OperatorWarnings troubles) {
        this.registrar = registrar;
        this.troubles = troubles;
    }

    /** Reads a check. It is never removed for failing, since that would bring the host's services back. */
    static DeclaredService declare(Fields fields, String host, CheckReader reader) {
        String id = CheckReader.id(fields, fields.text("Name"));
        ForeignRegistration declared = new ForeignRegistration(SERVICE, "check:" + id, host, 0, List.of(), Map.of());
        DeclaredCheck check = reader.read(fields, id, declared);
        if (check.result() instanceof DeclaredCheck.Judged(Check run)) {
            check = new DeclaredCheck(id, check.name(), check.notes(), check.type(),
                    new DeclaredCheck.Judged(new Check(run.id(), run.method(), run.initial(), null)));
        } else if (check.result() instanceof DeclaredCheck.Fixed unsupported) {
            // Registered as critical, it would take the whole host out of service.
            throw new ConsulError(400, unsupported.output());
        }
        return new DeclaredService(declared, 1, Map.of(DeclaredService.NODE_CHECK, "true"), List.of(check));
    }

    static boolean isNodeCheck(RegisteredInstance instance) {
        return ConsulTraits.details(instance).containsKey(DeclaredService.NODE_CHECK);
    }

    /** Returns the results of an agent's checks as details of a service, whether or not its caller may read them. */
    static Map<String, String> results(Registrar registrar, String agent) {
        List<DeclaredCheck> checks = registrar.current(MEMBER)
                .withAlias(ConsulTraits.PROTOCOL, DeclaredService.nodeCheckAlias(agent))
                .stream().filter(instance -> agentOf(instance).equals(agent))
                .flatMap(instance -> new ShownInstance(instance).ownChecks())
                .sorted(Comparator.comparing((Wire.Check check) -> Wire.status(check.status())).reversed())
                .limit(MAX_COPIES)
                .map(check -> new DeclaredCheck(check.checkId(), Wire.cut(check.name()), Wire.cut(check.notes()),
                        check.type(),
                        new DeclaredCheck.Fixed(Wire.status(check.status()), check.output(), true)))
                .toList();
        Map<String, String> details = new HashMap<>();
        DeclaredCheck.write(DeclaredCheck.COPIED, checks, details);
        return details;
    }

    /** Brings all copies up to date. Call it periodically from one thread of the leader. */
    void copyResults() {
        RegistrySnapshot seen = registrar.current(MEMBER);
        if (seen.changedAt() == copiedAt) {
            return;
        }
        long failed = seen.withAlias(ConsulTraits.PROTOCOL, DeclaredService.NODE_CHECK).stream()
                .map(NodeCheckInstances::agentOf)
                .distinct().mapToLong(this::copyResultsOf).sum();
        copiedAt = failed == 0 ? seen.changedAt() : -1;
    }

    /** Applies a client's change at once if it was to such a check, whatever version the leader has. Thread-safe. */
    void afterChange(RegisteredInstance instance) {
        if (isNodeCheck(instance)) {
            var _ = copyResultsOf(agentOf(instance));
        }
    }

    /** Returns how many services could not be changed. */
    private long copyResultsOf(String agent) {
        Map<String, String> results = results(registrar, agent);
        return registrar.current(MEMBER).withAlias(ConsulTraits.PROTOCOL, DeclaredService.agentAlias(agent)).stream()
                .filter(instance -> !isNodeCheck(instance) && agentOf(instance).equals(agent))
                .filter(instance -> !DeclaredCheck.copiedDetails(ConsulTraits.details(instance)).equals(results))
                .filter(instance -> !copy(instance.key(), agent)).count();
    }

    private boolean copy(InstanceKey key, String agent) {
        try {
            return AuditContext.outside(() -> {
                registrar.amend(MEMBER, key, service -> service.withNodeResults(results(registrar, agent)));
                return true;
            });
        } catch (RegistryException | InvalidArgumentException | ConsulError e) {
            troubles.note(OperatorWarnings.Kind.UNSUPPORTED_CHECK, MEMBER,
                    "the checks of its node are not applied to " + key + ": " + e.getMessage());
            return false;
        }
    }

    private static String agentOf(RegisteredInstance instance) {
        Map<String, String> details = ConsulTraits.details(instance);
        return details.getOrDefault(DeclaredService.AGENT_HOST,
                details.getOrDefault(DeclaredService.AGENT, instance.registration().endpoint().host()));
    }
}
