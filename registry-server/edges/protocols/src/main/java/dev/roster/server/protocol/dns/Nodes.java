package dev.roster.server.protocol.dns;

import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.RegistrySnapshot;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds nodes, which exist only through the instances on them. */
final class Nodes {

    private Nodes() {}

    /** Returns an instance on the node with a name in lower case: one that was declared, a host name, or an address with hyphens. */
    static Optional<RegisteredInstance> named(RegistrySnapshot registry, String name) {
        Stream<String> hosts = ConsulTraits.hostsOf(name).stream();
        return Stream
                .concat(registry.withAlias(ConsulTraits.PROTOCOL, ConsulTraits.nodeAlias(name)).stream(),
                        hosts.flatMap(host -> registry.onHost(host).stream()))
                .filter(instance -> ConsulTraits.node(instance).equalsIgnoreCase(name)).findFirst();
    }

    /** Returns the labels of a name that leads to the address of an instance: that of its node, else that of its service. */
    static Optional<String> nameFor(RegistrySnapshot registry, InetAddress address) {
        Optional<Host> wanted = Optional.of(new Host.Numeric(address));
        return Stream.of(address.getHostAddress(), NetUtil.toAddressString(address)).distinct()
                .flatMap(host -> registry.onHost(host).stream())
                .findFirst()
                .map(instance -> hostOf(instance).equals(wanted)
                        ? ConsulTraits.node(instance) + ".node"
                        : instance.key().service().name() + ".service");
    }

    /** Returns where the node of an instance is. */
    static Optional<Host> hostOf(RegisteredInstance instance) {
        String address = ConsulTraits.nodeAddress(instance);
        return address.equals(instance.registration().endpoint().host()) ? Host.of(instance) : Host.of(address);
    }
}
