package dev.roster.server.rollout.analysis;

import dev.roster.api.rollout.RolloutAnalysis;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.PendingChange;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.gray.Audience;
import dev.roster.server.config.gray.GrayJudge;
import dev.roster.server.config.gray.GrayRelease;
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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges gray releases, in each service that uses the item, and applies the namespace's policy. Thread-safe; blocks on other members. */
public final class GrayAnalysis implements GrayJudge {
    /** By then a report has arrived, and the driver has acted. */
    private static final Duration LAG = Duration.ofSeconds(3);
    /** Once the other instances have served so many requests, the default plan waits until the chosen ones serve some. */
    private static final int BUSY_REQUESTS = 20;

    private final Store store;
    private final ServedRequests requests;
    private final DeliveryReports reports;
    private final MetricQueries queries;
    private final Stalls stalls;
    private final InstantSource clock;

    public GrayAnalysis(Store store, ServedRequests requests, DeliveryReports reports, MetricQueries queries,
            Stalls stalls, InstantSource clock) {
        this.store = store;
        this.requests = requests;
        this.reports = reports;
        this.queries = queries;
        this.stalls = stalls;
        this.clock = clock;
    }

    private record Result(Judgement judgement, RolloutAnalysis analysis, boolean idle) {}

    @Override
    public Ruling judge(GrayRelease release, Instant baked) {
        Result result = analyse(release, baked);
        ItemKey item = release.item();
        store.view().find(GrayMark.of(item)).ifPresent(mark -> stalls.offer(new Stalls.Stall(item.namespace(), false,
                item.name().value(), Long.toString(release.version()), release.step(), mark.modified().value(),
                result.analysis)));
        return new Ruling(result.judgement.failed() ? result.judgement.message() : null,
                result.judgement.kind() == Judgement.Kind.SUSPECT || result.analysis.waitingFor() != null, result.idle,
                (result.judgement.kind() == Judgement.Kind.HEALTHY ? "Requests are healthy: " : "Not judged: ")
                        + result.analysis.message());
    }

    /**
     * Returns the analysis of a release; null once it has ended.
     *
     * @param bakingSince when the bake time of its current step began
     */
    public @Nullable RolloutAnalysis of(Caller caller, GrayRelease release, Count count, Instant bakingSince) {
        caller.require(Role.READER, release.item().place());
        if (!release.isActive()) {
            return null;
        }
        Result result = analyse(release, bakingSince.plus(release.bake()));
        RolloutAnalysis analysis = result.analysis;
        if (analysis.waitingFor() == null && result.judgement.kind().compareTo(Judgement.Kind.SUSPECT) < 0
                && count.tried() >= release.plan().minClients() && isOverdueInGroup(release, bakingSince)) {
            analysis = new RolloutAnalysis(analysis.verdict(), analysis.message(), "other_items", analysis.deadline());
        }
        return result.judgement.kind() == Judgement.Kind.HEALTHY && count.tried() == 0 && count.states().untried() > 0
                ? new RolloutAnalysis(Judgement.NO_REQUESTS.verdict(), "No client has tried the changed values",
                        analysis.waitingFor(), analysis.deadline())
                : analysis;
    }

    private boolean isOverdueInGroup(GrayRelease release, Instant bakingSince) {
        Audience audience = release.audience();
        return audience != null && release.status() == GrayRelease.Status.RUNNING
                && clock.instant().isAfter(bakingSince.plus(release.bake()).plus(LAG))
                && PendingChange.all(store.view(), release.item().namespace()).stream()
                        .filter(one -> one.group().equals(audience.group())).count() > 1;
    }

    private Result analyse(GrayRelease release, Instant baked) {
        RolloutPolicy policy = RolloutPolicy.of(store.view(), release.item().namespace());
        ServedRequests.Gathered gathered = requests.ofItem(new Change.Gray(release.item(), release.version()),
                release.item());
        Limits limits = Limits.of(release.bake());
        Judgement worst = gathered.services().entrySet().stream().map(one -> {
            Judgement judgement = Analysis.of(limits, one.getValue());
            return judgement.equals(Judgement.NO_REQUESTS)
                    ? judgement
                    : new Judgement(judgement.kind(), judgement.message() + " (service " + one.getKey().name() + ")");
        }).reduce(Judgement::orWorse).orElse(Judgement.NO_REQUESTS);
        boolean idle = release.audience() != null && !release.isQueued() && isIdle(release, gathered);
        if (idle && worst.kind() == Judgement.Kind.HEALTHY) {
            worst = new Judgement(Judgement.Kind.NOT_JUDGED,
                    "Its instances have stopped serving requests, and the others have not");
        }
        MetricQueries.Result metrics = metrics(release, policy.query());
        worst = metrics.addTo(worst);

        boolean automatic = release.plan().automatic() && release.status() == GrayRelease.Status.RUNNING;
        String waitingFor = null;
        // A commit may also change files that no application reads.
        boolean expectsRequests = release.audience() == null || release.plan().minClients() > 0;

        if (automatic && release.isQueued()) {
            waitingFor = "turn";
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
        return new Result(worst, new RolloutAnalysis(worst.verdict(), worst.message() + unheard, waitingFor,
                automatic ? baked.plus(policy.deadline()) : null), idle);
    }

    /** Returns whether its instances have never served a request or have stopped to, while the others do. */
    private boolean isIdle(GrayRelease release, ServedRequests.Gathered gathered) {
        if (servedSince(gathered, release.startedAt()) > 0) {
            return gathered.services().values().stream().anyMatch(GrayAnalysis::hasStopped);
        }
        return servedSince(requests.ofItem(new Change.Gray(release.item(), release.baseVersion()), release.item()),
                release.startedAt()) >= BUSY_REQUESTS;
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
    private MetricQueries.Result metrics(GrayRelease release, @Nullable String query) {
        if (query == null || release.isQueued()) {
            return MetricQueries.Result.NONE;
        }
        ItemKey item = release.item();
        DeliveryReports.Subscribers all = reports.subscribers(item);
        List<Adoption.Client> reached = all.healthy().stream()
                .filter(one -> !all.complete() || one.report().applied() == release.version()).toList();
        Set<String> services = reached.stream().flatMap(one -> Stream.ofNullable(one.application()))
                .collect(Collectors.toSet());
        List<Optional<String>> hosts = reached.stream().map(one -> host(item.namespace(), one)).toList();
        return queries.check(query, new MetricQueries.Target(item.namespace(),
                services.isEmpty() ? Set.of(item.name().value()) : services, Set.of(),
                all.complete() && hosts.stream().allMatch(Optional::isPresent)
                        ? hosts.stream().flatMap(Optional::stream).collect(Collectors.toSet())
                        : Set.of()),
                release.audience() != null && release.step() == 1 ? release.stepSince() : release.startedAt());
    }

    private Optional<String> host(NamespaceName namespace, Adoption.Client client) {
        return Optional.ofNullable(client.service()).filter(ServiceName::isValid)
                .map(name -> new InstanceKey(new ServiceKey(namespace, new ServiceName(name)),
                        new InstanceId(client.id())))
                .flatMap(new RegistryView(store.view())::findInstance).map(one -> one.registration().endpoint().host());
    }
}
