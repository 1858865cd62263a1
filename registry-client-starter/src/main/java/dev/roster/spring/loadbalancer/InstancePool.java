package dev.roster.spring.loadbalancer;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Instances among which one is chosen. It has its own turn, so that requests for other subsets do not make the round
 * robin skip instances, and keeps its weights between requests.
 */
final class InstancePool extends AbstractList<ServiceInstance> implements RandomAccess {
    private final List<ServiceInstance> instances;
    private final List<ServiceInstance> ofAllZones;
    private final AtomicInteger turn = new AtomicInteger(ThreadLocalRandom.current().nextInt());
    private volatile double @Nullable [] steadyWeights;

    InstancePool(List<ServiceInstance> instances, List<ServiceInstance> ofAllZones) {
        this.instances = instances;
        this.ofAllZones = ofAllZones;
    }

    /** Returns the subset before the zone preference, to fall back on when the near instances are ejected. */
    List<ServiceInstance> ofAllZones() {
        return ofAllZones;
    }

    AtomicInteger turn() {
        return turn;
    }

    /** Returns the weights; none if all are equal, so that a choice need not compare them again. */
    double[] weights(InstanceWeights weights) {
        double[] known = steadyWeights;
        if (known == null) {
            boolean steady = weights.areSteady(instances);
            double[] all = weights.of(instances);
            known = Arrays.stream(all).allMatch(weight -> weight == all[0]) ? new double[0] : all;
            steadyWeights = steady ? known : null;
        }
        return known;
    }

    @Override
    public ServiceInstance get(int index) {
        return instances.get(index);
    }

    @Override
    public int size() {
        return instances.size();
    }
}
