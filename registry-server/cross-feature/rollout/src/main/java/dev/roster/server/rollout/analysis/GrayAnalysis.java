package dev.roster.server.rollout.analysis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.PendingChange;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.ItemSubscribers;
import dev.roster.server.config.gray.Audience;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.config.gray.Trial;
import dev.roster.server.registry.RegistryView;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges gray releases, in each service that uses the item, and applies the namespace's policy. Thread-safe; blocks on other members. */
public final class GrayAnalysis implements GrayJudge {
    /** By then a report has arrived, and the driver has acted. */
    private static final Duration LAG = Duration.ofSeconds(3);
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(10);
    /** Once the other instances have served so many requests, a step waits until the chosen ones serve some. */
    private static final int BUSY_REQUESTS = 20;

    private final Store store;
    private final ServedRequests requests;

    private final DependencyFaults faults;
    private final MetricQueries queries;
    private final Stalls stalls;
    private final InstantSource clock;

    /** Until when a dependency explained the failures of a service with a version. A new leader knows none, and rolls back. */
    private final Cache<List<Object>, Instant> excused = Caffeine.newBuilder().maximumSize(2000).build();

    public GrayAnalysis(Store store, ServedRequests requests, DependencyFaults faults, MetricQueries queries,
            Stalls stalls, InstantSource clock) {
        this.store = store;
        this.requests = requests;

        this.faults = faults;
        this.queries = queries;
        this.stalls = stalls;
        this.clock = clock;
    }

    /** Knows whether the requests of a service fail because of another service. */
    @FunctionalInterface
    public interface DependencyFaults {

        /** Returns the called service whose own fault explains the failures. */
        Optional<String> of(ServiceKey service);
    }

    private record Result(Judgement judgement, RolloutAnalysis analysis, boolean idle) {}

    @Override
    public Ruling judge(Trial trial) {
        GrayRelease release = trial.release();
        Result result = analyse(trial);
        ItemKey item = release.item();
        store.view().find(GrayMark.of(item)).ifPresent(mark -> stalls.offer(new Stalls.Stall(item.namespace(), false,
                item.name().value(), Long.toString(release.version()), release.step(), mark.modified().value(),
                result.analysis)));
        return new Ruling(result.judgement.failed() ? result.judgement.message() : null,
                result.judgement.kind() == Judgement.Kind.SUSPECT || result.analysis.waitingFor() != null, result.idle,
                (result.judgement.kind() == Judgement.Kind.HEALTHY ? "Requests are healthy: " : "Not judged: ")
                        + result.analysis.message());
    }

    /** Returns the analysis of a release; null once it has ended. */
    public @Nullable RolloutAnalysis of(Caller caller, Trial trial) {
        caller.require(Role.READER, trial.release().item().place());
        if (!trial.release().isActive()) {
            return null;
        }
        Result result = analyse(trial);
        RolloutAnalysis analysis = result.analysis;
        return analysis.waitingFor() == null && result.judgement.kind().compareTo(Judgement.Kind.SUSPECT) < 0
                && isOverdueInGroup(trial)
                        ? new RolloutAnalysis(analysis.verdict(), analysis.message(), "other_items",
                                analysis.deadline(), analysis.doubt())
                        : analysis;
    }

    private boolean isOverdueInGroup(Trial trial) {
        GrayRelease release = trial.release();
        Audience audience = release.audience();
        return audience != null && release.status() == GrayRelease.Status.RUNNING
                && clock.instant().isAfter(trial.baked().plus(LAG))
                && PendingChange.all(store.view(), release.item().namespace()).stream()
                        .filter(one -> one.group().equals(audience.group())).count() > 1;
    }

