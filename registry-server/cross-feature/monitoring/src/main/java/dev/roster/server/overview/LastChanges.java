package dev.roster.server.overview;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.history.Decision;
import dev.roster.server.overview.ApplicationScope.Relation;
import dev.roster.server.overview.TimelineEntry.Topic;
import dev.roster.server.registry.health.InstanceChange;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Onset;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the change after which the requests of a service began to fail. Thread-safe; calls no other member. */
public final class LastChanges {
    /** Limit (Canaries): How long before failing requests a change is named in their finding. */
    private static final Duration BEFORE = Duration.ofMinutes(10);

    /** A dependency that began to fail at most this much later may only have reported later. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

    /** Instances report once a second and take a moment to refresh, so closer changes cannot be told apart. */
    private static final Duration TOGETHER = Duration.ofSeconds(3);

    private static final int MAX_TOGETHER = 20;
    private static final int MAX_CANDIDATES = 50;
    private static final int MAX_DEPTH = 5;

    /** A caller who may not read the last change is shown none, instead of the harmless one before it. */
    private static final Caller READS_ALL = new Caller("(automatic)", Role.READER, Caller.Means.NONE, "", null);

    private final Timeline timeline;
    private final RequestHistory requests;
    private final InstantSource clock;

    /** The outage of a shared item has many findings, on pages that refresh. */
    private final Cache<Question, List<TimelineEntry>> known = Caffeine.newBuilder().maximumSize(1000)
            .executor(Runnable::run).build();

    /** @param period lets a result expire, since the replica may not have had the change yet */
    private record Question(ServiceKey service, Onset onset, long period) {}

    public LastChanges(Timeline timeline, RequestHistory requests, InstantSource clock) {
        this.clock = clock;
        this.timeline = timeline;
        this.requests = requests;
    }

    /** Returns the last change that reached a failing service or the failing dependency behind it, and those that came with it. */
    public List<TimelineEntry> before(Caller caller, FailingService failing) {
        List<FailingService> chain = new ArrayList<>(List.of(failing));
        for (int i = 0; i < Math.min(chain.size(), MAX_DEPTH); i++) {
            Instant began = chain.get(i).onset().at();
            requests.uses(chain.get(i).key()).services().stream()
                    .filter(called -> chain.stream().noneMatch(one -> one.key().equals(called)))
                    .flatMap(called -> requests.rate(called).filter(RequestHistory.ErrorRate::isFailing)
                            .map(rate -> new FailingService(called, rate)).stream())
                    .filter(one -> Duration.between(one.onset().at(), began).abs().compareTo(REPORT_DELAY) <= 0)
                    .min(Comparator.comparing(one -> one.onset().at())).ifPresent(chain::add);
        }
        return chain.reversed().stream()
                .map(one -> ofOne(one).stream().map(found -> one.equals(failing) ? found : ofDependency(found))
                        .toList())
                .filter(found -> !found.isEmpty()).findFirst()
                .filter(found -> found.stream().allMatch(one -> one.isReadableBy(caller))).orElse(List.of());
    }

    private static TimelineEntry ofDependency(TimelineEntry entry) {
        return new TimelineEntry(entry.position(), entry.topic(), entry.namespace(), entry.name(),
                entry.relation() == Relation.OWN ? Relation.DEPENDENCY : entry.relation(), entry.change());
    }

    private List<TimelineEntry> ofOne(FailingService service) {
        Onset onset = service.onset();
        Set<Change> seen = new HashSet<>();
        List<TimelineEntry> suspects = known
                .get(new Question(service.key(), onset, clock.millis() / REPORT_DELAY.toMillis()),
                        _ -> suspects(service.key(), onset))
                .stream().map(timeline::promoted).filter(one -> seen.add(one.change())).toList();
        return suspects.stream().filter(one -> one.item().filter(onset.untried()::contains).isPresent()).findFirst()
                .or(() -> suspects.stream().findFirst())
                .map(last -> Stream
                        .concat(Stream.of(last),
                                suspects.stream().filter(one -> !one.equals(last) && cameWith(one, last)))
                        .limit(MAX_TOGETHER).toList())
                .orElse(List.of());
    }

