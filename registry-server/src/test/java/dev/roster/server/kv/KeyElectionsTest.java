package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.kv.KeyException.NotLeaderException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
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