    private Result analyse(Trial trial) {
        GrayRelease release = trial.release();
        RolloutPolicy policy = RolloutPolicy.of(store.view(), release.item().namespace());
        ServedRequests.Gathered gathered = requests.ofItem(new Change.Gray(release.item(), release.version()),
                release.item());
        Limits limits = Limits.of(release.bake());
        Judgement worst = gathered.services().entrySet().stream().map(one -> {
            Judgement judgement = withoutOutages(release, limits, one.getKey(), one.getValue());
            return judgement.equals(Judgement.NO_REQUESTS)
                    ? judgement
                    : new Judgement(judgement.kind(), judgement.message() + " (service " + one.getKey().name() + ")");
        }).reduce(Judgement::orWorse).orElse(Judgement.NO_REQUESTS);
        boolean missing = trial.evidence() == Trial.Evidence.MISSING;
        boolean idle = !release.isQueued() && isIdle(trial, gathered);
        if (worst.kind().compareTo(Judgement.Kind.SUSPECT) < 0 && missing) {
            worst = new Judgement(Judgement.Kind.NOT_JUDGED, trial.count().tried() == 0
                    ? "No running client has tried the changed values"
                    : "Too few clients have tried the changed values: " + trial.count().tried());
        } else if (worst.kind().compareTo(Judgement.Kind.SUSPECT) < 0 && idle) {
            worst = new Judgement(Judgement.Kind.NOT_JUDGED, "Its instances serve no requests, and the others do");
        } else if (worst.equals(Judgement.NO_REQUESTS) && trial.evidence() == Trial.Evidence.IMPOSSIBLE) {
            worst = new Judgement(Judgement.Kind.NOT_JUDGED,
                    "No client reports on this item, so the bake time alone decides");
        }
        MetricQueries.Result metrics = metrics(trial, policy);
        worst = metrics.addTo(worst);

        boolean automatic = release.plan().automatic() && release.status() == GrayRelease.Status.RUNNING;
        String waitingFor = null;
        // A commit may also change files that no application reads.
        boolean expectsRequests = trial.evidence() != Trial.Evidence.IMPOSSIBLE
                || !new ConfigView(store.view()).isRollingOut(release.item());

        if (automatic && release.isQueued()) {
            waitingFor = "turn";
        } else if (automatic && (missing || (trial.holds() && clock.instant().isAfter(trial.baked().plus(LAG))))) {
            waitingFor = "clients";
        } else if (automatic && metrics.holds()) {
            waitingFor = "metrics";
        } else if (automatic
                && (idle || (expectsRequests && servedSince(gathered, release.stepSince()) < policy.minRequests()))) {
            waitingFor = "requests";
        } else if (automatic && policy.manualPromotion() && release.isAtLastStep()) {
            waitingFor = "approval";
        }
        String unheard = gathered.unheard().isEmpty()
                ? ""
                : ". No response from " + String.join(", ", gathered.unheard());
        // From the start of the step, so that a trial which keeps beginning anew is reported too.
        Instant deadline = release.stepSince().plus(release.bake()).plus(policy.deadline());
        return new Result(worst, new RolloutAnalysis(worst.verdict(), worst.message() + unheard, waitingFor,
                automatic ? deadline : null,
                missing || worst.kind().compareTo(Judgement.Kind.SUSPECT) >= 0 ? worst.message() : null), idle);
    }

    /** Without other instances to compare with, the outage of a dependency looks like a bad change. */
    private Judgement withoutOutages(GrayRelease release, Limits limits, ServiceKey service, Evidence evidence) {
        Judgement all = Analysis.of(limits, evidence);
        if (!all.failed()
                || evidence.baseline().between(evidence.candidate().first() - LAG.toMillis(), 0).calls() > 0) {
            return all;
        }
        List<Object> key = List.of(release.item(), release.version(), service);
        Optional<String> called = faults.of(service);
        if (called.isPresent()) {
            excused.put(key, clock.instant());
            return new Judgement(Judgement.Kind.SUSPECT,
                    all.message() + ", but its calls to " + called.get() + " fail for another cause");
        }
        Instant until = excused.getIfPresent(key);
        if (until == null) {
            return all;
        }
        long age = clock.millis() - until.toEpochMilli();
        Judgement since = Analysis.of(limits, new Evidence(evidence.candidate().since(age), evidence.baseline()));
        return age < AFTER_OUTAGE.toMillis()
                ? since.orWorse(new Judgement(Judgement.Kind.SUSPECT, "A service that it calls has just recovered"))
                : since;
    }

