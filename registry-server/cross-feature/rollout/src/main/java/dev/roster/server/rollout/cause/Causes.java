package dev.roster.server.rollout.cause;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.SelfReports;
import dev.roster.server.registry.health.InstanceHistory;
import dev.roster.server.registry.health.LostConnections;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Change.Published;
import dev.roster.server.rollout.analysis.ErrorRate;
import dev.roster.server.rollout.analysis.GrayAnalysis;
import dev.roster.server.rollout.analysis.RecentRequests;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.rollout.analysis.RequestSpan;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.cause.Cause.Kind;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the most likely cause of a service's failing requests. Checks no access. Thread-safe; calls no other member. */
public final class Causes implements GrayAnalysis.DependencyFaults {
    /** A service that served its requests for longer while some calls failed does not depend on those. */
    private static final Duration TOLERATED = Duration.ofSeconds(4);

    /** Starters before 0.4.0 report calls every ten seconds. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(12);

    /** The report of a failed call may arrive so long after that of the request which made it. */
    private static final Duration CALLS_LAG = Duration.ofSeconds(2);

    /** Failed calls explain the failed requests if there are at least so many for each. */
    private static final double MIN_EXPLAINED = 0.3;

    private static final int MAX_DEPTH = 8;
    private static final int MAX_ASKED = 20;

    private final Store store;
    private final RequestHistory requests;
    private final DeliveryReports reports;
    private final InstanceHistory history;
    private final LostConnections lost;
    private final InstantSource clock;

    /** Every page of the console asks for the overview, also during the outage of a shared item. */
    private final Cache<List<Object>, Chain> known = Caffeine.newBuilder().maximumSize(2000).executor(Runnable::run)
            .build();

    /** The last chain of each failure, and when it held. */
    private final Cache<List<Object>, Map.Entry<Chain, Instant>> held = Caffeine.newBuilder().maximumSize(2000)
            .executor(Runnable::run).build();

    /** The failing calls from a service to a cause. */
    private record Chain(List<ServiceKey> calls, Cause cause) {
        static Chain own(Cause cause) {
            return new Chain(List.of(), cause);
        }

        boolean isRestOf(Chain earlier) {
            return (cause.kind() == Kind.UNKNOWN || cause.kind() == Kind.UNREACHABLE)
                    ? earlier.cause.isLoss() || earlier.calls.size() > calls.size()
                    : cause.isLoss() && !cause.instances().isEmpty() && earlier.cause.isLoss()
                            && earlier.cause.instances().isEmpty();
        }

        Chain behind(ServiceKey called) {
            return new Chain(Stream.concat(Stream.of(called), calls.stream()).toList(), cause);
        }
    }

    public Causes(Store store, RequestHistory requests, DeliveryReports reports, InstanceHistory history,
            LostConnections lost, InstantSource clock) {
        this.store = store;
        this.requests = requests;
        this.reports = reports;
        this.history = history;
        this.lost = lost;
        this.clock = clock;
    }

    /** Returns the diagnoses of all failing services. */
    public List<Diagnosis> all() {
        return requests.namespacesWithFailures().stream().flatMap(namespace -> in(namespace).stream()).toList();
    }

    /** Returns the diagnoses of a namespace's failing services, by name. */
    public List<Diagnosis> in(NamespaceName namespace) {
        return requests.failing(namespace).entrySet().stream().map(one -> diagnose(one.getKey(), one.getValue()))
                .toList();
    }

    /** Returns whether the failures of a service, which have risen since a publication, can be due to it. */
    public boolean allowBlaming(ServiceKey service, ItemKey item, long version) {
        RecentRequests recent = requests.recent(service);
        ErrorRate served = recent.served();
        if (served != null && served.onset() != null) {
            return diagnose(service, served).cause().changes().contains(new Published(item, version));
        }
        return new ChangeSuspects(store.view(), reports, service).hasEffect(item, version) && (served == null
                || served.errors() == 0 || recent.calls().values().stream().noneMatch(one -> explains(one, served)));
    }