    private List<TimelineEntry> suspects(ServiceKey service, Onset onset) {
        List<Set<ItemKey>> used = requests.uses(service).services().stream()
                .map(called -> requests.uses(called).items()).toList();
        // A dependency without the starter does not tell which of its items it uses.
        Predicate<ItemKey> ofDependency = item -> used.stream()
                .anyMatch(items -> items.isEmpty() || items.contains(item));
        List<TimelineEntry> reached = timeline.list(READS_ALL, new TimelineQuery(service.namespace(), service.name(),
                EnumSet.range(Topic.CONFIGURATION, Topic.DEPLOYMENTS), "", onset.at().minus(BEFORE),
                TimelineEntry.Position.after(onset.at()), MAX_CANDIDATES))
                .stream().filter(one -> !isPause(one)).filter(one -> one.topic() == Topic.ROUTING
                        || (one.relation() == Relation.DEPENDENCY
                                ? one.item().filter(ofDependency.negate()).isEmpty()
                                : hadReached(one, onset)))
                .toList();
        if (timeline.restoredAt().filter(onset.at()::isBefore).isPresent() && !timeline.hasVersions(onset.versions())) {
            // The cause may be among the changes that the restore has removed.
            return reached.stream().filter(one -> isUntried(one, onset)).toList();
        }
        Instant healthy = requests.lastHealthyMinute(service, onset.at());
        // A value may take effect only at a restart, and a deployment goes on with each instance.
        return hasStartedAnInstance(service, healthy, onset.at())
                ? reached
                : reached.stream().filter(one -> isUntried(one, onset) || !wasCompleteBefore(one, healthy)).toList();
    }

    /** Pausing and resuming a rollout change nothing for clients. */
    private static boolean isPause(TimelineEntry entry) {
        return switch (entry.change()) {
            case Change.OfGrayRelease(var _, var _, var event) ->
                event.kind() == GrayRelease.GrayEvent.Kind.PAUSED || event.kind() == GrayRelease.GrayEvent.Kind.RESUMED;
            case Change.OfCanary(var _, var _, var decision) -> decision != null
                    && (decision.kind() == Decision.Kind.PAUSED || decision.kind() == Decision.Kind.RESUMED);
            default -> false;
        };
    }

    private boolean hasStartedAnInstance(ServiceKey service, Instant from, Instant to) {
        return timeline
                .list(READS_ALL, new TimelineQuery(service.namespace(), service.name(), EnumSet.of(Topic.INSTANCES), "",
                        from, TimelineEntry.Position.after(to), MAX_CANDIDATES))
                .stream().anyMatch(one -> one.change() instanceof Change.OfInstances instances
                        && instances.last().kind() == InstanceChange.Kind.REGISTERED);
    }

    private static boolean wasCompleteBefore(TimelineEntry entry, Instant time) {
        return entry.change() instanceof Change.OfGrayRelease(var _, var release, var _)
                ? !release.isActive() && release.timeline().getLast().at().isBefore(time)
                : entry.change().at().isBefore(time);
    }

    private static boolean isUntried(TimelineEntry entry, Onset onset) {
        return entry.change() instanceof Change.OfItem(var _, var item, var version) && onset.untried().contains(item)
                && onset.versions().getOrDefault(item, 0L) == version.version();
    }

    /** A first version is left out: its undo deletes the item, which is too much for a guess. */
    private static boolean cameWith(TimelineEntry entry, TimelineEntry last) {
        return entry.change() instanceof Change.OfItem one && one.version().version() > 1
                && Math.abs(entry.position().millis() - last.position().millis()) <= TOGETHER.toMillis();
    }

    /** The first instance that failed has told which versions it used. */
    private static boolean hadReached(TimelineEntry entry, Onset onset) {
        return onset.versions().isEmpty() || switch (entry.change()) {
            case Change.OfItem(var _, var item, var version) -> version.action() == ReleaseEntry.Action.DELETED
                    || onset.versions().getOrDefault(item, 0L) >= version.version();
            case Change.OfGrayRelease(var _, var release, var event) ->
                event.kind() == GrayRelease.GrayEvent.Kind.STARTED
                        && onset.versions().getOrDefault(release.item(), 0L) == release.version();
            case Change.OfRotation rotation -> onset.versions().containsKey(rotation.item());
            default -> true;
        };
    }
}
