package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.kv.KeyException.NotLeaderException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyElectionsTest extends KeysFixture {

    private static final Key JOB = Key.of("job/");

    private CompletableFuture<KeyElections.Won> lock(LeaseId lease) {
        return elections.campaign(ADMIN, TREE, JOB, lease, null);
    }

    @Test
    void isWonInTheOrderOfArrivalAndWhoLeavesLetsNobodyAhead() {
        var first = lock(grant(0xc));
        var second = lock(grant(0xb));
        var third = lock(grant(0xa));
        assertThat(text(await(first).key())).isEqualTo("job/c=");

        second.cancel(false);
        assertThat(all()).containsExactly("job/a=", "job/c=");
        assertThat(third).isNotDone();
        delete("job/c");

        assertThat(third).isCompleted();
        assertThat(openWatches()).isZero();
    }

    @Test
    void whoLosesItsLeaseTogetherWithTheHolderDoesNotWin() {
        await(lock(grant(1)));
        var waiting = lock(grant(2));

        pass(TTL);

        assertThatThrownBy(() -> await(waiting)).isInstanceOf(LeaseNotFoundException.class);
        assertThatThrownBy(() -> await(lock(new LeaseId(2)))).isInstanceOf(LeaseNotFoundException.class);
        assertThat(openWatches()).isZero();
    }

    @Test
    void givingUpEarlyLeavesNoKeyButKeepsALockThatWasHeld() {
        LeaseId holder = grant(1);
        LeaseId other = grant(2);
        KeyValue held = await(lock(holder)).key();

        hold();
        lock(holder).cancel(false);
        lock(other).cancel(false);
        release();

        assertThat(all()).containsExactly("job/1=");
        assertThat(await(lock(holder)).key()).isEqualTo(held);
    }

    @Test
    void aCallThatIsGivenUpLeavesTheLockToItsRepetition() {
        LeaseId lease = grant(1);

        hold();
        lock(lease).cancel(false);
        var repeated = lock(lease);
        release();

        assertThat(repeated).isCompleted();
        assertThat(lock(grant(2))).isNotDone();
    }

    @Test
    void aRepetitionThatIsGivenUpLeavesTheLineButNotALockWonMeanwhile() {
        await(lock(grant(1)));
        LeaseId second = grant(2);
        LeaseId third = grant(3);
        var winning = lock(second);
        var repeated = lock(second);
        var waiting = lock(third);

        hold();
        var _ = keys.commit(ADMIN, TREE, Txn.of(new DeleteKeys(Key.of("job/1"))));
        repeated.cancel(false);
        lock(third).cancel(false);
        release();

        assertThat(winning).isCompleted();
        assertThat(waiting).isCompletedExceptionally();
        assertThat(all()).containsExactly("job/2=");
        assertThat(openWatches()).isZero();
    }

    @Test
    void aRepeatedCampaignWritesOnlyAnotherValue() {
        LeaseId lease = grant(1);

        assertThat(Stream.of("one", "one", "two")
                .map(value -> await(elections.campaign(ADMIN, TREE, JOB, lease, Value.of(value))).key().version()))
                .containsExactly(1L, 1L, 2L);
    }

    @Test
    void candidatesWaitThoughOthersHaveTakenAllWatches() {
        for (int i = 0; i < MOST_WATCHES; i++) {
            watches.open(ADMIN, TREE, KeyRange.prefix("other"), 0, () -> {});
        }
        await(lock(grant(1)));
        var waiting = lock(grant(2));

        delete("job/1");

        assertThat(waiting).isCompleted();
    }

    @Test
    void aLockWithoutALeaseLastsAMinute() {
        assertThat(browser.ttlOf(await(lock(LeaseId.NONE)).key())).contains(Duration.ofMinutes(1));
    }

    @Test
    void observersSeeEachValueAndEachLeaderHoweverLateTheyPoll() {
        KeyValue first = await(elections.campaign(ADMIN, TREE, JOB, grant(1), Value.of("one"))).key();
        long created = first.created().value();
        LeaderWatch observer = elections.observe(ADMIN, TREE, JOB, () -> {});
        var second = elections.campaign(ADMIN, TREE, JOB, grant(2), Value.of("two"));

        await(elections.resign(ADMIN, TREE, first.key(), created + 1));
        await(elections.proclaim(ADMIN, TREE, first.key(), created, first.lease(), Value.of("still one")));
        await(elections.resign(ADMIN, TREE, first.key(), created));

        assertThat(Stream.generate(observer::poll).limit(4).map(told -> text(told.orElse(null))))
                .containsExactly("job/1=one", "job/1=still one", "job/2=two", "-");
        assertThat(await(elections.leader(ADMIN, TREE, JOB)).keys().keys()).containsExactly(await(second).key());
        assertThatThrownBy(
                () -> await(elections.proclaim(ADMIN, TREE, first.key(), created, first.lease(), Value.EMPTY)))
                .isInstanceOf(NotLeaderException.class);
    }
}
