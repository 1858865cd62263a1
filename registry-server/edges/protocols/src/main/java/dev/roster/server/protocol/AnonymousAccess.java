package dev.roster.server.protocol;

import dev.roster.server.argument.AddressRange;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What clients without credentials may do.
 *
 * @param role theirs in the namespace of their protocol; {@link Role#NONE} keeps them out
 * @param networks where they may be; empty for this machine alone
 */
public record AnonymousAccess(Role role, List<AddressRange> networks) {

    public AnonymousAccess {
        networks = List.copyOf(networks);
    }

    /** Returns the caller that a client at an IP address is, empty if it needs credentials. */
    Optional<Caller> find(String address, NamespaceName namespace) {
        return role != Role.NONE && includes(InetAddress.ofLiteral(address))
                ? Optional.of(caller(Map.of(namespace, List.of(new Grant(role))), address))
                : Optional.empty();
    }

    /** Returns a caller without rights. */
    static Caller nobody(String address) {
        return caller(Map.of(), address);
    }

    private static Caller caller(Map<NamespaceName, List<Grant>> grants, String address) {
        return new Caller(Caller.ANONYMOUS, Rights.of(Role.NONE, grants), Caller.Means.NONE, address, null,
                SecretsRight.NONE, 0);
    }

    private boolean includes(InetAddress address) {
        return networks.isEmpty()
                ? address.isLoopbackAddress()
                : networks.stream().anyMatch(network -> network.contains(address.getAddress()));
    }
}