    /** Returns whether its instances have never served a request or have stopped to, while the others do. */
    private boolean isIdle(Trial trial, ServedRequests.Gathered gathered) {
        GrayRelease release = trial.release();
        if (servedSince(gathered, release.startedAt()) > 0) {
            return gathered.services().values().stream().anyMatch(GrayAnalysis::hasStopped);
        }
        // A worker that has the version is not expected to serve the requests of another application.
        Set<String> reached = reached(trial).stream()
                .flatMap(one -> Stream.of(one.application(), one.service())).collect(Collectors.toSet());
        Map<ServiceKey, Evidence> others = new HashMap<>(
                requests.ofItem(new Change.Gray(release.item(), release.baseVersion()), release.item()).services());
        others.keySet().removeIf(service -> !reached.isEmpty() && !reached.contains(service.name().value()));
        return servedSince(new ServedRequests.Gathered(others, List.of()), release.startedAt()) >= BUSY_REQUESTS;
    }

    private static List<Adoption.Client> reached(Trial trial) {
        return trial.clients().serving().stream()
                .filter(one -> !trial.clients().complete() || one.report().applied() == trial.release().version())
                .toList();
    }

    /** Compares its silence with the requests that it would have served meanwhile, at its earlier share. */
    private static boolean hasStopped(Evidence evidence) {
        Traffic candidate = evidence.candidate();
        double share = (double) candidate.total().calls()
                / Math.max(1, evidence.baseline().between(candidate.first(), candidate.last()).calls());
        return candidate.last() > LAG.toMillis()
                && Math.min(1, share) * evidence.baseline().between(candidate.last(), 0).calls() >= BUSY_REQUESTS;
    }

    private long servedSince(ServedRequests.Gathered gathered, Instant time) {
        long age = Duration.between(time, clock.instant()).toMillis();
        return gathered.services().values().stream().mapToLong(one -> one.candidate().since(age).total().calls()).sum();
    }

    /** Clients of other protocols do not report, so without reports the item is taken to be named for its service. */
    private MetricQueries.Result metrics(Trial trial, RolloutPolicy policy) {
        GrayRelease release = trial.release();
        if (policy.query() == null || release.isQueued()) {
            return MetricQueries.Result.NONE;
        }
        ItemKey item = release.item();
        ItemSubscribers all = trial.clients();
        List<Adoption.Client> reached = reached(trial);
        Set<String> services = reached.stream().flatMap(one -> Stream.ofNullable(one.application()))
                .collect(Collectors.toSet());
        List<Optional<String>> hosts = reached.stream().map(one -> host(item.namespace(), one)).toList();
        return queries.check(policy, new MetricQueries.Target(item.namespace(),
                services.isEmpty() ? Set.of(item.name().value()) : services, Set.of(),
                all.complete() && hosts.stream().allMatch(Optional::isPresent)
                        ? hosts.stream().flatMap(Optional::stream).collect(Collectors.toSet())
                        : Set.of()),
                release.audience() != null && release.step() == 1 ? release.stepSince() : release.startedAt(),
                trial.bakingSince());
    }

    private Optional<String> host(NamespaceName namespace, Adoption.Client client) {
        return Optional.ofNullable(client.service()).filter(ServiceName::isValid)
                .map(name -> new InstanceKey(new ServiceKey(namespace, new ServiceName(name)),
                        new InstanceId(client.id())))
                .flatMap(new RegistryView(store.view())::findInstance).map(one -> one.registration().endpoint().host());
    }
}
