package dev.roster.server.registry.name;

import dev.roster.routing.Lanes;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;

/**
 * Names a service.
 *
 * @param namespace where it is
 * @param name its name there
 */
public record ServiceKey(NamespaceName namespace, ServiceName name) {

    /** Parses the two names; an invalid one is rejected with its field. */
    public static ServiceKey of(String namespace, String service) {
        return new ServiceKey(new NamespaceName(namespace), new ServiceName(service));
    }

    /** Returns its scope for access checks. The grants on a service cover its lanes. */
    public AccessScope place() {
        return AccessScope.of(Kind.SERVICES, namespace, Lanes.baselineOf(name.value()));
    }

    /** Returns whether it holds the lanes of another service. */
    public boolean isLanes() {
        return Lanes.isCompanion(name.value());
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
