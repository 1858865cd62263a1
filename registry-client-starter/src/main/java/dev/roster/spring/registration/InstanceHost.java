package dev.roster.spring.registration;

import dev.roster.spring.client.RosterSetupException;
import dev.roster.spring.discovery.RosterDiscoveryProperties;
import dev.roster.spring.discovery.RosterServiceInstance;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.core.env.Environment;

/**
 * The host under which others reach the application.
 *
 * @param name a host name or an IP address
 * @param origin where it comes from, for messages
 * @param askedFor whether a property of Roster names it
 */
record InstanceHost(String name, String origin, boolean askedFor) {

    private static final String PREFIX = "roster.discovery.";
    private static final String CURE = "Set roster.discovery.host to a name or address under which callers reach the application.";

    // By their text: asking the name service could hold up the start.
    private static final Pattern ANY = Pattern.compile("\\[?[0.:]*]?");
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(.+\\.)?localhost|127(\\.\\d+){3}|\\[?[0:]+:0*1]?");
    private static final Pattern LINK_LOCAL = Pattern.compile("(?i)\\[?fe[89ab]\\p{XDigit}:.*");

    /**
     * Returns the host that is given, else that to which the server is bound, else the one that Spring Cloud finds.
     *
     * @param ofContainer the host that a standalone servlet container requires; empty if there is none
     */
    static InstanceHost find(RosterDiscoveryProperties properties, Environment environment, InetUtils network,
            MainServer server, String ofContainer) {
        String given = properties.host();
        String interfaceName = properties.networkInterface();
        MutuallyExclusiveConfigurationPropertiesException.throwIfMultipleNonNullValuesIn(entries -> {
            entries.put(PREFIX + "host", given);
            entries.put(PREFIX + "network-interface", interfaceName);
        });
        if (given != null) {
            return new InstanceHost(given, PREFIX + "host", true);
        }
        if (interfaceName != null) {
            return new InstanceHost(nameOf(network.convertAddress(addressOf(interfaceName)), properties),
                    PREFIX + "network-interface", true);
        }
        if (!ofContainer.isEmpty()) {
            return new InstanceHost(ofContainer, "Tomcat's server.xml", false);
        }
        String property = server.addressProperty(environment);
        String bound = server.hostOf(environment.getProperty(property, "").strip());
        return isWildcard(bound)
                ? new InstanceHost(nameOf(network.findFirstNonLoopbackHostInfo(), properties),
                        "the network of this machine", false)
                : new InstanceHost(bound, property, false);
    }

    /**
     * Refuses a host that callers could not use.
     *
     * @param servers the addresses of Roster
     */
    void requireReachable(List<URI> servers) {
        if (name.contains("%") || LINK_LOCAL.matcher(name).matches()) {
            throw refusal("a link-local address, or one with a zone after %, means nothing on another machine");
        }
        if (!fitsUri()) {
            throw refusal(
                    "a host must be an IP address, or have only letters, digits, hyphens and dots");
        }
        if (isWildcard(name)) {
            throw refusal("it is the wildcard address, which clients cannot connect to");
        }
        if (!askedFor && isLoopback(name) && !servers.stream().map(URI::getHost).allMatch(InstanceHost::isLoopback)) {
            throw refusal("it is a loopback address, while Roster at " + servers + " returns it to other machines");
        }
    }

    private boolean fitsUri() {
        try {
            String host = RosterServiceInstance.uri("http", name, 1).getHost();
            return name.equals(host) || ("[" + name + "]").equals(host);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private RosterSetupException refusal(String reason) {
        return new RosterSetupException(
                "The host '" + name + "' from " + origin + " cannot be registered: " + reason + ".", CURE);
    }

    static boolean isWildcard(String host) {
        return ANY.matcher(host).matches();
    }

    static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /** The JDK appends the interface to every IPv6 address that it finds, also to those that hold everywhere. */
    private static String nameOf(InetUtils.HostInfo found, RosterDiscoveryProperties properties) {
        String name = properties.preferHostname() ? found.getHostname() : found.getIpAddress();
        return LINK_LOCAL.matcher(name).matches() ? name : name.replaceFirst("%.*", "");
    }

    /** Returns the first address of an interface, link-local ones last, IPv4 before IPv6. */
    @SuppressWarnings("BoxingComparator")
    private static InetAddress addressOf(String interfaceName) {
        try {
            NetworkInterface found = NetworkInterface.getByName(interfaceName);
            if (found != null) {
                return found.inetAddresses()
                        .min(Comparator.comparing(InetAddress::isLinkLocalAddress)
                                .thenComparing(address -> address.getAddress().length))
                        .orElseThrow(() -> unusable(interfaceName, "it has no address"));
            }
        } catch (SocketException e) {
            throw unusable(interfaceName, String.valueOf(e.getMessage()));
        }
        throw unusable(interfaceName, "there is no such network interface");
    }

    private static InvalidConfigurationPropertyValueException unusable(String interfaceName, String reason) {
        return new InvalidConfigurationPropertyValueException(PREFIX + "network-interface", interfaceName, reason);
    }
}
