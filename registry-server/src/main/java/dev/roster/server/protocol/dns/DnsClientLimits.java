package dev.roster.server.protocol.dns;

import dev.roster.server.argument.AddressRange;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Who is answered, and how often by UDP. The sender of a datagram can be forged, so that its answer floods somebody else. Thread-safe.
 */
public final class DnsClientLimits {

    /** Addresses share so many counters by their hash, so that forged ones take no memory. */
    private static final int COUNTERS = 16_381;

    private final List<AddressRange> networks;
    private final int udpRate;
    private final LongSupplier nanos;
    private final int[] counts = new int[COUNTERS];
    private long second;

    /**
     * Makes it.
     *
     * @param networks where they may be; empty for loopback alone
     * @param udpRate most answers by UDP that an address beyond loopback gets in a second
     * @param nanos a clock that never runs back
     */
    public DnsClientLimits(List<AddressRange> networks, int udpRate, LongSupplier nanos) {
        this.networks = List.copyOf(networks);
        this.udpRate = udpRate;
        this.nanos = nanos;
    }

    boolean include(InetAddress address) {
        return networks.isEmpty()
                ? address.isLoopbackAddress()
                : networks.stream().anyMatch(network -> network.contains(address.getAddress()));
    }

    /** Counts a datagram; tells whether it is within the rate. */
    synchronized boolean takeTurn(InetAddress address) {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong());
        if (now != second) {
            second = now;
            Arrays.fill(counts, 0);
        }
        return address.isLoopbackAddress() || ++counts[Math.floorMod(address.hashCode(), COUNTERS)] <= udpRate;
    }
}