    private Diagnosis diagnose(ServiceKey service, ErrorRate rate) {
        Chain chain = known.get(List.of(service, rate, clock.millis() / 500),
                _ -> outlasting(service, rate, explain(service, rate.since(), Set.of(service))));
        return new Diagnosis(service, rate, chain.calls,
                chain.calls.stream().findFirst().map(called -> requests.recent(service).calls().get(called.name()))
                        .filter(calls -> calls.errors() > 0).orElse(null),
                chain.cause);
    }

    /** The error rate of a service falls slowly, and outlasts a cause that is over, or only partly so. That does not change the cause. */
    private Chain outlasting(ServiceKey service, ErrorRate rate, Chain chain) {
        List<Object> failure = List.of(service, rate.since());
        Map.Entry<Chain, Instant> last = held.getIfPresent(failure);
        if (last != null && chain.isRestOf(last.getKey())
                && rate.lastError().isBefore(last.getValue().plus(REPORT_DELAY))) {
            return last.getKey();
        }
        held.put(failure, Map.entry(chain, clock.instant()));
        return chain;
    }

    @Override
    public Optional<String> of(ServiceKey service) {
        return Optional.ofNullable(requests.recent(service).served()).filter(served -> served.onset() != null)
                .map(served -> diagnose(service, served))
                .filter(one -> !one.calls().isEmpty() && one.cause().kind() != Kind.GRAY_RELEASE
                        && (one.cause().at() != null || failsByItself(one)))
                .map(one -> one.calls().getFirst().name().value());
    }

    /** A caller's new version may send requests that fail. That is unlikely if the caller had worked with it. */
    private boolean failsByItself(Diagnosis caller) {
        ErrorRate called = requests.recent(caller.cause().service()).served();
        return called != null && called.onset() != null
                && new ChangeSuspects(store.view(), reports, caller.service()).arrivedBefore(new InstanceFailures(
                        requests.recent(caller.service()).instances(), caller.rate().since(), clock.instant()))
                        .isEmpty();
    }

    /** @param noticed when the service or its caller began to fail */
    private Chain explain(ServiceKey service, Instant noticed, Set<ServiceKey> visited) {
        ReadView view = store.view();
        RecentRequests recent = requests.recent(service);
        LostInstances losses = new LostInstances(lost.service(view, service), history.of(service).changes());
        ChangeSuspects changes = new ChangeSuspects(view, reports, service);
        ErrorRate served = recent.served();
        if (served == null || served.onset() == null) {
            return Chain.own(ofSilentService(service, noticed, losses, changes, served != null));
        }
        Instant onset = served.since();
        Optional<Cause> own = ofInstances(view, service,
                new InstanceFailures(recent.instances(), onset, clock.instant()),
                changes, onset);
        Cause down = losses.whyDown(served.lastReport());
        // An application may serve requests without being in lookups.
        if (losses.isDown() && down.at() != null && served.lastReport().isBefore(down.at().plus(REPORT_DELAY))) {
            // A bad value often fails requests first, and then a health indicator.
            return Chain.own(own.filter(one -> down.kind() == Kind.UNHEALTHY && one.changesItems()).orElse(down));
        }
        Map.Entry<ServiceKey, Instant> called = failingCalls(service, recent, served, visited).findFirst().orElse(null);
        if (called == null) {
            boolean callsMayFollow = !recent.calls().isEmpty() && clock.instant().isBefore(onset.plus(CALLS_LAG));
            return Chain.own(own.filter(one -> !callsMayFollow || !one.changesItems()).or(() -> losses.at(onset))
                    .or(() -> failingIndicator(view, service))
                    .orElse(Cause.of(Kind.UNKNOWN, service)));
        }
        Chain dependency = explain(called.getKey(), called.getValue(),
                Stream.concat(visited.stream(), Stream.of(called.getKey())).collect(Collectors.toSet()))
                .behind(called.getKey());
        boolean together = called.getValue().isBefore(onset.plus(TOLERATED));
        // A wrong name or too short a timeout fails calls to a service without a fault, which it would have reported by now.
        boolean blameless = dependency.calls.size() == 1 && (dependency.cause.kind() == Kind.NO_INSTANCE
                || (dependency.cause.kind() == Kind.UNREACHABLE && clock.instant().isAfter(onset.plus(TOLERATED))));
        return own.isPresent() && (blameless || (!together && isInEffect(view, own.get())))
                ? Chain.own(own.get())
                : dependency;
    }

