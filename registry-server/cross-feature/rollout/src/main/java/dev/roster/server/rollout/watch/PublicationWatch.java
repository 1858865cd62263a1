package dev.roster.server.rollout.watch;

import dev.roster.server.config.BadVersions;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemHistory;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.RolloutPolicy;
import dev.roster.server.config.reference.Rotation;
import dev.roster.server.platform.Turns;
import dev.roster.server.platform.Turns.Turn;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.Analysis;
import dev.roster.server.rollout.analysis.Change;
import dev.roster.server.rollout.analysis.Evidence;
import dev.roster.server.rollout.analysis.Judgement;
import dev.roster.server.rollout.analysis.Limits;
import dev.roster.server.rollout.analysis.ServedRequests;
import dev.roster.server.rollout.cause.Causes;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the publications with which requests began to fail. Call {@link #round} about once a second on the leader, from one thread. */
public final class PublicationWatch {
    /** How long a publication that was undone automatically needs attention. */
    private static final Duration SHOWN_AFTER_UNDO = Duration.ofHours(1);

    /** Without the time before, which members forget, a service that always has some failures never looks recovered. */
    private static final Duration LONGEST = Duration.ofDays(1);

    /** The failures of a rotation that came this long before a publication may begin only with it. */
    private static final Duration ROTATION_LEAD = Duration.ofSeconds(10);

    private static final Duration RECHECK = Duration.ofSeconds(30);
    private static final Limits LIMITS = Limits.of(ServedRequests.WATCH_TIME);
    private static final Logger log = LoggerFactory.getLogger(PublicationWatch.class);

    private final Store store;
    private final ServedRequests requests;
    private final Causes causes;
    private final AutomaticUndo undo;
    private final InstantSource clock;
    /** Reports are merged as they age, which would hide that a publication had worked at first. */
    private final Set<Map.Entry<Change.Published, ServiceKey>> cleared = ConcurrentHashMap.newKeySet();
    private final Turns turns;
    private Instant nextRecheck = Instant.MIN;

    public PublicationWatch(Store store, ServedRequests requests, Causes causes, AutomaticUndo undo,
            Executor threads, InstantSource clock) {
        this.turns = Turns.oneOfEachHost(threads, clock);
        this.store = store;
        this.requests = requests;
        this.causes = causes;
        this.undo = undo;
        this.clock = clock;
    }

    public void round() {
        List<Change.Published> suspects = requests.suspects();
        cleared.removeIf(one -> !suspects.contains(one.getKey()));
        // An undo may wait for a Git host.
        turns.round(() -> suspects.stream().map(change -> new Turn(change, change.item().namespace(), () -> {
            try {
                examine(change);
            } catch (StoreException.StoreUnavailableException e) {
                throw e;
            } catch (RuntimeException e) {
                log.warn("Version {} of {} will be examined again", change.version(), change.item(), e);
            }
        })).toList());
        if (clock.instant().isAfter(nextRecheck)) {
            nextRecheck = clock.instant().plus(RECHECK);
            store.view().read(Regression.ALL, Integer.MAX_VALUE).keys().stream()
                    .filter(stored -> isOver(Regression.read(stored)))
                    .forEach(stored -> commit(Compare.modifiedAt(stored.key(), stored.modified()),
                            new Operation.DeleteKeys(stored.key())));
        }
    }

    private void examine(Change.Published change) {
        ItemKey item = change.item();
        ReadView view = store.view();
        ReleaseEntry version = new ConfigView(view).findRelease(item).map(Release::entry).orElse(null);
        if (version == null || version.version() != change.version()
                || version.revision() < RestoreMark.read(view).revision()
                || Regression.find(view, item).filter(known -> known.version() == change.version()).isPresent()) {
            return;
        }
        evidence(view, change, version)
                .filter(one -> one.getKey().namespace().equals(item.namespace()))
                .filter(one -> !isCleared(change, one.getKey(), one.getValue()))
                .map(one -> Map.entry(one.getKey(), Analysis.ofFailures(LIMITS, one.getValue())))
                .filter(one -> one.getValue().kind().compareTo(Judgement.Kind.FAILING) > 0
                        && causes.allowBlaming(one.getKey(), item, version.version()))
                .max(Comparator.comparing(one -> one.getValue().kind()))
                .ifPresent(worst -> record(view, item, version, worst.getKey(), worst.getValue()));
    }

    private boolean isCleared(Change.Published change, ServiceKey service, Evidence evidence) {
        if (Analysis.beganLater(evidence)) {
            cleared.add(Map.entry(change, service));
        }
        return cleared.contains(Map.entry(change, service));
    }

    private Optional<Rotation> rotationSince(ReadView view, ServiceKey service, Instant time) {
        return requests.itemsOf(service).stream().flatMap(item -> Rotation.of(view, item))
                .filter(rotation -> rotation.at().isAfter(time)).findFirst();
    }

    /** A promotion is also judged together with its gray release, whose failures would otherwise excuse it. */
    private Stream<Map.Entry<ServiceKey, Evidence>> evidence(ReadView view, Change.Published change,
            ReleaseEntry version) {
        ItemKey item = change.item();
        Map<ServiceKey, Evidence> published = requests.ofItem(change, item).services();
        Release base = version.action() == ReleaseEntry.Action.PROMOTED
                ? new ItemHistory(new ConfigView(view), item).before(version.version()).release()
                : null;
        if (base == null) {
            return published.entrySet().stream();
        }
        Map<ServiceKey, Evidence> staged = ofVersion(item, Objects.requireNonNull(version.restoredVersion()));
        Map<ServiceKey, Evidence> replaced = ofVersion(item, base.entry().version());
        return published.entrySet().stream().flatMap(one -> Stream.of(one,
                Map.entry(one.getKey(), one.getValue().sinceGrayRelease(
                        staged.getOrDefault(one.getKey(), Evidence.NONE),
                        replaced.getOrDefault(one.getKey(), Evidence.NONE)))));
    }

    private Map<ServiceKey, Evidence> ofVersion(ItemKey item, long version) {
        return requests.ofItem(new Change.Gray(item, version), item).services();
    }

    private void record(ReadView view, ItemKey item, ReleaseEntry version, ServiceKey service, Judgement judgement) {
        AutomaticUndo.Result result = new AutomaticUndo.Result(false, null);
        Optional<Rotation> rotation = rotationSince(view, service, version.publishedAt().minus(ROTATION_LEAD));
        if (rotation.isPresent()) {
            result = new AutomaticUndo.Result(false,
                    "A secret of " + rotation.get().item().name() + " was rotated at that time, and may be the cause");
        } else if (RolloutPolicy.of(view, item.namespace()).automaticUndo()) {
            result = judgement.kind() == Judgement.Kind.FAILING_FROM_THE_START
                    ? undo.attempt(view, item, version, service)
                    : new AutomaticUndo.Result(false,
                            "The failures are 4xx statuses, which may be intended");
        }
        Regression regression = new Regression(item, version.version(), service.name(), clock.instant(),
                judgement.message(), result.undone(), result.obstacle(), false);
        Key key = Regression.key(item);
        commit(Compare.unchanged(view, key), Stream.concat(Stream.of(new Operation.PutKey(key, regression.write())),
                BadVersions.mark(view, item, version.version(), BadVersions.Reason.FAILED).stream())
                .toArray(Operation[]::new));
        log.warn("Requests of {} fail after version {} of {}{}: {}", service, version.version(), item,
                regression.undone() ? ", which is undone" : "", judgement.message());
    }

    /** One that is still current ends when a minute of its requests is no worse than the time before. */
    private boolean isOver(Regression regression) {
        Duration age = Duration.between(regression.at(), clock.instant());
        if (regression.undone()) {
            return age.compareTo(SHOWN_AFTER_UNDO) > 0;
        }
        if (!regression.isCurrent(store.view()) || age.compareTo(LONGEST) > 0) {
            return true;
        }
        if (age.compareTo(ServedRequests.WATCH_TIME) < 0) {
            return false;
        }
        Evidence evidence = ofVersion(regression.item(), regression.version()).get(regression.serviceKey());
        return evidence != null && Analysis.hasRecovered(LIMITS, evidence);
    }

    private void commit(Compare unchanged, Operation... operations) {
        var _ = AuditContext.asStep(AutomaticUndo.SELF, WritePriority.INCIDENT,
                () -> Outcome.await(store.commit(Txn.when(List.of(unchanged), operations))));
    }
}
