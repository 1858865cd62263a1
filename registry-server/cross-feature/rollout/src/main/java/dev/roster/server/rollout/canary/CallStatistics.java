package dev.roster.server.rollout.canary;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.canary.ServiceCalls;
import dev.roster.api.canary.ServiceCalls.VersionCalls;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.health.MissingServices;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.CallCounts;
import dev.roster.server.rollout.analysis.MemberQuery;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.canary.CallSeries.Point;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Accepts call reports, and sums those of all members. Thread-safe; reads block for at most two seconds. */
public final class CallStatistics {
    /** Limit (Canaries): Service versions whose calls a member keeps for charts; half of that for one namespace. */
    private static final int MAX_VERSIONS = 2000;

    /** Limit (Canaries): Versions of one service whose calls a member keeps for charts. */
    private static final int MAX_VERSIONS_PER_SERVICE = 8;

    /** Limit (Canaries): Dependencies whose rates a member keeps; half of that for one namespace. */
    private static final int MAX_DEPENDENCIES = 10_000;

    private static final int MAX_VERSION_CHARACTERS = 1024;
    private static final Duration RESOLUTION = Duration.ofSeconds(30);
    private static final int POINTS = 30;

    private final CallSeries byVersion = new CallSeries(RESOLUTION, POINTS, MAX_VERSIONS_PER_SERVICE, MAX_VERSIONS);
    private final CallSeries byCaller = new CallSeries(Duration.ofSeconds(2), 30, MAX_DEPENDENCIES, MAX_DEPENDENCIES);
    private final Store store;
    private final RequestHistory history;
    private final StepSamples samples;
    private final MissingServiceExchange missing;
    private final InstantSource clock;
    private final MemberQuery versions;
    private final MemberQuery callers;

    /** @param reachable whether a member is worth asking */
    public CallStatistics(Store store, RequestHistory history, StepSamples samples, MissingServiceExchange missing,
            Peers peers,
            Predicate<String> reachable,
            InstantSource clock) {
        this.store = store;
        this.history = history;
        this.samples = samples;
        this.missing = missing;
        this.clock = clock;
        this.versions = new MemberQuery("calls-by-version", peers, reachable, (request, response) -> {
            ServiceKey service = MemberQuery.readService(request);
            new Part(byVersion.isComplete(service.namespace()), byVersion.points(service)).write(response);
        });
        this.callers = new MemberQuery("calls-by-caller", peers, reachable, (request, response) -> {
            NamespaceName namespace = new NamespaceName(request.text("namespace"));
            new Part(byCaller.isComplete(namespace), byCaller.totals(namespace, clock.instant())).write(response);
        });
    }

    /** A calling and a called service. */
    public record Edge(String caller, String service) {}

    /** The calls of a minute, and how many of them failed. */
    public record Rate(long calls, long errors) {}

    /**
     * The calls of the last minute in a namespace.
     *
     * @param complete false if a member has dropped counts at a limit
     * @param unheard members that did not respond
     */
    public record Rates(Map<Edge, Rate> edges, boolean complete, List<String> unheard) {}

    private record Reported(ServiceKey service, String version, CallCounts counts) {}

    /** The response of one member. */
    private record Part(boolean complete, List<Point> points) {

        void write(ValueWriter writer) {
            writer.flag(complete).count(points.size());
            points.forEach(point -> point.write(writer));
        }

        static Part read(ValueReader reader) {
            return new Part(reader.flag("complete"),
                    IntStream.range(0, reader.count("points")).mapToObj(_ -> Point.read(reader)).toList());
        }
    }

    /**
     * Counts the calls that an application has made. Ignores services that it may not read, and calls to instances of
     * services that do not exist.
     */
    public void report(Caller caller, ServiceKey application, CallReportRequest report) {
        caller.require(Role.APPLICATION, application.place());
        List<CallCountRequest> entries = report.calls();
        if (entries == null || entries.size() > CallReportRequest.MAX_ENTRIES) {
            throw new InvalidArgumentException("calls", entries == null ? null : entries.size() + " entries",
                    "a list of at most " + CallReportRequest.MAX_ENTRIES + " entries");
        }
        List<Reported> withoutInstance = withoutInstance(application.namespace(), report.withoutInstance());
        ReadView view = store.view();
        Instant now = clock.instant();
        Map<ServiceKey, Map<String, CallCounts>> called = new HashMap<>();
        for (Reported one : entries.stream().map(entry -> validate(application.namespace(), entry)).toList()) {
            if (one.counts().calls() > 0 && caller.may(Role.READER, one.service().place())
                    && !view.read(RegistryChanges.range(one.service()), 1).keys().isEmpty()) {
                history.called(application, one.service(), one.counts());
                byVersion.add(one.service(), one.version(), now, one.counts());
                byCaller.add(one.service(), application.name().value(), now, one.counts().withoutLatencies());
                called.computeIfAbsent(one.service(), _ -> new HashMap<>()).merge(one.version(), one.counts(),
                        CallCounts::plus);
            }
        }
        called.forEach(
                (service, versions) -> samples.add(caller.name(), application.name().value(), service, versions));
        // No version has failed in these, so they count for no canary.
        for (Reported one : withoutInstance) {
            if (caller.may(Role.READER, one.service().place())) {
                byCaller.add(one.service(), application.name().value(), now, one.counts());
                history.foundNoInstance(application, one.service(), one.counts());
                missing.add(new MissingServices.Dependency(one.service(), application.name()));
            }
        }
    }

