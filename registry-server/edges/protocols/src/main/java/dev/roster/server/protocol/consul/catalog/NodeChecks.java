package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;

/** The health of checks that sessions depend on. Thread-safe; may block, and throws until the member has caught up. */
public final class NodeChecks {
    private static final Caller MEMBER = new Caller("(sessions)", Role.READER, Caller.Means.NONE, "local", null);

    private final RegistryIndex index;

    public NodeChecks(RegistryIndex index) {
        this.index = index;
    }

    /** Tells whether a node has a check that is not critical. */
    public boolean isHealthy(String node, String checkId) {
        return isHealthy(MEMBER, node, checkId);
    }

    /** Like the other overload, limited to checks that the caller may read. Never false because of replica lag. */
    public boolean isHealthy(Caller caller, String node, String checkId) {
        return checkId.equals(ShownInstance.NODE_ALIVE)
                || passes(RegistryIndex.await(index.current(caller)), node, checkId)
                || passes(RegistryIndex.await(index.linearizable(caller)), node, checkId);
    }

    /** A session that names no node is on that of its caller, whose services may have declared other addresses. */
    private static boolean passes(RegistrySnapshot snapshot, String node, String checkId) {
        return snapshot.withAlias(ConsulTraits.PROTOCOL, DeclaredService.checkAlias(checkId)).stream()
                .filter(instance -> node.equalsIgnoreCase(ConsulTraits.node(instance)) || node.equals(
                        ConsulTraits.nodeOf(ConsulTraits.details(instance).getOrDefault(DeclaredService.AGENT, ""))))
                .flatMap(instance -> new ShownInstance(instance).checks().stream())
                .anyMatch(check -> check.checkId().equals(checkId) && !check.status().equals(Wire.CRITICAL));
    }
}
