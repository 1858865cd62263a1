package dev.roster.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends some requests to subsets of a service.
 *
 * @param name null if it has none
 * @param headers the request needs each of these headers, with one of its values
 * @param callers the applications that it applies to; empty for all
 * @param to the subsets; what their shares leave of 100 % goes to the instances in none of them
 * @param sticky the header whose value decides the subset, null to choose at random
 * @param fallback whether the share of an empty subset goes to other instances; otherwise those requests fail
 */
public record RoutingRule(@Nullable String name, Map<String, List<String>> headers, List<String> callers,
        List<Destination> to, @Nullable String sticky, boolean fallback) {

    public RoutingRule {
        headers = Map.copyOf(headers);
        callers = List.copyOf(callers);
        to = List.copyOf(to);
    }

    /** The instances that get a percentage of the requests. */
    public record Share<T>(double percent, List<T> instances) {}

    /** Returns whether it applies to every request. */
    public boolean isUnconditional() {
        return headers.isEmpty() && callers.isEmpty();
    }

    /** Returns the percentage that the subsets leave; negative if they take more than 100. */
    public double remainder() {
        return (10_000 - to.stream().mapToLong(one -> Math.round(one.percent() * 100)).sum()) / 100.0;
    }

    /** Returns one share for each subset and a last one for the other instances, also those that are empty. */
    public <T> List<Share<T>> split(List<T> instances, Function<T, InstanceLabels> labels) {
        List<Share<T>> shares = new ArrayList<>();
        to.forEach(destination -> shares.add(new Share<>(destination.percent(), new ArrayList<>())));
        List<T> others = new ArrayList<>();
        for (T instance : instances) {
            InstanceLabels its = labels.apply(instance);
            boolean selected = false;
            for (int i = 0; i < to.size(); i++) {
                if (to.get(i).matches(its)) {
                    shares.get(i).instances().add(instance);
                    selected = true;
                }
            }
            if (!selected) {
                others.add(instance);
            }
        }
        shares.add(new Share<>(remainder(), others));
        return shares;
    }

    /**
     * Returns the shares that get requests, in proportion to their percentages. If there are none, the next rule
     * decides.
     */
    public <T> List<Share<T>> activeShares(List<T> instances, Function<T, InstanceLabels> labels) {
        return active(split(instances, labels));
    }

    <T> List<Share<T>> active(List<Share<T>> shares) {
        return shares.stream()
                .filter(share -> share.percent() > 0 && !(fallback && share.instances().isEmpty())).toList();
    }
}
