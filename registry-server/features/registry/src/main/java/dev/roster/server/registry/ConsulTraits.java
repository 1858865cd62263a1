package dev.roster.server.registry;

import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ForeignNames;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Consul's view of an instance of any origin, shared by HTTP and DNS. Roster has no nodes: an instance's node is named
 * after its host, unless the registration declared one.
 */
public final class ConsulTraits {
    /** The origin protocol whose details use the keys below. */
    public static final String PROTOCOL = "consul";

    public static final String NODE = "node";
    public static final String NODE_ADDRESS = "nodeAddress";
    public static final String NODE_META_PREFIX = "nodeMeta.";
    public static final String WARNING_WEIGHT = "warningWeight";

    /** The node of a service whose ID and address another agent had registered first. */
    public static final String AGENT_NODE = "agentNode";

    private ConsulTraits() {}

    /** Returns the name of its node. */
    public static String node(RegisteredInstance instance) {
        String declared = details(instance).getOrDefault(NODE, details(instance).get(AGENT_NODE));
        return declared == null ? nodeOf(instance.registration().endpoint().host()) : declared;
    }

    /** Returns the node of a host: its name in lower case, or its IP address as one label, such as {@code 10-0-0-7}. */
    public static String nodeOf(String host) {
        boolean ipv4 = host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
        return ForeignNames.fold(host.replace(ipv4 ? '.' : ':', '-'));
    }

    /** Returns the hosts that could map to this node name. */
    public static List<String> hostsOf(String node) {
        return Stream.of(node, node.replace('-', '.'), node.replace('-', ':')).distinct().toList();
    }

    /** Returns the alias of the instances that have declared a node. */
    public static String nodeAlias(String node) {
        return "node:" + ForeignNames.fold(node);
    }

    /** Returns the IP address or host name of its node. */
    public static String nodeAddress(RegisteredInstance instance) {
        return details(instance).getOrDefault(NODE_ADDRESS, instance.registration().endpoint().host());
    }

    /** Returns the metadata of its node, ordered by name. */
    public static Map<String, String> nodeMeta(RegisteredInstance instance) {
        return details(instance, NODE_META_PREFIX);
    }

    /** Returns its tags as they were written. */
    public static List<String> tags(RegisteredInstance instance) {
        return ForeignRegistration.tagsOf(instance);
    }

    /** Returns its port, 0 if it was registered without one. */
    public static int port(RegisteredInstance instance) {
        Origin origin = instance.registration().origin();
        return origin == null ? instance.registration().endpoint().port() : origin.declared().port();
    }

    /** Returns its weight as a whole number, 1 or more. */
    public static int passingWeight(RegisteredInstance instance) {
        return (int) Math.max(1, Math.round(instance.weight()));
    }

    /** Returns its weight while a check warns. */
    public static int warningWeight(RegisteredInstance instance) {
        return Integer.parseInt(details(instance).getOrDefault(WARNING_WEIGHT, "1"));
    }

    /** Returns the weight for its present status. */
    public static int weight(RegisteredInstance instance) {
        return instance.status() == InstanceStatus.WARNING ? warningWeight(instance) : passingWeight(instance);
    }

    /** Returns the details of its origin, none if that is not Consul. */
    public static Map<String, String> details(RegisteredInstance instance) {
        Origin origin = instance.origin(PROTOCOL);
        return origin == null ? Map.of() : origin.details();
    }

    /** Returns the details whose names have a prefix, keyed and sorted by the rest of the name. */
    public static Map<String, String> details(RegisteredInstance instance, String prefix) {
        Map<String, String> found = new TreeMap<>();
        details(instance).forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), value);
            }
        });
        return found;
    }
}
