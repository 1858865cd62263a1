package dev.roster.server.config.gray;

import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryReports;
import dev.roster.server.config.delivery.ItemSubscribers;
import dev.roster.server.config.gray.GrayRelease.GrayEvent;
import dev.roster.server.config.gray.GrayRelease.GrayEvent.Kind;
import dev.roster.server.config.gray.GrayRelease.GrayPlan;
import dev.roster.server.config.gray.GrayRelease.Status;
import dev.roster.server.config.reference.Rotation;
import dev.roster.server.platform.Turns;
import dev.roster.server.platform.Turns.Turn;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.Operation;
import dev.roster.server.store.StoreException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances gray releases when a step has baked, and rolls them back when applications report problems or their requests fail. Runs on the
 * leader, whose replica is the newest; if two members both act, the store's compares let only one succeed. Call
 * {@link #round} about once a second from one thread; it blocks on the store.
 *
 * <p>A new leader rolls back immediately but waits for {@link #SETTLE} before advancing, because applications that
 * reported to the previous leader need time to report again.
 */
public final class GrayDriver {

    /** How long a new leader waits before advancing. Clients report again within a second of reconnecting. */
    static final Duration SETTLE = Duration.ofSeconds(15);

    /** How long the health of all instances may take to follow a rotation, or its correction. */
    private static final Duration ROTATION_LAG = Duration.ofMinutes(1);

    private static final int MAX_DETAIL_CHARACTERS = 500;
    private static final String ADDRESS = "(gray release)";
    private static final Caller SELF = new Caller(GrayEvent.AUTOMATIC, Role.EDITOR, Caller.Means.NONE, ADDRESS, null);
    private static final Logger log = LoggerFactory.getLogger(GrayDriver.class);

    private final GrayReleases releases;
    private final HeldSteps held;
    private final DeliveryReports reports;
    private final GrayJudge judge;
    private final InstantSource clock;
    private final AuditLog audit;
    private final Turns promotions;
    private final Map<Kind, Counter> done = new EnumMap<>(Kind.class);
    private @Nullable Instant leadsSince;
    private volatile int running;

    /**
     * Creates the driver; nothing happens until {@link #round} is called.
     *
     * @param clock compared with the times of steps
     * @param threads run the promotions, which may wait for a Git host
     */
    public GrayDriver(GrayReleases releases, DeliveryReports reports, GrayJudge judge, InstantSource clock,
            AuditLog audit, Executor threads, MeterRegistry meters) {
        this.promotions = Turns.oneOfEachHost(threads, clock);
        this.releases = releases;
        this.held = releases.heldSteps();
        this.reports = reports;
        this.judge = judge;
        this.clock = clock;
        this.audit = audit;
        for (Kind kind : List.of(Kind.ADVANCED, Kind.PROMOTED, Kind.ROLLED_BACK)) {
            done.put(kind, Counter.builder("roster.config.gray.steps")
                    .description("Automatic steps of gray releases: advanced, promoted or rolled_back")
                    .tag("step", kind.name().toLowerCase(Locale.ROOT)).register(meters));
        }
        Gauge.builder("roster.config.gray.running", this, driver -> driver.running)
                .description("Gray releases in progress; leader only").register(meters);
    }

    /** Evaluates every gray release. After a store failure it is retried in a later round. */
    public void round() {
        Instant now = clock.instant();
        Instant since = leadsSince;
        if (since == null) {
            since = now;
            leadsSince = now;
        }
        boolean settled = !now.isBefore(since.plus(SETTLE));
        List<List<GrayRelease>> groups = releases.running();
        List<GrayRelease> all = groups.stream().flatMap(List::stream).toList();
        running = all.size();
        ReleaseQueue queue = new ReleaseQueue(all, releases, reports, now);
        List<Operation> holds = new ArrayList<>();
        List<Turn> due = new ArrayList<>();
        for (List<GrayRelease> group : groups) {
            isolated(group.getFirst(), () -> look(group, clock.instant(), settled, queue, holds).ifPresent(due::add));
        }
        // A promotion that has ended meanwhile is not repeated, since the number of its release no longer matches.
        promotions.round(() -> due);
        held.commit(holds);
        held.retain(all);
    }

    private static void isolated(GrayRelease release, Runnable work) {
        try {
            work.run();
        } catch (GrayException | ConfigException | StoreException e) {
            log.debug("Gray release {} of {} will be evaluated again", release.version(), release.item(), e);
        } catch (RuntimeException e) {
            // An unexpected failure of one gray release must not block the others.
            log.error("Gray release {} of {} cannot be evaluated", release.version(), release.item(), e);
        }
    }

    /** To be called while this member is not the leader, so that {@link #SETTLE} counts from its next election. */
    public void reset() {
        leadsSince = null;
        running = 0;
        promotions.clear();
    }

    /**
     * Returns the group's promotion, if that is due.
     *
     * @param holds takes the changes of held steps, which are written together
     */
    private Optional<Turn> look(List<GrayRelease> group, Instant now, boolean settled, ReleaseQueue queue,
            List<Operation> holds) {
        boolean mayGoOn = settled && queue.admits(group);
        boolean due = mayGoOn;
        Map<GrayRelease, ItemSubscribers> clients = new HashMap<>();
        Set<ItemKey> idle = new HashSet<>();
        Map<ItemKey, String> remarks = new HashMap<>();
        Map<ItemKey, String> failures = new HashMap<>();
        Map<ItemKey, String> pauses = new HashMap<>();
        for (GrayRelease release : group) {
            Trial trial = held.trial(release);
            clients.put(release, trial.clients());
            Count count = trial.count();
            rejectedRotation(release, count).ifPresent(rotation -> pauses.put(release.item(),
                    cut("Applications reject the rotation of " + String.join(", ", rotation.references()))));
            suspectRotation(release, count, now).ifPresent(rotation -> pauses.putIfAbsent(release.item(),
                    cut("Applications are unhealthy after the rotation of "
                            + String.join(", ", rotation.references()))));
            String fault = pauses.containsKey(release.item()) ? null : fault(trial);
            GrayJudge.Ruling ruling = fault == null
                    ? judge.judge(trial)
                    : new GrayJudge.Ruling(fault, true, false, null);
            if (ruling.failure() != null) {
                failures.put(release.item(), cut(ruling.failure()));
            }
            Optional<Operation> hold = release.plan().automatic() ? held.update(trial, now, settled) : Optional.empty();
            hold.ifPresent(holds::add);
            if (ruling.idle()) {
                idle.add(release.item());
            }
            GrayWarning.unreached(release, count, false)
                    .or(() -> GrayWarning.untried(release, count, false).filter(_ -> count.tried() == 0))
                    .map(GrayWarning::message)
                    .or(() -> Optional.ofNullable(ruling.verdict()))
                    .ifPresent(remark -> remarks.put(release.item(), cut(remark)));
            // A first trial restarts the bake time, and is not stored yet.
            due &= release.plan().automatic() && release.status() == Status.RUNNING && !now.isBefore(trial.baked())
                    && hold.isEmpty() && !trial.holds() && !ruling.holds();
        }
        if (!failures.isEmpty()) {
            act(group.stream().filter(one -> failures.containsKey(one.item())).findFirst().orElseThrow(),
                    Kind.ROLLED_BACK, failures);
            return Optional.empty();
        }
        GrayRelease first = group.getFirst();

        if (!pauses.isEmpty() && first.status() == Status.RUNNING) {
            act(first, Kind.PAUSED, pauses);
            return Optional.empty();
        }
        List<GrayRelease> widened = mayGoOn
                ? AudienceChoice.next(group, one -> Objects.requireNonNull(clients.get(one)), idle, now)
                : group;
        if (!widened.equals(group)) {
            releases.replace(first, widened);
        } else if (due && first.isAtLastStep()) {
            return Optional.of(new Turn(first.item(), first.item().namespace(),
                    () -> isolated(first, () -> act(first, Kind.PROMOTED, remarks))));
        } else if (due) {
            act(first, Kind.ADVANCED, remarks);
        }
        return Optional.empty();
    }

    /** Returns the rotation without whose rejections the errors would be within the limit. A rollback would not end those. */
    private Optional<Rotation> rejectedRotation(GrayRelease release, Count count) {
        int allowed = release.plan().maxErrorPercentage();
        if (!exceeds(count.failed(), count.fetched(), allowed)) {
            return Optional.empty();
        }
        return releases.lastRotation(release.item()).filter(rotation -> {
            // The revision is optional. Clients without one have errors on a version in use only after a rotation.
            Predicate<ItemReport> rejects = report -> report.hasOlderSecrets() || (report.revision() == 0
                    && report.fetched() == report.applied() && rotation.at().isAfter(release.startedAt()));
            List<ItemReport> failures = reports.failures(release.item());
            long others = failures.stream().filter(rejects.negate())
                    .filter(report -> report.fetched() == release.version()).count();
            return failures.stream().anyMatch(rejects) && !exceeds((int) others, count.fetched(), allowed);
        });
    }

    /** Returns the rotation that may have made its instances unhealthy. The instances without its version tell the two causes apart. */
    private Optional<Rotation> suspectRotation(GrayRelease release, Count count, Instant now) {
        if (!exceeds(count.unhealthy(), count.clients(), release.plan().maxUnhealthyPercentage())
                || exceeds(count.failed(), count.fetched(), release.plan().maxErrorPercentage())) {
            return Optional.empty();
        }
        Count others = reports.count(release.item(), release.baseVersion());
        if (others.clients() == 0) {
            return Optional.empty();
        }
        // At least half the share, so that one instance that is down for another reason excuses nothing.
        boolean failAlike = 2L * others.unhealthy() * count.clients() >= (long) count.unhealthy() * others.clients();
        return reports.lastRotationForClients(release.item(),
                (failAlike ? release.startedAt() : now).minus(ROTATION_LAG));
    }

    /** Returns the reason to roll a gray release back, null if there is none. */
    private @Nullable String fault(Trial trial) {
        GrayRelease release = trial.release();
        Count count = trial.count();
        GrayPlan plan = release.plan();
        if (exceeds(count.failed(), count.fetched(), plan.maxErrorPercentage())) {
            String example = reports.findFailure(release.item(), release.version()).map(found -> "; " + found)
                    .orElse("");
            return cut(count.failed() + " of " + count.fetched() + " applications that have fetched it report errors,"
                    + " allowed are " + plan.maxErrorPercentage() + " %" + example);
        }
        List<Adoption.Client> crashed = trial.crashed();
        int unreported = (int) crashed.stream().filter(one -> one.report().applied() != release.version()).count();
        int unhealthy = Math.max(count.unhealthy() + unreported, crashed.size());
        if (exceeds(unhealthy, count.clients() + unreported, plan.maxUnhealthyPercentage())) {
            return unhealthy + " of " + (count.clients() + unreported) + " applications that run with it are unhealthy,"
                    + " allowed are " + plan.maxUnhealthyPercentage() + " %"
                    + (crashed.isEmpty() ? "" : "; " + crashed.getFirst().id() + " has crashed");
        }
        return null;
    }

    private static boolean exceeds(int part, int whole, int percentage) {
        return part * 100L > (long) whole * percentage;
    }

    private static String cut(String text) {
        return text.length() <= MAX_DETAIL_CHARACTERS ? text : text.substring(0, MAX_DETAIL_CHARACTERS);
    }

    private void act(GrayRelease release, Kind kind, Map<ItemKey, String> details) {
        var act = new AuditContext.Act(new Caller(release.startedBy(), Role.EDITOR, Caller.Means.NONE, ADDRESS, null),
                "config.gray-release-" + kind.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                Map.of("namespace", release.item().namespace().value(), "item", release.item().name().value(),
                        "version", Long.toString(release.version()), "startedBy", release.startedBy()),
                null);
        var _ = AuditContext.asStep(act.caller(),
                kind == Kind.ROLLED_BACK ? WritePriority.INCIDENT : WritePriority.ORDINARY,
                () -> releases.apply(release.item(),
                        release.version(), release.number(), GrayEvent.AUTOMATIC, kind, details));
        Counter counter = done.get(kind);
        if (counter != null) {
            counter.increment();
        }
        audit.record(SELF, act.action(), act.target(), "done");
        if (kind == Kind.ROLLED_BACK) {
            log.warn("Gray release {} of {} is rolled back: {}", release.version(), release.item(),
                    details.get(release.item()));
        } else {
            log.info("Gray release {} of {} is {}", release.version(), release.item(),
                    kind.name().toLowerCase(Locale.ROOT));
        }
    }
}