    /** An instance reports a failing health indicator some time before that takes it out. */
    private static Optional<Cause> failingIndicator(ReadView view, ServiceKey service) {
        return new RegistryView(view).service(service).instances().stream().limit(MAX_ASKED)
                .flatMap(instance -> SelfReports.failingIndicator(view, instance.key()).stream()).findFirst()
                .map(name -> new Cause(Kind.HEALTH_INDICATOR, service, null, Set.of(), name, List.of(), null, null));
    }

    private static boolean isInEffect(ReadView view, Cause cause) {
        return cause.changes().isEmpty() || cause.changes().stream().anyMatch(one -> new ConfigView(view)
                .findLast(one.item()).filter(last -> last.version() <= one.version()).isPresent());
    }

    /** Explains the failing calls of a service whose instances report no failures. */
    private Cause ofSilentService(ServiceKey service, Instant noticed, LostInstances losses, ChangeSuspects changes,
            boolean reportsRequests) {
        if (losses.isDown()) {
            Cause down = losses.whyDown(noticed);
            Instant at = down.at();
            // One crash after a change may be chance, and so may that of a host.
            boolean byChange = at != null && (down.kind() == Kind.UNHEALTHY
                    || (down.kind() == Kind.CRASH && losses.hostsThatCrashed(at.minus(TOLERATED)) > 1));
            return Optional.ofNullable(at).filter(_ -> byChange)
                    .flatMap(time -> changes.justBefore(unprovenItems(service), time)).orElse(down);
        }
        return losses.at(noticed).or(() -> changes.justBefore(routingItem(service), noticed))
                .or(() -> changes.justBefore(reportsRequests ? Stream.of() : ownItems(service), noticed))
                .orElse(Cause.of(reportsRequests ? Kind.UNREACHABLE : Kind.UNKNOWN, service));
    }

    /** Returns the items of a service, except those with whose last version it has gone on serving requests. */
    private Stream<ItemKey> unprovenItems(ServiceKey service) {
        ConfigView config = new ConfigView(store.view());
        List<RequestSpan> spans = requests.recent(service).instances().values().stream().flatMap(List::stream).toList();
        return Stream.concat(requests.uses(service).items().stream(), ownItems(service)).distinct()
                .filter(item -> config.findLast(item).filter(last -> spans.stream()
                        .anyMatch(span -> span.versionOf(item) == last.version() && span.cut() == RequestSpan.Cut.OTHER
                                && span.calls() > span.errors()))
                        .isEmpty());
    }

    private static Stream<ItemKey> ownItems(ServiceKey service) {
        return items(service, service.name().value(), ApplicationItems.FLAG_SET + service.name());
    }

    private static Stream<ItemKey> routingItem(ServiceKey service) {
        return items(service, RoutingRules.itemName(service.name().value()));
    }

    private static Stream<ItemKey> items(ServiceKey service, String... names) {
        return Stream.of(names).filter(ItemName::isValid)
                .map(name -> new ItemKey(service.namespace(), new ItemName(name)));
    }

    /** Explains failures by what the failing instances have in common. */
    private Optional<Cause> ofInstances(ReadView view, ServiceKey service, InstanceFailures instances,
            ChangeSuspects changes, Instant onset) {
        Optional<Cause> code = ofCode(view, service, instances);
        return code.filter(_ -> instances.areNew())
                .or(() -> changes.arrivedBefore(instances))
                .or(() -> changes.restore(instances, onset))
                .or(() -> code.filter(one -> one.kind() == Kind.CANARY))
                .or(() -> instances.areNew() ? changes.awaitingRestart(instances) : Optional.empty())
                .or(() -> changes.rotation(requests.uses(service).items(), onset))
                .or(() -> changes.justBefore(routingItem(service), onset).filter(_ -> !instances.healthy.isEmpty()
                        || !instances.workedWith(span -> span.to().isAfter(onset.minus(REPORT_DELAY)))))
                .or(() -> code)
                .or(() -> Optional.of(new Cause(Kind.INSTANCE, service, onset, Set.of(), null, instances.ids(), null,
                        instances.describe())).filter(_ -> isPartial(instances)));
    }

