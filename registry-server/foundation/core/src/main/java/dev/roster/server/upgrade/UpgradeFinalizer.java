package dev.roster.server.upgrade;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends an upgrade: saves a backup, and raises the data version, after which the previous release can no longer read the
 * data. A crash between the two only repeats the backup. Thread-safe.
 */
public final class UpgradeFinalizer {
    private static final Logger log = LoggerFactory.getLogger(UpgradeFinalizer.class);
    private static final Caller ITSELF = new Caller("(upgrade)", Role.ADMIN, Caller.Means.NONE, "(upgrade)", null);

    private final Store store;
    private final ClusterView cluster;
    private final UpgradeBackup backup;
    private final AuditLog audit;
    private final Duration delay;
    private final BooleanSupplier rollingBack;
    private final InstantSource clock;
    private volatile @Nullable Instant healthySince;
    private volatile Instant postponedUntil = Instant.MIN;

    /**
     * @param delay how long all members must have been healthy on this release
     * @param rollingBack whether a rollback has been announced, whose first member may not have stopped yet
     */
    public UpgradeFinalizer(Store store, ClusterView cluster, UpgradeBackup backup, AuditLog audit, Duration delay,
            BooleanSupplier rollingBack, InstantSource clock) {
        this.store = store;
        this.cluster = cluster;
        this.backup = backup;
        this.audit = audit;
        this.delay = delay;
        this.rollingBack = rollingBack;
        this.clock = clock;
    }

    /** Keeps this member from finalizing by itself for a time, which replaces any that was given before. */
    public void postpone(Duration time) {
        postponedUntil = clock.instant().plus(time);
    }

    /** Returns when this member finalizes the upgrade if it leads and all stay healthy. */
    public Optional<Instant> due() {
        return Optional.ofNullable(healthySince).filter(_ -> !cluster.state().isFinalized())
                .map(since -> Collections.max(List.of(since.plus(delay), postponedUntil)));
    }

    private boolean isPostponed() {
        return rollingBack.getAsBoolean() || clock.instant().isBefore(postponedUntil);
    }

    /** Finalizes the upgrade if the time has come. Every member calls it about once a second; only the leader acts. */
    public synchronized void round() {
        ClusterState state = cluster.state();
        if (!store.dataVersion().equals(DataVersion.PREVIOUS) || !state.isReady() || rollingBack.getAsBoolean()
                || obstacle(state, false).isPresent()) {
            healthySince = null;
            return;
        }
        if (healthySince == null) {
            healthySince = clock.instant();
            log.warn("The upgrade finalizes itself at {} if all members stay healthy. The previous release can then no"
                    + " longer open the data; see docs/operating/upgrade.md", due().orElse(null));
        }
        if (!state.isLedByMember() || due().filter(due -> !clock.instant().isBefore(due)).isEmpty()) {
            return;
        }
        healthySince = null;
        try {
            finalizeUnless(this::isPostponed, true, false).ifPresent(file -> audit.record(ITSELF, "cluster.finalize",
                    Map.of("backup", state.member() + ":" + file), AuditLog.DONE));
        } catch (ProblemException e) {
            log.warn("The upgrade is not finalized. {}", e.report().detail());
        }
    }

    /**
     * Finalizes the upgrade now, unless that is done. Blocks.
     *
     * @param skipUnhealthy whether members that are unreachable or stalled may be left out; they can return only with
     *     this release
     * @return the backup, if it has saved one
     */
    public synchronized Optional<Path> finalizeNow(boolean withBackup, boolean skipUnhealthy) {
        return finalizeUnless(() -> false, withBackup, skipUnhealthy);
    }

    private Optional<Path> finalizeUnless(BooleanSupplier postponed, boolean withBackup, boolean skipUnhealthy) {
        Outcome.await(store.linearizableView());
        if (cluster.state().isFinalized()) {
            return Optional.empty();
        }
        requireNoObstacle(skipUnhealthy);
        try {
            Optional<Path> saved = withBackup ? backup.saveBefore(DataVersion.NEWEST) : Optional.empty();
            try {
                // A backup takes a while, in which an operator may have begun to go back.
                requireNoObstacle(skipUnhealthy);
                if (postponed.getAsBoolean()) {
                    throw conflict("It has been postponed");
                }
                Outcome.await(store.agreeOn(DataVersion.NEWEST, skipUnhealthy));
            } catch (ProblemException | DataVersionUnknownException e) {
                // It would later be taken for the backup of a finalized upgrade.
                if (saved.isPresent()) {
                    Files.delete(saved.get());
                }
                throw e;
            }
            log.info("The upgrade is finalized{}",
                    saved.map(file -> ". The previous release can restore the backup " + file).orElse(""));
            return saved;
        } catch (IOException | RevisionCompactedException e) {
            throw conflict("The backup cannot be saved: " + e.getMessage()
                    + ". To do without it, run 'bin/roster cluster finalize --no-backup'");
        }
    }

    private void requireNoObstacle(boolean skipUnhealthy) {
        obstacle(cluster.state(), skipUnhealthy).ifPresent(obstacle -> {
            throw conflict(obstacle);
        });
    }

    /** Read replicas come and go, so only those that are there count. */
    private static Optional<String> obstacle(ClusterState state, boolean skipUnhealthy) {
        String older = names(state,
                member -> member.dataVersion() != null && member.dataVersion() < DataVersion.NEWEST.number());
        if (!older.isEmpty()) {
            return Optional.of("These members run an older release: " + older + ". Upgrade them first");
        }
        String unhealthy = names(state, member -> member.reachable()
                ? member.stalled() || member.dataVersion() == null
                : !member.replica());
        if (skipUnhealthy || (unhealthy.isEmpty() && state.disagreement() == null)) {
            return Optional.empty();
        }
        return Optional.of((unhealthy.isEmpty()
                ? "The members' data differs"
                : "These members are unreachable or stalled: " + unhealthy)
                + ". Repair that, or run 'bin/roster cluster finalize --skip-unhealthy'");
    }

    private static String names(ClusterState state, Predicate<ClusterMember> condition) {
        return state.members().stream().filter(condition).map(ClusterMember::id).collect(Collectors.joining(", "));
    }

    private static ProblemException conflict(String detail) {
        return new ProblemException(ProblemReport.of(ProblemKind.CONFLICT, detail));
    }
}
