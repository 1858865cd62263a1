package dev.roster.server.backup.schedule;

import dev.roster.server.backup.schedule.BackupReport.Run;
import dev.roster.server.backup.schedule.BackupReport.Stock;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.cluster.Peers;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes backups on the leader when they are due or requested, and shares their status with all members.
 *
 * <p>The storage is the source of truth for existing backups. Members also exchange what they remember, because each
 * may have its own folder and failures leave no trace in the storage. Call {@link #round} from one thread, the only one
 * that blocks on the storage; the rest is thread-safe.
 */
public final class BackupScheduler {
    private static final Logger log = LoggerFactory.getLogger(BackupScheduler.class);
    private static final String REPORT = "backups/report";
    private static final String REQUEST = "backups/request";

    /** How often the leader lists the storage, to detect an outage before a backup is due. */
    private static final Duration LIST_EVERY = Duration.ofMinutes(1);

    private static final Duration FOLLOW_EVERY = Duration.ofSeconds(2);

    /** How long a former leader gets to finish its backup; a hung disk must not block the others forever. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /** Tolerated clock skew. Later timestamps come from a wrong clock and must not delay the next backup. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    private final BackupPlan plan;
    private final Archive archive;
    private final BackupRunner runner;
    private final ClusterView cluster;
    private final Peers peers;
    private final InstantSource clock;
    private final AtomicBoolean requested = new AtomicBoolean();

    // Guarded by this.
    private Instant waitingSince;
    private @Nullable Instant newest;
    private @Nullable Run lastRun;
    private @Nullable Instant runningSince;
    private Stock stock = Stock.UNKNOWN;

    // Confined to the thread that calls round().
    private Instant lookedAt = Instant.MIN;
    private long lookedInTerm = -1;

    public BackupScheduler(BackupPlan plan, Archive archive, BackupRunner runner, ClusterView cluster, Peers peers,
            InstantSource clock) {
        this.plan = plan;
        this.archive = archive;
        this.runner = runner;
        this.cluster = cluster;
        this.peers = peers;
        this.clock = clock;
        this.waitingSince = clock.instant();
    }

    /** Registers the handlers for requests from other members. */
    public void open() {
        peers.answer(REPORT, _ -> own().encode());
        peers.answer(REQUEST, _ -> {
            requested.set(true);
            return own().encode();
        });
    }

    public BackupPlan plan() {
        return plan;
    }

    /**
     * The status of scheduled backups.
     *
     * @param nextRun when the next attempt begins, null without a schedule
     * @param overdue how long a verified backup has been overdue
     */
    public record Status(BackupReport report, @Nullable Instant nextRun, Duration overdue) {}

    /** Returns the leader's status, or this member's own if no leader responds within two seconds. */
    public Status status() {
        return statusOf(otherLeader().flatMap(leader -> ask(leader, REPORT).join()).orElseGet(this::own));
    }

    /**
     * Asks the leader for a backup. Requests that arrive before it starts share one backup.
     *
     * @throws StoreUnavailableException if there is no leader, or it does not take the request
     */
    public Status request() {
        if (cluster.state().isLedByMember()) {
            requested.set(true);
            return statusOf(own());
        }
        return statusOf(otherLeader().flatMap(leader -> ask(leader, REQUEST).join())
                .orElseThrow(() -> new StoreUnavailableException(Duration.ofSeconds(1))));
    }

    private Status statusOf(BackupReport report) {
        return new Status(report, plan.nextRun(report).orElse(null), overdue(report));
    }

    Duration overdue() {
        return overdue(own());
    }

    private Duration overdue(BackupReport report) {
        return plan.due(report).map(due -> Duration.between(due, clock.instant())).filter(Duration::isPositive)
                .orElse(Duration.ZERO);
    }

    synchronized BackupReport own() {
        return new BackupReport(archive.location(), waitingSince, newest, lastRun, runningSince, requested.get(),
                stock);
    }

    /** Runs whatever is due, possibly a whole backup. Call it about once a second. */
    public void round() {
        ClusterState state = cluster.state();
        String id = state.cluster();
        if (!state.isReady() || id == null) {
            return;
        }
        if (!state.isLedByMember()) {
            follow(state);
        } else if (requested.get() || isDue() || isTimeToLook(state, LIST_EVERY)) {
            lead(state, id);
        }
    }

    private void follow(ClusterState state) {
        // Forward a request that arrived just as this member lost leadership.
        boolean passOn = requested.get();
        if (passOn || isTimeToLook(state, FOLLOW_EVERY)) {
            markLooked(state);
            otherLeader().flatMap(leader -> ask(leader, passOn ? REQUEST : REPORT).join()).ifPresent(report -> {
                requested.compareAndSet(passOn, false);
                learn(report);
                if (report.location().equals(archive.location())) {
                    keep(report.stock());
                }
            });
        }
    }

    private void lead(ClusterState state, String id) {
        List<BackupReport> others = peers.others().stream().map(member -> ask(member, REPORT)).toList().stream()
                .flatMap(answer -> answer.join().stream()).toList();
        others.forEach(this::learn);
        if (others.stream().map(BackupReport::runningSince)
                .anyMatch(since -> since != null && since.plus(PATIENCE).isAfter(clock.instant()))) {
            return;
        }
        markLooked(state);
        list(id);
        if ((requested.get() || isDue()) && begin()) {
            run(id, state.member());
        }
    }

    /** Shares the report's lock, so either a new leader sees the run in the report, or the run never starts. */
    private synchronized boolean begin() {
        if (!cluster.state().isLedByMember()) {
            return false;
        }
        runningSince = clock.instant();
        requested.set(false);
        return true;
    }

    private void run(String id, String member) {
        Run before = own().lastRun();
        Run run = null;
        try {
            run = runner.run(archive, plan.retention(), id, member, before == null ? 0 : before.failures(),
                    plan.schedule() != null && !isDue());
            if (run.backup() != null) {
                list(id);
            }
        } finally {
            end(run);
        }
    }

    private synchronized void end(@Nullable Run run) {
        runningSince = null;
        if (run != null) {
            lastRun = run;
            if (run.backup() != null) {
                noteBackup(run.began());
            }
        }
    }

    private void list(String id) {
        try {
            List<KeptBackup> own = archive.list().stream()
                    .filter(backup -> backup.name().cluster().equals(BackupName.shortId(id))).toList();
            own.stream().filter(KeptBackup::isVerified).forEach(backup -> noteBackup(backup.name().time()));
            keep(Stock.of(own, peers.self()));
        } catch (IOException e) {
            Stock known = own().stock();
            if (known.problem() == null) {
                log.warn("The backups in {} can't be listed: {}", archive.location(), Archive.explain(e));
            }
            keep(known.failing(Archive.explain(e)));
        }
    }

    private synchronized void keep(Stock found) {
        stock = found;
    }

    private synchronized void noteBackup(Instant taken) {
        if (!isAhead(taken) && (newest == null || taken.isAfter(newest) || isAhead(newest))) {
            newest = taken;
        }
    }

    /** Merges another member's report, if its backups go to the same location. */
    private synchronized void learn(BackupReport report) {
        if (!report.location().equals(archive.location())) {
            return;
        }
        if (report.waitingSince().isBefore(waitingSince)) {
            waitingSince = report.waitingSince();
        }
        Instant taken = report.newest();
        if (taken != null) {
            noteBackup(taken);
        }
        Run run = report.lastRun();
        if (run != null && !isAhead(run.ended()) && (lastRun == null || run.ended().isAfter(lastRun.ended()))) {
            lastRun = run;
        }
    }

    private synchronized boolean isDue() {
        // The clock was set back: future timestamps would delay every backup until it catches up.
        if (newest != null && isAhead(newest)) {
            newest = null;
        }
        if (lastRun != null && isAhead(lastRun.ended())) {
            lastRun = null;
        }
        if (isAhead(waitingSince)) {
            waitingSince = clock.instant();
        }
        return plan.nextRun(own()).filter(next -> !next.isAfter(clock.instant())).isPresent();
    }

    private boolean isAhead(Instant time) {
        return time.isAfter(clock.instant().plus(SKEW));
    }

    private boolean isTimeToLook(ClusterState state, Duration every) {
        Instant now = clock.instant();
        return state.term() != lookedInTerm || now.isBefore(lookedAt) || !now.isBefore(lookedAt.plus(every));
    }

    private void markLooked(ClusterState state) {
        lookedAt = clock.instant();
        lookedInTerm = state.term();
    }

    private Optional<String> otherLeader() {
        ClusterState state = cluster.state();
        return Optional.ofNullable(state.leader()).filter(_ -> !state.isLedByMember());
    }

    /** Empty if the member is unreachable, has no backup storage, or runs a version without scheduled backups. */
    private CompletableFuture<Optional<BackupReport>> ask(String member, String subject) {
        return peers.ask(member, subject, new byte[0]).thenApply(answer -> Optional.of(BackupReport.decode(answer)))
                .exceptionally(_ -> Optional.empty());
    }
}
