package dev.roster.server.registry;

import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.store.KeyValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The counts of one service, adjusted for each record that comes or goes. Not thread-safe. */
final class ServiceCounts {

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final Map<InstanceStatus, Integer> byStatus = new EnumMap<>(InstanceStatus.class);

    /** A hash of each instance's host and port, sorted. The addresses themselves would take ten times the memory. */
    private long[] addresses = new long[0];
    private int instances;
    private int duplicates;
    private int flapping;
    private int unhealthy;
    private int healthy;
    private int serving;

    /** Null unless the service is defined. */
    private @Nullable Double threshold;

    void add(KeyValue stored) {
        if (RegistryKeys.isDefinition(stored.key())) {
            threshold = ServiceRecord.read(stored).definition().protectionThreshold();
            return;
        }
        RegisteredInstance instance = InstanceRecord.read(stored);
        long address = hash(instance.registration().endpoint());
        int found = find(address);
        int at = found < 0 ? -found - 1 : found;
        if (instances == addresses.length) {
            addresses = Arrays.copyOf(addresses, instances + instances / 4 + 2);
        }
        System.arraycopy(addresses, at, addresses, at + 1, instances - at);
        addresses[at] = address;
        adjust(instance, 1);
        duplicates += found < 0 ? 0 : 1;
    }

    /** Removes a record that was added before. */
    void remove(KeyValue stored) {
        if (RegistryKeys.isDefinition(stored.key())) {
            threshold = null;
            return;
        }
        RegisteredInstance instance = InstanceRecord.read(stored);
        long address = hash(instance.registration().endpoint());
        int at = Objects.checkIndex(find(address), instances);
        System.arraycopy(addresses, at + 1, addresses, at, instances - at - 1);
        adjust(instance, -1);
        duplicates -= find(address) < 0 ? 0 : 1;
    }

    private void adjust(RegisteredInstance instance, int by) {
        Protection share = Protection.of(ServiceDefinition.DEFAULT, List.of(instance));
        instances += by;
        if (instance.isUnhealthy()) {
            unhealthy += by;
        } else {
            byStatus.merge(instance.status(), by, Integer::sum);
        }
        flapping += instance.isFlapping() ? by : 0;
        healthy += by * share.healthy();
        serving += by * share.serving();
    }

    private int find(long address) {
        return Arrays.binarySearch(addresses, 0, instances, address);
    }

    /** FNV-1a. With 32 bits, large services would report duplicates that they do not have. */
    private static long hash(Endpoint endpoint) {
        long hash = (FNV_OFFSET ^ endpoint.port()) * FNV_PRIME;
        for (int i = 0; i < endpoint.host().length(); i++) {
            hash = (hash ^ endpoint.host().charAt(i)) * FNV_PRIME;
        }
        return hash;
    }

    boolean exists() {
        return threshold != null || instances > 0;
    }

    Map<InstanceStatus, Integer> byStatus() {
        return Collections.unmodifiableMap(byStatus);
    }

    int duplicates() {
        return duplicates;
    }

    /** Returns how many unhealthy instances have the key of an instance, because they are offered. */
    int unhealthy() {
        return unhealthy;
    }

    int flapping() {
        return flapping;
    }

    Protection protection() {
        return new Protection(threshold == null ? ServiceDefinition.DEFAULT.protectionThreshold() : threshold, healthy,
                serving);
    }
}
