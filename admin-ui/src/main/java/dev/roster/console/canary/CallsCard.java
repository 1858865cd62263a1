package dev.roster.console.canary;

import dev.roster.api.canary.CallSummary;
import dev.roster.api.canary.CanaryStatus;
import dev.roster.api.canary.ServiceCalls;
import dev.roster.api.canary.ServiceCalls.VersionCalls;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the page of a service shows of its calls and its canary.
 *
 * @param canary null if it has none
 */
public record CallsCard(ServiceCalls calls, @Nullable CanaryStatus canary) {
    private static final String API_PATH = "/namespaces/{namespace}/services/{service}";

    /** The style sheet has so many line styles. */
    private static final int MAX_LINES = 4;

    /** Returns the card; null if there is nothing to show. */
    public static @Nullable CallsCard of(String ns, String service, Api api) {
        ServiceCalls calls = api.ask(ApiCall.get(API_PATH + "/calls", ns, service), ServiceCalls.class);
        CanaryStatus canary = api.find(ApiCall.get(API_PATH + "/canary", ns, service), CanaryStatus.class, "not-found")
                .orElse(null);
        return canary == null && calls.versions().isEmpty() ? null : new CallsCard(calls, canary);
    }

    /** Returns the versions; the canary comes first, so that it is always drawn. */
    public List<VersionCalls> versions() {
        return calls.versions().stream().sorted(
                Comparator.comparing(one -> canary == null || !one.version().equals(canary.version()))).toList();
    }

    /** Returns the canary's share of the requests, or that of the plan if the server reports none. */
    public double percent() {
        return canary == null ? 0 : Objects.requireNonNullElse(canary.actualPercent(), (double) canary.percent());
    }

    public boolean differsFromPlan() {
        return canary != null && percent() != canary.percent();
    }

    /** Returns the charts of the first versions. */
    public List<?> charts() {
        List<List<CallSummary>> drawn = versions().stream().limit(MAX_LINES).map(VersionCalls::points).toList();
        double seconds = (double) calls.resolution().toSeconds();
        return List.of(CallChart.of("rate", drawn, false, point -> point.calls() / seconds),
                CallChart.of("errors", drawn, true, this::errorPercent),
                CallChart.of("latency", drawn, true, CallSummary::p95Millis));
    }

    /** Returns the percentage of calls that failed. */
    public double errorPercent(CallSummary summary) {
        return 100.0 * summary.errors() / Math.max(1, summary.calls());
    }
}
