package dev.roster.spring.loadbalancer;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Chooses among instances: in turn while all have the same weight, else at random in proportion to the weights.
 * Instances of weight 0 are chosen only if there are no others. Thread-safe.
 */
final class WeightedChoice {
    private final InstanceWeights weights;
    private final DoubleSupplier random;
    private final AtomicInteger turn = new AtomicInteger(ThreadLocalRandom.current().nextInt());

    /** @param random numbers from 0, inclusive, to 1, exclusive; called by several threads */
    WeightedChoice(InstanceWeights weights, DoubleSupplier random) {
        this.weights = weights;
        this.random = random;
    }

    /** @param all at least one */
    ServiceInstance among(List<ServiceInstance> all) {
        if (all.size() == 1) {
            return all.get(0);
        }
        return all.get(all instanceof InstancePool pool
                ? index(pool.weights(weights), pool.size(), pool.turn())
                : index(weights.of(all), all.size(), turn));
    }

    private int index(double[] all, int size, AtomicInteger turn) {
        double total = 0;
        boolean equal = true;
        for (double weight : all) {
            total += weight;
            equal &= weight == all[0];
        }
        if (equal) {
            return (turn.incrementAndGet() & Integer.MAX_VALUE) % size;
        }
        double left = random.getAsDouble() * total;
        int last = 0;
        for (int i = 0; i < all.length; i++) {
            if (all[i] > 0) {
                last = i;
                left -= all[i];
                if (left < 0) {
                    break;
                }
            }
        }
        return last;
    }
}
