package dev.roster.server.security.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.roster.server.fixture.Callers;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class AuditedStoreTest extends AuditFixture {
    private static final Txn PUT = Txn.of(new PutKey(THING, Value.of("v")));

    @Test
    void refusesChangesForWhichNobodyHasSaidWhetherTheyNeedAnEntry() {
        LeaseId lease = new LeaseId(1);
        Txn otherwise = new Txn(List.of(), List.of(), List.of(new DeleteKeys(KeyRange.of(THING), false)));

        for (Runnable change : List.<Runnable>of(() -> store.commit(PUT), () -> store.commit(otherwise),
                () -> store.commit(Txn.of(otherwise)),
                () -> store.grant(new GrantLease(lease, Duration.ofSeconds(10))),
                () -> store.revoke(new RevokeLeases(List.of(lease))))) {
            assertThatIllegalStateException().isThrownBy(change::run)
                    .withMessageContaining("This thread changes the store without an audit context");
        }
        assertThat(store.view().find(THING)).isEmpty();
        assertThat(store.leases()).isEmpty();
    }

    @Test
    void readsWithoutAnyWord() {
        assertThat(Outcome.await(store.commit(Txn.of(new ReadKeys(KeyRange.of(THING), 1)))).succeeded()).isTrue();
    }

    @Test
    void storesAChangeThatNeedsNoEntryWithoutOne() {
        AuditContext.beginWithoutEntry();
        Outcome.await(store.commit(PUT));

        assertThat(store.view().find(THING)).isPresent();
        assertThat(pending()).isZero();
    }

    @Test
    void otherThreadsActForWhomeverTheyWereAsked() throws Exception {
        AuditContext.begin(Callers.of(Role.EDITOR), "thing.put", Map.of(), null);
        Callable<Object> carried = AuditContext.carried(() -> Outcome.await(store.commit(PUT)));
        AuditContext.end();

        carried.call();

        assertThat(pending()).isOne();
        assertThatIllegalStateException().as("nothing is left behind").isThrownBy(() -> store.commit(PUT));
    }

    @Test
    void whatIsDoneInBetweenLeavesTheRestAsItWas() {
        AuditContext.Act act = AuditContext.begin(Callers.of(Role.EDITOR), "thing.put", Map.of(), null);

        AuditContext.outside(() -> Outcome.await(store.commit(PUT)));
        assertThat(pending()).isZero();
        AuditContext.during(new AuditContext.Act(ADMIN, "other", Map.of(), null),
                () -> Outcome.await(store.commit(PUT)));

        assertThat(AuditContext.current()).containsSame(act);
        assertThat(pending()).isOne();
    }

    @Test
    void addsOneEntryToTheBranchThatRunsAndHidesItsResult() {
        Txn nested = Txn.of(new PutKey(Key.of("other"), Value.of("v")));
        AuditContext.Act act = AuditContext.begin(ADMIN, "thing.put", Map.of(), null);

        TxnResult result = Outcome
                .await(store.commit(new Txn(List.of(Compare.exists(THING)), List.of(PUT), List.of(PUT, nested))));

        assertThat(result.succeeded()).isFalse();
        assertThat(result.results()).hasSize(2).hasOnlyElementsOfType(TxnResult.class);
        assertThat(pending()).isOne();
        assertThat(act.isStored()).isTrue();
    }

    @Test
    void addsNoEntryWhenTheBranchThatRunsOnlyReads() {
        AuditContext.Act act = AuditContext.begin(ADMIN, "thing.put", Map.of(), null);

        Outcome.await(store.commit(new Txn(List.of(), List.of(new ReadKeys(KeyRange.of(THING), 1)), List.of(PUT))));

        assertThat(pending()).isZero();
        assertThat(act.isStored()).isFalse();
    }

    @Test
    void leavesTheEntryToTheEdgeWhenNestedOperationsFillTheTransaction() {
        Txn full = Txn
                .of(new Txn(List.of(), Collections.nCopies(Txn.MAX_OPERATIONS - 1, new DeleteKeys(THING)), List.of()));
        AuditContext.Act act = AuditContext.begin(ADMIN, "thing.delete", Map.of(), null);

        assertThat(Outcome.await(store.commit(full)).succeeded()).isTrue();
        assertThat(act.isStored()).isFalse();
    }

    private long pending() {
        return store.view().read(AuditKeys.PENDING, 10).keys().size();
    }
}