    private static boolean isPartial(InstanceFailures instances) {
        return !instances.failing.isEmpty() && !instances.healthy.isEmpty();
    }

    /** Returns the version of the code that only the failing instances run, or that has replaced one that worked. */
    private Optional<Cause> ofCode(ReadView view, ServiceKey service, InstanceFailures instances) {
        if (instances.failing.isEmpty()) {
            return Optional.empty();
        }
        String version = instances.failing.getFirst().first().version();
        Predicate<RequestSpan> runs = span -> span.version().equals(version);
        List<RequestSpan> all = requests.recent(service).instances().values().stream().flatMap(List::stream).toList();
        boolean replaced = instances.areNew() && instances.failing.stream().allMatch(one -> runs.test(one.first()))
                && all.stream().noneMatch(runs.and(Causes::works))
                && all.stream().anyMatch(runs.negate().and(Causes::works))
                && all.stream().noneMatch(runs.negate().and(span -> span.errors() * 2 > span.calls()
                        && span.to().isAfter(instances.failing.getFirst().first().from())));
        if (version.isEmpty() || !(replaced || instances.differBy(runs))) {
            return Optional.empty();
        }
        boolean canary = CanaryState.history(view, service).anyMatch(one -> one.version().equals(version)
                && (one.verdict() == null || !one.verdict().promoted()));
        return Optional.of(new Cause(canary ? Kind.CANARY : Kind.DEPLOYMENT, service, null, Set.of(), version,
                instances.ids(), null, instances.describe()));
    }

    private static boolean works(RequestSpan span) {
        return span.calls() >= 3 && span.errors() * 10 < span.calls();
    }

    /** Returns the services whose failures can explain those of a caller, with their onset, the most likely first. */
    private Stream<Map.Entry<ServiceKey, Instant>> failingCalls(ServiceKey service, RecentRequests recent,
            ErrorRate served, Set<ServiceKey> visited) {
        Instant onset = served.since();
        Stream<Map.Entry<ServiceKey, Instant>> reported = recent.calls().entrySet().stream()
                .filter(one -> explains(one.getValue(), served))
                .map(one -> Map.entry(new ServiceKey(service.namespace(), one.getKey()),
                        // The first report of failed calls may be mostly about the good ones before.
                        Objects.requireNonNullElse(one.getValue().onset(), onset)))
                .filter(one -> one.getValue().isAfter(served.firstOnset().minus(TOLERATED)))
                .sorted(Comparator.comparing(one -> Duration.between(onset, one.getValue()).abs()));
        // Calls that hang are not reported until they end.
        Stream<Map.Entry<ServiceKey, Instant>> unreported = requests.uses(service).services().stream()
                .filter(called -> Optional.ofNullable(recent.calls().get(called.name()))
                        .filter(calls -> calls.lastReport().isAfter(onset.plus(TOLERATED))).isEmpty())
                .filter(called -> troubleOf(called).filter(at -> at.isAfter(onset.minus(REPORT_DELAY))
                        && at.isBefore(onset.plus(TOLERATED))).isPresent())
                .filter(called -> Optional.ofNullable(recent.calls().get(called.name())).map(ErrorRate::onset)
                        .isEmpty())
                .map(called -> Map.entry(called, onset));
        return Stream.concat(reported, unreported)
                .filter(one -> !visited.contains(one.getKey()) && visited.size() < MAX_DEPTH);
    }

    private static boolean explains(ErrorRate calls, ErrorRate served) {
        return calls.errors() > 0 && calls.errors() >= MIN_EXPLAINED * served.errors();
    }

    /** Returns when a service began to fail, or lost its last instance. */
    private Optional<Instant> troubleOf(ServiceKey service) {
        LostInstances losses = new LostInstances(lost.service(store.view(), service), history.of(service).changes());
        return losses.isDown()
                ? Optional.ofNullable(losses.whyDown(clock.instant()).at())
                : requests.rate(service).filter(ErrorRate::isFailing).map(ErrorRate::since);
    }
}
