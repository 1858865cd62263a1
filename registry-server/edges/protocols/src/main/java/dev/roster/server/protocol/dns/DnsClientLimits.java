package dev.roster.server.protocol.dns;

import dev.roster.server.argument.AddressRange;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Network allowlist and UDP rate limit, since a spoofed sender could be flooded with responses. Thread-safe. */
public final class DnsClientLimits {

    /** Addresses share this many counters by hash, so that spoofed ones take no memory. */
    private static final int COUNTERS = 16_381;

    private final List<AddressRange> networks;
    private final int udpRate;
    private final LongSupplier nanos;
    private final int[] counts = new int[COUNTERS];
    private long second;

    /**
     * Creates the limits.
     *
     * @param networks the allowed client networks; empty for loopback only
     * @param udpRate maximum UDP responses per second to a non-loopback address
     * @param nanos a monotonic clock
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
