package dev.roster.server.lifecycle;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.CommandResult.LeaseGranted;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a new cluster at the newest data version. A cluster is new while its store has never been written. Writes are
 * rejected until the version is settled, so a crash during the first start cannot make it look like an upgraded one.
 *
 * <p>A cluster that starts from a backup, with an older member, or with one that stays down, counts as upgraded.
 * Thread-safe.
 */
public final class InitialDataVersion {

    /** How long to wait for a member that is down, or for one that reports no version, as the first release does. */
    static final Duration SILENCE = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(InitialDataVersion.class);

    private final Store store;
    private final InstantSource clock;
    private volatile boolean settled;
    private @Nullable Instant silentSince;
    private @Nullable Instant downSince;
    private List<String> awaited = List.of();

    /** @param seeded whether this member has a backup to start from */
    public InitialDataVersion(Store store, boolean seeded, InstantSource clock) {
        this.store = store;
        this.settled = seeded;
        this.clock = clock;
    }

    /** Returns the store for all other writers. */
    public Store guardedStore() {
        return new ForwardingStore(store) {
            @Override
            public CompletableFuture<TxnResult> commit(Txn txn) {
                return isSettled() ? super.commit(txn) : unavailable();
            }

            @Override
            public CompletableFuture<LeaseGranted> grant(GrantLease command) {
                return isSettled() ? super.grant(command) : unavailable();
            }

            @Override
            public CompletableFuture<LeaseGranted> grantWithNext(GrantLease command) {
                return isSettled() ? super.grantWithNext(command) : unavailable();
            }
        };
    }

    private static <T> CompletableFuture<T> unavailable() {
        return CompletableFuture.failedFuture(new StoreUnavailableException(Duration.ofSeconds(1)));
    }

    /** Returns whether the cluster has the version that it starts with. */
    public boolean isSettled() {
        if (!settled && (store.view().revision().isAfter(Revision.ZERO) || !store.leases().isEmpty()
                || !DataVersion.NEWEST.isAfter(store.dataVersion()))) {
            settled = true;
        }
        return settled;
    }

    /** Makes one attempt, and returns whether the version is settled. The store throws while there is no leader. */
    public synchronized boolean settle(ClusterView cluster) {
        if (!isSettled()) {
            // The local store is also empty before a member has caught up.
            Outcome.await(store.linearizableView());
        }
        if (!isSettled()) {
            try {
                // An older founder proposes its own newest version. Do the same, whichever member comes first.
                DataVersion common = versions(cluster.state().members()).filter(DataVersion::needsFinalizing)
                        .reduce(DataVersion.NEWEST, (one, other) -> one.isAfter(other) ? other : one);
                Outcome.await(store.agreeOn(common));
                if (!common.isAfter(store.dataVersion())) {
                    settled = true;
                }
            } catch (DataVersionUnknownException e) {
                awaitOrGiveUp(e.members(), cluster.state().members());
            }
        }
        return isSettled();
    }

    private static Stream<DataVersion> versions(List<ClusterMember> members) {
        return members.stream().map(ClusterMember::dataVersion).filter(Objects::nonNull).map(DataVersion::new);
    }

    private void awaitOrGiveUp(List<String> missing, List<ClusterMember> members) {
        Instant now = clock.instant();
        boolean silent = members.stream().anyMatch(member -> member.reachable() && member.dataVersion() == null);
        silentSince = silent ? Objects.requireNonNullElse(silentSince, now) : null;
        boolean down = members.stream().anyMatch(member -> !member.reachable());
        downSince = down ? Objects.requireNonNullElse(downSince, now) : null;
        boolean older = versions(members).anyMatch(DataVersion.SCALE::isAfter);
        if (older || (silentSince != null && !now.isBefore(silentSince.plus(SILENCE)))) {
            log.info("The new cluster has older members: {}. Upgrade them, then run 'bin/roster cluster finalize'",
                    missing);
            settled = true;
        } else if (downSince != null && !now.isBefore(downSince.plus(SILENCE))) {
            log.warn("The new cluster starts without {}. When all members are up, run 'bin/roster cluster finalize'",
                    missing);
            settled = true;
        } else if (!missing.equals(awaited)) {
            awaited = missing;
            log.info("Waiting for {}: a new cluster needs all members to agree on its data version", missing);
        }
    }
}
