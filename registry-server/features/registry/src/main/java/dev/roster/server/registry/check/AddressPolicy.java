package dev.roster.server.registry.check;

import dev.roster.server.argument.AddressRange;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which addresses checks may connect to, against server-side request forgery (SSRF). Denied by default are
 * loopback, link-local and other cloud metadata addresses, and addresses that are not a single host. An IPv6 address
 * that embeds an IPv4 address is also checked as that address.
 */
public final class AddressPolicy {

    /** Non-unicast, loopback and link-local ranges (RFC 6890), and Teredo, whose target the sender picks (RFC 4380). */
    private static final List<AddressRange> SPECIAL = ranges("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16",
            "224.0.0.0/4", "240.0.0.0/4", "::/128", "::1/128", "fe80::/10", "ff00::/8", "2001::/32");

    /**
     * Cloud metadata endpoints outside the link-local ranges, from each provider's documentation:
     *
     * <ul>
     *   <li>AWS: fd00:ec2::/32 is kept for services that instances alone can reach
     *       (docs.aws.amazon.com/vpc/latest/userguide/subnet-route-tables.html), such as metadata at ::254
     *       (docs.aws.amazon.com/AWSEC2/latest/UserGuide/instancedata-data-retrieval.html) and credentials of pods at
     *       ::23 (docs.aws.amazon.com/eks/latest/userguide/pod-id-agent-setup.html)
     *   <li>Google Cloud: fd20:ce::254 (cloud.google.com/compute/docs/metadata/querying-metadata)
     *   <li>Azure: 168.63.129.16 (learn.microsoft.com/azure/virtual-network/what-is-ip-address-168-63-129-16)
     *   <li>Oracle Cloud: fd00:c1::a9fe:a9fe (docs.oracle.com/iaas/Content/Compute/Tasks/gettingmetadata.htm), before
     *       that 192.0.0.192
     *   <li>Alibaba Cloud: 100.100.100.200 and fd00:100::100:200
     *       (alibabacloud.com/help/en/ecs/user-guide/view-instance-metadata)
     *   <li>Akamai: fd00:a9fe:a9fe::1 (linode.com/docs/products/compute/compute-instances/guides/metadata-api)
     *   <li>Scaleway: fd00:42::42 (docs.cloud-init.io/en/latest/reference/datasources/scaleway.html)
     * </ul>
     */
    private static final List<AddressRange> CLOUDS = ranges("fd00:ec2::/32", "fd20:ce::254", "168.63.129.16",
            "fd00:c1::a9fe:a9fe", "192.0.0.192", "100.100.100.200", "fd00:100::100:200", "fd00:a9fe:a9fe::1",
            "fd00:42::42");

    private final List<AddressRange> denied;
    private final List<AddressRange> allowed;

    /**
     * Creates a policy.
     *
     * @param denied additional denied ranges
     * @param allowed exceptions to the built-in denied ranges; {@code denied} takes precedence
     * @throws IllegalArgumentException if a range is malformed
     */
    public AddressPolicy(List<String> denied, List<String> allowed) {
        this.denied = denied.stream().map(AddressRange::parse).toList();
        this.allowed = allowed.stream().map(AddressRange::parse).toList();
    }

    /** Returns whether an address may be called. */
    public boolean permits(InetAddress address) {
        byte[] bytes = address.getAddress();
        return permits(bytes) && (bytes.length == 4 || permitsWhatIsWithin(bytes));
    }

    private boolean permits(byte[] address) {
        return !contains(denied, address)
                && (contains(allowed, address) || !(contains(SPECIAL, address) || contains(CLOUDS, address)));
    }

    private boolean permitsWhatIsWithin(byte[] address) {
        return contains(allowed, address) || EmbeddedAddress.in(address).stream().allMatch(this::permits);
    }

    private static List<AddressRange> ranges(String... texts) {
        return Stream.of(texts).map(AddressRange::parse).toList();
    }

    private static boolean contains(List<AddressRange> ranges, byte[] address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }
}
