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
 * Has the leader take a backup when one is due or asked for, and every member know how that goes.
 *
 * <p>The storage says which backups there are. Members also pass on what they remember, because each may have a folder of its own, and
 * failures leave nothing in a storage. {@link #round} is called by one thread, which alone waits for the storage; all else by any.
 */
public final class BackupScheduler {
    private static final Logger log = LoggerFactory.getLogger(BackupScheduler.class);
    private static final String REPORT = "backups/report";
    private static final String REQUEST = "backups/request";

    /** The leader lists the storage so often, so that a dead one is known before a backup is due. */
    private static final Duration LIST_EVERY = Duration.ofMinutes(1);

    private static final Duration FOLLOW_EVERY = Duration.ofSeconds(2);

    /** A former leader is given so long to finish its backup. One whose disk hangs must not hold up the others for ever. */
    private static final Duration PATIENCE = Duration.ofMinutes(15);

    /** Clocks of members may differ by so much. What is dated later is of a wrong clock, and must not put off the next backup. */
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

    // For the thread of rounds.
    private Instant lookedAt = Instant.MIN;
    private long lookedInTerm = -1;

    /** Begins nothing yet. */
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

    /** Begins to answer the other members. */
    public void open() {
        peers.answer(REPORT, _ -> own().encode());
        peers.answer(REQUEST, _ -> {
            requested.set(true);
            return own().encode();
        });
    }

    /** Returns what was set. */
    public BackupPlan plan() {
        return plan;
    }

    /**
     * How backups go.
     *
     * @param nextRun when the next attempt begins, null without a schedule
     * @param overdue for how long a verified backup has been owed
     */
    public record Status(BackupReport report, @Nullable Instant nextRun, Duration overdue) {}

    /** Returns what the leader says, or what this member remembers if none answers within two seconds. */
    public Status status() {
        return statusOf(otherLeader().flatMap(leader -> ask(leader, REPORT).join()).orElseGet(this::own));
    }

    /**
     * Has the leader take a backup soon. Requests that come before it begins are answered by the same one.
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

    /** Does what has to be done now, which may be a whole backup. To be called about once a second. */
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
        // A request that has reached this member as it ceased to lead is passed on.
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

    /** Under the lock that its report takes: a successor who asks either learns that it runs, or it does not. */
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
            run = runner.run(archive, plan.retention(), id, member, before == null ? 0 : before.failures());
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

    /** What another member has done counts only if its backups go to the same place. */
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
        // The clock was set back: what it has dated before would put off every backup until it is there again.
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

    /** Empty from a member that is away, keeps no backups, or is of a version that does not. */
    private CompletableFuture<Optional<BackupReport>> ask(String member, String subject) {
        return peers.ask(member, subject, new byte[0]).thenApply(answer -> Optional.of(BackupReport.decode(answer)))
                .exceptionally(_ -> Optional.empty());
    }
}
