package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Caller;
import dev.roster.server.store.BackupReader.BackupHeader;
import dev.roster.server.store.BackupWriter;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Lease;
import dev.roster.server.store.Lease.LeaseStatus;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyLeasesTest extends KeysFixture {

    @Test
    void keysLiveAsLongAsTheirLeaseIsKeptAlive() {
        LeaseId lease = grant(0);
        commit(putting("a", lease));
        pass(TTL.minusSeconds(1));

        assertThat(await(leases.keepAlive(ADMIN, TREE, lease))).contains(TTL);
        pass(TTL.minusSeconds(1));
        assertThat(await(leases.status(ADMIN, TREE, lease, true)))
                .contains(new LeaseStatus(new Lease(lease, TTL), Duration.ofSeconds(1), List.of(Key.of("a"))));
        pass(Duration.ofSeconds(1));
        assertThat(store.view().count(KeyRange.ALL)).isZero();
        assertThat(await(leases.keepAlive(ADMIN, TREE, lease))).isEmpty();
    }

    @Test
    void leasesOfOthersDoNotExistAndCannotBeTakenOver() {
        LeaseId ofInstance = await(store.grant(new GrantLease(new LeaseId(7), TTL))).id();
        LeaseId ofOtherTree = await(leases.grant(ADMIN, OTHER, new LeaseId(-8), TTL)).id();

        for (LeaseId lease : List.of(ofInstance, ofOtherTree)) {
            assertThatThrownBy(() -> grant(lease.value())).isInstanceOf(LeaseExistsException.class);
            assertThatThrownBy(() -> commit(putting("a", ""), putting("b", lease)))
                    .isInstanceOf(LeaseNotFoundException.class).hasMessage("no lease " + lease);
            assertThatThrownBy(() -> await(leases.revoke(ADMIN, TREE, lease)))
                    .isInstanceOf(LeaseNotFoundException.class);
            assertThat(await(leases.keepAlive(ADMIN, TREE, lease))).isEmpty();
            assertThat(await(leases.status(ADMIN, TREE, lease, true))).isEmpty();
        }
        assertThat(all()).isEmpty();
        assertThat(await(leases.list(ADMIN, TREE))).isEmpty();
        assertThat(store.leases()).hasSize(2);
    }

    @Test
    void aPutThatIsUnderWayDoesNotReachTheNextOwnerOfAnId() {
        LeaseId lease = grant(1);

        hold();
        var _ = store.revoke(new RevokeLeases(List.of(lease)));
        var _ = leases.grant(ADMIN, OTHER, lease, TTL);
        var late = keys.commit(ADMIN, TREE, Txn.of(putting("a", lease)));
        release();

        assertThatThrownBy(() -> await(late)).isInstanceOf(LeaseNotFoundException.class);
    }

    @Test
    void aKeepAliveWaitsForAGrantThatThisMemberHasNotApplied() {
        LeaseId lease = new LeaseId(1);

        hold();
        var _ = store.grant(new GrantLease(lease, TTL));
        var _ = store.commit(Txn.of(LeaseMarker.put(TREE, lease)));
        var kept = leases.keepAlive(ADMIN, TREE, lease);
        release();

        assertThat(await(kept)).contains(TTL);
    }

    @Test
    void aLeaseIsProtectedByTheRightsOnItsKeys() {
        Caller team = granted("application kv/a*");
        LeaseId lease = grant(1);
        commit(team, putting("a", lease));
        commit(putting("hidden", lease));

        assertThatThrownBy(() -> commit(team, putting("a2", lease))).isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> await(leases.revoke(team, TREE, lease))).isInstanceOf(ForbiddenException.class);
        assertThatThrownBy(() -> await(leases.status(team, TREE, lease, true))).isInstanceOf(ForbiddenException.class)
                .hasMessageNotContaining("hidden");
        assertThatThrownBy(() -> await(leases.grant(granted("reader kv"), TREE, LeaseId.NONE, TTL)))
                .isInstanceOf(ForbiddenException.class);
    }

    @Test
    void boundsTheKeysThatAreCheckedForEachPut() {
        LeaseId lease = grant(1);
        fill(KeyLimits.MAX_CHECKED_LEASE_KEYS / 1000, lease);
        commit(putting("k", lease));

        assertThatThrownBy(() -> commit(granted("application kv/k*"), putting("kk", lease)))
                .isInstanceOf(InvalidArgumentException.class).hasMessageStartingWith("lease");
    }

    @Test
    void acceptsTimesToLiveWithinItsLimitsOnly() {
        await(leases.grant(ADMIN, TREE, LeaseId.NONE, GrantLease.MAX_TTL));
        for (Duration ttl : List.of(Duration.ofMillis(999), GrantLease.LONGEST_TTL.plusSeconds(1))) {
            assertThatThrownBy(() -> await(leases.grant(ADMIN, TREE, LeaseId.NONE, ttl)))
                    .isInstanceOf(InvalidArgumentException.class).hasMessageContaining("1 to 9000000000 seconds");
        }

        await(leases.grant(ADMIN, TREE, LeaseId.NONE, GrantLease.LONGEST_TTL));
    }

    @Test
    void aBackupBringsKeysWithTheirLeasesAndEndsWatches() throws IOException {
        LeaseId lease = await(leases.grant(ADMIN, TREE, LeaseId.NONE, GrantLease.LONGEST_TTL)).id();
        commit(putting("a", lease));
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        BackupWriter.write(new DataOutputStream(backup), new BackupHeader("test", keys.revision(), clock.instant()),
                store.dataVersion(), store.view(), store.leases(), Key.of("parts/"));
        await(leases.revoke(ADMIN, TREE, lease));
        assertThat(quota.usage(ADMIN, SHOP).keys()).isZero();
        KeyWatch watch = watches.open(ADMIN, TREE, KeyRange.ALL, 0, () -> {});

        await(store.commit(Txn.of(new PutKey(Key.of("parts/1"), Value.of(backup.toByteArray())))));
        await(store.restore(new Restore(Key.of("parts/"), false, putting("mark", ""))));

        assertThat(all()).containsExactly("a=");
        assertThat(await(leases.keepAlive(ADMIN, TREE, lease))).contains(GrantLease.LONGEST_TTL);
        assertThat(replicator.stateMachine().isPunctual(lease)).isTrue();
        assertThat(quota.usage(ADMIN, SHOP).keys()).isEqualTo(2);
        assertThatThrownBy(() -> watch.poll(1)).isInstanceOf(RevisionCompactedException.class);
    }
}
