package dev.roster.server.protocol.dns;

import dev.roster.server.registry.ConsulTraits;
import dev.roster.server.registry.RegisteredInstance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.xbill.DNS.Type;

/**
 * The instances that a name stands for, sorted once so that a query costs only what its answer holds. No list has an entry twice.
 *
 * @param addresses by the type of a question: A, AAAA and ANY
 * @param names hosts that have no address
 */
record Pool(List<Target> targets, Map<Integer, List<Host.Numeric>> addresses, List<Host> names) {

    private static final int MAX_WEIGHT = 65_535;

    /** What an SRV record says. */
    record Target(Host host, int port, int weight) {}

    static Pool of(List<RegisteredInstance> instances) {
        List<Target> targets = instances.stream().flatMap(instance -> Host.of(instance).map(host -> new Target(host,
                ConsulTraits.port(instance), Math.clamp(ConsulTraits.weight(instance), 0, MAX_WEIGHT))).stream())
                .distinct().toList();
        List<Host> hosts = targets.stream().map(Target::host).distinct().toList();
        List<Host.Numeric> numeric = hosts.stream().filter(Host.Numeric.class::isInstance).map(Host.Numeric.class::cast)
                .toList();
        Map<Integer, List<Host.Numeric>> addresses = new HashMap<>(
                numeric.stream().collect(Collectors.groupingBy(Host.Numeric::type)));
        addresses.put(Type.ANY, numeric);
        return new Pool(targets, addresses, hosts.stream().filter(Host.Named.class::isInstance).toList());
    }

    List<Host.Numeric> addressesFor(int type) {
        return addresses.getOrDefault(type, List.of());
    }

    /** Draws a random sample: a partial Fisher-Yates shuffle that records only its swaps. */
    static <T> List<T> sample(List<T> all, int most, RandomGenerator random) {
        Map<Integer, Integer> swapped = new HashMap<>();
        List<T> drawn = new ArrayList<>();
        for (int next = 0; next < Math.min(most, all.size()); next++) {
            int chosen = random.nextInt(next, all.size());
            drawn.add(all.get(swapped.getOrDefault(chosen, chosen)));
            swapped.put(chosen, swapped.getOrDefault(next, next));
        }
        return drawn;
    }
}
