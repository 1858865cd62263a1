package dev.roster.spring.loadbalancer;

import dev.roster.routing.Lanes;
import dev.roster.spring.discovery.InstanceMetadata;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The choice among the instances of one service, for a caller that keeps its own connections and may lack Spring Cloud
 * LoadBalancer. Thread-safe, and never blocks; for the starter's own use.
 */
public final class InstanceChooser {
    private final InstanceRouter router;
    private final ServiceRules rules;
    private final WeightedChoice choice;

    InstanceChooser(InstanceRouter router, ServiceRules rules, WeightedChoice choice) {
        this.router = router;
        this.rules = rules;
        this.choice = choice;
    }

    /** Returns the instances that serve a lane, among those of all lanes. Without any, its requests use the baseline. */
    public static List<ServiceInstance> inLane(List<ServiceInstance> ofAllLanes, String lane) {
        return ofAllLanes.stream().filter(
                one -> lane.equals(InstanceMetadata.find(one, Lanes.METADATA)) && InstanceWeights.declared(one) > 0)
                .toList();
    }

    /** Completes when the first call need not wait any longer for the routing rules. */
    public CompletableFuture<Boolean> loaded() {
        return rules.loaded();
    }

    /**
     * Returns the instances of the baseline that a request may go to. These are unreachable ones only if the rules leave
     * no others.
     *
     * @param all the same list until the service changes
     * @param reachable removes the instances that the caller cannot connect to
     * @param failed the instance of the previous attempt; null for a first attempt
     */
    public List<ServiceInstance> candidates(List<ServiceInstance> all, Function<String, @Nullable String> headers,
            UnaryOperator<List<ServiceInstance>> reachable, @Nullable ServiceInstance failed) {
        return router.select(all, headers, reachable, failed);
    }

    /** Chooses one of at least one instance, by weight and age. */
    public ServiceInstance among(List<ServiceInstance> candidates) {
        return choice.among(candidates);
    }
}
