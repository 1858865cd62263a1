package dev.roster.server.protocol.dns;

import dev.roster.server.argument.AddressRange;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.plugin.PortProperties;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Grant;
import dev.roster.server.security.Rights;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecretsRight;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Resolvers that ask by DNS.
 *
 * @param port Port for UDP and TCP; 0 picks a free port.
 * @param namespace Namespace of the services.
 * @param networks Networks that may query DNS, such as {@code 10.0.0.0/8}. By default only loopback.
 * @param services Services exposed by DNS: names, or prefixes such as {@code shop-*}. By default all.
 * @param domain Suffix that is served beside {@code consul}, such as {@code roster.internal}.
 * @param ttl How long resolvers may keep a record.
 * @param serviceTtl Overrides of {@code ttl}, by service name or by a prefix such as {@code [shop-*]}.
 * @param negativeTtl How long resolvers may remember that a name or a record is not there.
 * @param onlyPassing Whether responses omit instances with the status {@code warning}.
 * @param maxAnswers Maximum number of instances in a response, chosen at random. By default as many as fit.
 * @param udpRate Rate limit of UDP responses per second for each non-loopback address. Beyond it, clients must use TCP.
 * @param forwarders Resolvers for all other names: IP addresses, optionally with a port. Without any, such names are
 *     refused.
 */
@ConfigurationPropertiesSource
public record DnsProperties(@DefaultValue("8600") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace, @DefaultValue List<String> networks,
        @DefaultValue List<String> services,
        @Nullable String domain, @DefaultValue("0s") Duration ttl, @DefaultValue Map<String, Duration> serviceTtl,
        @DefaultValue("0s") Duration negativeTtl, @DefaultValue("false") boolean onlyPassing,
        @Min(1) @Nullable Integer maxAnswers,
        @DefaultValue("1000") @Min(1) int udpRate, @DefaultValue List<String> forwarders) implements PortProperties {

    /** Its length leaves room in a name for an IPv6 address and the longest datacenter. */
    private static final Pattern DOMAIN = Pattern.compile("(?=.{1,128}$)[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?");
    private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.+]):([1-9][0-9]*)");
    private static final Duration MAX_TTL = Duration.ofDays(1);
    private static final int USUAL_PORT = 53;

    public DnsProperties {
        var _ = new NamespaceName(namespace);
        networks = checked("networks", networks, AddressRange::parse, "a range of addresses such as 10.0.0.0/8");
        services = checked("services", services, DnsProperties::grant, "a name, or a prefix such as shop-*");
        forwarders = checked("forwarders", forwarders, DnsProperties::socket,
                "an IP address such as 10.0.0.2 or 10.0.0.2:5353");
        serviceTtl = Map.copyOf(serviceTtl);
        serviceTtl.forEach((service, time) -> checkTtl("service-ttl." + service, time));
        checkTtl("ttl", ttl);
        checkTtl("negative-ttl", negativeTtl);
        if (domain != null && !DOMAIN.matcher(domain).matches()) {
            throw new IllegalArgumentException(
                    "domain is " + domain + ", expected a name of at most 128 characters, such as roster.internal");
        }
        if (!forwarders.isEmpty() && networks.stream().anyMatch(network -> network.matches(".*/0+"))) {
            throw new IllegalArgumentException(
                    "networks has all addresses, so forwarders would make an open resolver: name your own networks");
        }
    }

    /** Returns the networks that are answered. */
    public List<AddressRange> ranges() {
        return networks.stream().map(AddressRange::parse).toList();
    }

    /** Returns the caller that all who ask are: one who reads services, and nothing else. */
    public Caller caller() {
        List<Grant> grants = services.isEmpty()
                ? List.of(grant(null))
                : services.stream().map(DnsProperties::grant).toList();
        return new Caller(Caller.ANONYMOUS, Rights.of(Role.NONE, Map.of(new NamespaceName(namespace), grants)),
                Caller.Means.NONE, "", null, SecretsRight.NONE, 0);
    }

    /** Returns where the forwarders listen. */
    public List<InetSocketAddress> forwarderSockets() {
        return forwarders.stream().map(DnsProperties::socket).toList();
    }

    /** Returns the rules for the names in a datacenter. */
    public ZoneRules rules(String datacenter) {
        return new ZoneRules(domain == null ? List.of("consul") : List.of("consul", domain), datacenter, ttl,
                serviceTtl, negativeTtl,
                onlyPassing, Objects.requireNonNullElse(maxAnswers, Integer.MAX_VALUE));
    }

    private static Grant grant(@Nullable String service) {
        return new Grant(Role.READER, AccessScope.Kind.SERVICES, service);
    }

    private static InetSocketAddress socket(String text) {
        Matcher parts = WITH_PORT.matcher(text);
        return parts.matches()
                ? new InetSocketAddress(InetAddress.ofLiteral(parts.group(1)), Integer.parseInt(parts.group(2)))
                : new InetSocketAddress(InetAddress.ofLiteral(text), USUAL_PORT);
    }

    private static List<String> checked(String setting, List<String> texts, Consumer<String> reader, String expected) {
        for (String text : texts) {
            try {
                reader.accept(text);
            } catch (IllegalArgumentException | InvalidArgumentException e) {
                // Without its cause, since the report of a failed start shows only the innermost one.
                throw new IllegalArgumentException(setting + " has " + text + ", expected " + expected);
            }
        }
        return List.copyOf(texts);
    }

    private static void checkTtl(String setting, Duration time) {
        if (time.isNegative() || time.compareTo(MAX_TTL) > 0 || time.toNanosPart() != 0) {
            throw new IllegalArgumentException(
                    setting + " is " + time.toMillis() + "ms, expected whole seconds from 0s to 1d, such as 5s");
        }
    }
}
