package dev.roster.routing;

import dev.roster.routing.RoutingRule.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides which instances of a service get requests, from its rules, its canary and the verdicts of earlier ones. The starter,
 * the weights for other protocols and the reported shares all come from here.
 *
 * @param <T> an instance
 */
public final class Routes<T> {

    /** Limit (Canaries): Multiple of an even share of the requests that instances of a new version get at most. */
    private static final int MAX_LOAD = 3;

    private final RoutingRules rules;
    private final KnownVersions known;
    private final List<T> serving;
    private final Function<T, InstanceLabels> labels;

    /**
     * Resolves the rules.
     *
     * @param serving the healthy instances whose weight is not 0
     */
    public Routes(RoutingRules rules, KnownVersions known, List<T> serving, Function<T, InstanceLabels> labels) {
        this.rules = rules;
        this.known = known;
        this.serving = serving;
        this.labels = labels;
    }

    /**
     * Like {@link RoutingRule#split}, but a rejected instance stays only in a subset that selects no other, and in
     * the remainder only if all are rejected.
     */
    public List<Share<T>> split(RoutingRule rule) {
        List<Share<T>> shares = new ArrayList<>();
        for (Share<T> share : rule.split(serving, labels)) {
            List<T> accepted = accepted(share.instances());
            boolean chosen = shares.size() < rule.to().size();
            shares.add(accepted.isEmpty() && (chosen || accepted(serving).isEmpty())
                    ? share
                    : new Share<>(share.percent(), accepted));
        }
        return shares;
    }

    /** Returns the shares of a rule that get requests. If there are none, the next rule decides. */
    public List<Share<T>> of(RoutingRule rule) {
        return rule.active(split(rule));
    }

    /** Returns the shares of requests that meet no condition; none if all instances are used alike. */
    public List<Share<T>> unconditional() {
        return rules.rules().stream().filter(RoutingRule::isUnconditional).map(this::of)
                .filter(shares -> !shares.isEmpty()).findFirst().orElseGet(() -> {
                    List<Share<T>> shares = withoutRule();
                    return shares.get(0).instances().size() == serving.size() ? List.of() : shares;
                });
    }

    /**
     * Returns the shares of requests that no rule decides; at least one. A running canary comes first, so that its users
     * stay with it when its share grows.
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<Share<T>> withoutRule() {
        List<T> accepted = accepted(serving);
        CanaryPlan plan = rules.canary();
        if (plan == null || isPromoted(plan.version())) {
            return bounded(accepted.isEmpty() ? serving : accepted, 100);
        }
        List<T> canary = having(accepted, plan.version()::equals);
        List<T> named = having(serving, version -> isJudging() && version.equals(plan.baseline()));
        List<T> baseline = named.isEmpty() ? having(accepted, version -> !version.equals(plan.version())) : named;
        if (baseline.isEmpty()) {
            return List.of(new Share<>(100, canary.isEmpty() ? serving : canary));
        }
        double percent = Math.min(percentOf(plan.version()), capacity(canary.size(), canary.size() + baseline.size()));
        List<Share<T>> shares = new ArrayList<>(bounded(baseline, 100 - percent));
        if (percent > 0) {
            shares.add(0, new Share<>(percent, canary));
        }
        return shares;
    }

    /** Returns whether a canary is running, so that its analysis needs the calls of both sides. */
    public boolean isJudging() {
        CanaryPlan plan = rules.canary();
        int percent = plan == null ? 0 : percentOf(plan.version());
        return percent > 0 && percent < 100;
    }

    /** Returns the instances that may take over from a failed one: not those that are rejected, or wait for their canary. */
    public List<T> substitutes() {
        CanaryPlan plan = rules.canary();
        return having(accepted(serving),
                version -> plan == null || !version.equals(plan.version()) || isJudging() || isPromoted(version));
    }

    /** Gives standby instances only what the others cannot carry. */
    private List<Share<T>> bounded(List<T> instances, double percent) {
        List<T> current = having(instances, version -> !isStandby(version));
        double carried = capacity(current.size(), instances.size());
        if (current.isEmpty() || carried >= percent) {
            return List.of(new Share<>(percent, current.isEmpty() ? instances : current));
        }
        return List.of(new Share<>(carried, current),
                new Share<>(percent - carried, having(instances, this::isStandby)));
    }

    private static double capacity(int instances, int all) {
        return 100.0 * MAX_LOAD * instances / Math.max(1, all);
    }

    private boolean isPromoted(String version) {
        return percentOf(version) == 100 || known.stable().contains(version);
    }

    private boolean isStandby(String version) {
        CanaryPlan plan = rules.canary();
        if (plan != null && percentOf(plan.version()) == 100 && known.stable().isEmpty()) {
            // A promotion that 0.2.0 stored does not name the versions that it replaced.
            return !version.equals(plan.version());
        }
        // A share outlasts its plan until the server's next round.
        return known.standby().contains(version) || (percentOf(version) > 0 && percentOf(version) < 100);
    }

    private int percentOf(String version) {
        CanaryShare share = known.share();
        return share != null && share.version().equals(version) ? share.percent() : 0;
    }

    private List<T> accepted(List<T> instances) {
        return known.rejected().isEmpty()
                ? instances
                : having(instances, version -> !known.rejected().contains(version));
    }

    private List<T> having(List<T> instances, Predicate<String> version) {
        return instances.stream().filter(one -> version.test(labels.apply(one).versionOrEmpty())).toList();
    }
}
