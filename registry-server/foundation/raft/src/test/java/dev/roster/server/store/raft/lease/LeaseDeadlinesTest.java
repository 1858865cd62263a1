package dev.roster.server.store.raft.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.raft.lease.LeaseDeadlines.Census;
import dev.roster.server.store.state.StateMachine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaseDeadlinesTest {

    private static final LeaseId A = new LeaseId(1);
    private static final LeaseId B = new LeaseId(2);
    private static final Duration TTL = Duration.ofSeconds(10);

    // Near the overflow of nanoTime, which may be any number.
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1000);
    private final StateMachine replica = StateMachine.empty();
    private LeaseDeadlines deadlines = new LeaseDeadlines(replica, nanos::get);

    @Test
    void endsALeaseAtItsDeadlineAndNotBefore() {
        grant(A, TTL);

        pass(TTL.minusNanos(1));
        assertThat(expired(10)).isEmpty();

        pass(Duration.ofNanos(1));
        assertThat(expired(10)).containsExactly(A);
    }

    @Test
    void countsAShortLeaseThatBeganWhileNothingCouldBeOverdue() {
        grant(A, Duration.ofHours(1));
        assertThat(deadlines.census().overdue()).isZero();

        grant(B, Duration.ofSeconds(2));
        pass(Duration.ofSeconds(2));

        assertThat(deadlines.census()).isEqualTo(new LeaseDeadlines.Census(2, 1, 0, true));
    }

    @Test
    void givesAFullPeriodFromEachKeepAlive() {
        grant(A, TTL);
        pass(Duration.ofSeconds(9));

        assertThat(deadlines.renew(A)).isTrue();

        pass(Duration.ofSeconds(9));
        assertThat(expired(10)).isEmpty();
    }

    @Test
    void doesNotBringBackALeaseWhoseEndIsProposed() {
        grant(A, TTL);
        pass(TTL);
        expired(10);

        assertThat(deadlines.renew(A)).isFalse();
        assertThat(expired(10)).isEmpty();
    }

    @Test
    void judgesAgainWhenTheEndCouldNotBeProposed() {
        grant(A, TTL);
        pass(TTL);
        expired(10);

        deadlines.putBack(List.of(A));

        assertThat(expired(10)).containsExactly(A);
    }

    @Test
    void givesEveryLeaseAFullPeriodWhenItBegins() {
        grant(A, TTL);
        pass(Duration.ofSeconds(9));

        grant(B, TTL);
        deadlines = new LeaseDeadlines(replica, nanos::get);
        deadlines.census();

        pass(Duration.ofSeconds(9));
        assertThat(expired(10)).isEmpty();
        pass(Duration.ofSeconds(1));
        assertThat(expired(10)).containsExactlyInAnyOrder(A, B);
    }

    @Test
    void takesNoMoreThanTheLimit() {
        grant(A, TTL);
        grant(B, TTL);
        pass(TTL);

        assertThat(expired(1)).hasSize(1);
        assertThat(expired(1)).hasSize(1);
        assertThat(expired(1)).isEmpty();
    }

    @Test
    void doesNotKnowALeaseThatWasRemovedOrNeverStarted() {
        grant(A, TTL);
        revoke(A);

        assertThat(deadlines.renew(A)).isFalse();
        assertThat(deadlines.renew(B)).isFalse();
        assertThat(deadlines.census().live()).isZero();
    }

    @Test
    void countsWhatIsOverdueHoweverLittleTimeHasPassedSinceTheLastCount() {
        grant(A, TTL);
        pass(TTL.minusMillis(1));
        grant(B, GrantLease.MIN_TTL);
        assertThat(deadlines.census()).isEqualTo(new Census(2, 0, 0, true));

        pass(Duration.ofMillis(1));
        assertThat(deadlines.census()).isEqualTo(new Census(2, 1, 0, true));

        expired(10);
        assertThat(deadlines.census()).isEqualTo(new Census(1, 0, 0, true));
        deadlines.putBack(List.of(A));
        assertThat(deadlines.census()).isEqualTo(new Census(2, 1, 0, true));

        revoke(A);
        assertThat(deadlines.census()).isEqualTo(new Census(1, 0, 0, true));
        pass(GrantLease.MIN_TTL);
        assertThat(deadlines.census()).isEqualTo(new Census(1, 1, 0, true));
    }

    @Test
    void countsALeaseThatIsGrantedAfterACountWithoutAny() {
        assertThat(deadlines.census()).isEqualTo(new Census(0, 0, 0, true));

        pass(Duration.ofMillis(1));
        grant(A, GrantLease.MIN_TTL);
        assertThat(deadlines.census()).isEqualTo(new Census(1, 0, 0, true));

        pass(GrantLease.MIN_TTL);
        assertThat(deadlines.census()).isEqualTo(new Census(1, 1, 0, true));
    }

    @Test
    void keepsALeaseThatOutlastsSeveralTurnsOfTheWheel() {
        grant(A, Duration.ofHours(1));
        for (int minute = 0; minute < 60; minute++) {
            assertThat(expired(10)).isEmpty();
            pass(Duration.ofMinutes(1));
        }
        assertThat(expired(10)).containsExactly(A);
    }

    @Test
    void adoptsCountsAndExtendsManyLeasesInBoundedSteps() {
        int many = LeaseDeadlines.MAX_STEPS + 100;
        for (int id = 1; id <= many; id++) {
            grant(new LeaseId(id), TTL);
        }
        deadlines = new LeaseDeadlines(replica, nanos::get);
        assertThat(deadlines.renew(new LeaseId(many))).as("before it is adopted").isTrue();
        assertThat(deadlines.census()).isEqualTo(new Census(many, 0, 0, false));
        assertThat(deadlines.census()).isEqualTo(new Census(many, 0, 0, true));

        pass(TTL);
        assertThat(deadlines.census()).isEqualTo(new Census(many, LeaseDeadlines.MAX_STEPS, 0, false));
        assertThat(deadlines.census()).isEqualTo(new Census(many, many, 0, true));

        deadlines.restart();
        assertThat(deadlines.remaining(A)).contains(TTL);
        assertThat(deadlines.census()).isEqualTo(new Census(many, 0, 0, false));
        assertThat(deadlines.census()).isEqualTo(new Census(many, 0, 0, true));
    }

    private void grant(LeaseId id, Duration ttl) {
        replica.apply(Instant.EPOCH, new GrantLease(id, ttl));
        deadlines.renew(id);
    }

    private void revoke(LeaseId id) {
        replica.apply(Instant.EPOCH, new RevokeLeases(List.of(id)));
        deadlines.removeEnded(List.of(id));
    }

    private Set<LeaseId> expired(int maxKeys) {
        deadlines.census();
        return deadlines.takeExpired(maxKeys, false).keySet();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}