    /** Skips names that no service can have: an application passes any host name to its load balancer. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<Reported> withoutInstance(NamespaceName namespace, @Nullable Map<String, Integer> counts) {
        if (counts == null) {
            return List.of();
        }
        if (counts.size() > CallReportRequest.MAX_ENTRIES) {
            throw new InvalidArgumentException("withoutInstance", counts.size() + " services",
                    "at most " + CallReportRequest.MAX_ENTRIES + " services");
        }
        List<Reported> reported = new ArrayList<>();
        counts.forEach((service, calls) -> {
            if (calls == null || calls < 1) {
                throw new InvalidArgumentException("withoutInstance", calls, "at least 1 call of each service");
            }
            if (ServiceName.isValid(service)) {
                reported.add(
                        new Reported(new ServiceKey(namespace, new ServiceName(service)), "",
                                CallCounts.failed(calls)));
            }
        });
        return reported;
    }

    private static Reported validate(NamespaceName namespace, CallCountRequest entry) {
        String service = entry.service();
        if (service == null) {
            throw new InvalidArgumentException("calls.service", null, "the name of the called service");
        }
        String version = Objects.requireNonNullElse(entry.version(), "");
        if (version.length() > MAX_VERSION_CHARACTERS) {
            throw new InvalidArgumentException("calls.version", version,
                    "at most " + MAX_VERSION_CHARACTERS + " characters");
        }
        return new Reported(new ServiceKey(namespace, new ServiceName(service)), version,
                CallCounts.of("calls.", Objects.requireNonNullElse(entry.errors(), 0),
                        Objects.requireNonNullElse(entry.clientErrors(), 0), 0, entry.latencies()));
    }

    /** Returns the calls of a service in the last 15 minutes, by version. */
    public ServiceCalls of(Caller caller, ServiceKey service) {
        caller.require(Role.READER, service.place());
        MemberQuery.Responses<Part> parts = versions.ask(request -> MemberQuery.writeService(request, service),
                Part::read);
        long first = byVersion.slot(clock.instant()) - POINTS + 1;
        Map<String, List<CallCounts>> sums = new TreeMap<>();
        parts.values().stream().flatMap(part -> part.points().stream()).filter(point -> point.slot() >= first)
                .forEach(point -> {
                    List<CallCounts> series = sums.computeIfAbsent(point.label(),
                            _ -> new ArrayList<>(Collections.nCopies(POINTS, CallCounts.NONE)));
                    // Another member's clock may be ahead.
                    int index = Math.clamp(point.slot() - first, 0, POINTS - 1);
                    series.set(index, series.get(index).plus(point.counts()));
                });
        List<VersionCalls> all = new ArrayList<>();
        sums.forEach((version, series) -> all.add(new VersionCalls(version,
                series.stream().reduce(CallCounts.NONE, CallCounts::plus).summary(),
                series.stream().map(CallCounts::summary).toList())));
        return new ServiceCalls(Instant.EPOCH.plus(RESOLUTION.multipliedBy(first)), RESOLUTION, all,
                parts.values().stream().allMatch(Part::complete), parts.unheard());
    }

    /** Returns the calls of the last minute between the services that the caller may read. */
    public Rates rates(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, AccessScope.Kind.SERVICES);
        Predicate<String> readable = name -> caller.may(Role.READER,
                AccessScope.of(AccessScope.Kind.SERVICES, namespace, name));
        MemberQuery.Responses<Part> parts = callers.ask(request -> request.text(namespace.value()), Part::read);
        Map<Edge, Rate> edges = parts.values().stream().flatMap(part -> part.points().stream())
                .filter(point -> readable.test(point.label()) && readable.test(point.service()))
                .collect(Collectors.toMap(point -> new Edge(point.label(), point.service()),
                        point -> new Rate(point.counts().calls(), point.counts().errors()),
                        (one, other) -> new Rate(one.calls() + other.calls(), one.errors() + other.errors())));
        return new Rates(edges, parts.values().stream().allMatch(Part::complete), parts.unheard());
    }

    /** Frees counts that are no longer needed. Call every few seconds on each member. */
    public void expire() {
        byVersion.expire(clock.instant());
        byCaller.expire(clock.instant());
        samples.expire();
    }
}
