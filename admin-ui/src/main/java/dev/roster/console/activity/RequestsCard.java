package dev.roster.console.activity;

import dev.roster.api.canary.CallSummary;
import dev.roster.api.overview.Activity;
import dev.roster.api.overview.ActivityEntry;
import dev.roster.api.overview.RequestChart;
import dev.roster.api.overview.RequestCharts;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.canary.CallChart;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The charts of an application's requests, with its changes marked.
 *
 * @param hour whether it shows the last hour instead of the last day
 * @param complete false if there are older changes without a mark
 */
public record RequestsCard(RequestChart chart, boolean hour, List<Mark> marks, boolean complete) {
    private static final int MAX_CHANGES = 1000;
    private static final int MAX_NAMES = 5;

    /** The changes of one point of the chart; {@code at} is the time of the last. */
    public record Mark(long x, Instant at, int count, String names) {}

    /** Returns null if the user may not read the service. */
    public static @Nullable RequestsCard of(Api api, Rights rights, String namespace, String application,
            String range) {
        if (!rights.may(Permission.READ_SERVICES, namespace, application)) {
            return null;
        }
        RequestCharts charts = api.ask(
                ApiCall.get("/namespaces/{namespace}/services/{service}/requests", namespace, application),
                RequestCharts.class);
        // A day's chart of a few minutes would show nothing.
        boolean hour = range.equals("hour")
                || (range.isEmpty() && sum(charts.day(), CallSummary::calls) <= sum(charts.hour(), CallSummary::calls));
        RequestChart chart = hour ? charts.hour() : charts.day();
        Activity changes = api.ask(ApiCall.get(ActivityRows.PATH, namespace).query("application", application)
                .query("topics", "configuration,flags,routing,deployments,log_levels").query("since", chart.start())
                .query("details", false).query("limit", MAX_CHANGES), Activity.class);
        return new RequestsCard(chart, hour, marks(chart, changes.entries()), changes.nextCursor() == null);
    }

    private static List<Mark> marks(RequestChart chart, List<ActivityEntry> newestFirst) {
        int last = chart.points().size() - 1;
        return newestFirst.stream().collect(Collectors.groupingBy(
                one -> Math.clamp(Duration.between(chart.start(), one.at()).dividedBy(chart.resolution()), 0, last),
                TreeMap::new, Collectors.toList()))
                .entrySet().stream()
                .map(point -> new Mark(Math.round(point.getKey() * CallChart.WIDTH / last),
                        point.getValue().getFirst().at(),
                        point.getValue().size(),
                        point.getValue().stream().map(ActivityEntry::name).distinct().limit(MAX_NAMES)
                                .collect(Collectors.joining(", "))))
                .toList();
    }

    private static long sum(RequestChart chart, ToLongFunction<CallSummary> count) {
        return chart.points().stream().mapToLong(count).sum();
    }

    public long requests() {
        return sum(chart, CallSummary::calls);
    }

    public long errors() {
        return sum(chart, CallSummary::errors);
    }

    public Instant middle() {
        return chart.start().plus(chart.resolution().multipliedBy(chart.points().size() / 2));
    }

    public List<CallChart> charts() {
        List<List<CallSummary>> points = List.of(chart.points());
        double seconds = (double) chart.resolution().toSeconds();
        return List.of(CallChart.of("errors", points, true, point -> 100.0 * point.errors() / point.calls()),
                CallChart.of("rate", points, false, point -> point.calls() / seconds),
                CallChart.of("latency", points, true, CallSummary::p95Millis));
    }
}
