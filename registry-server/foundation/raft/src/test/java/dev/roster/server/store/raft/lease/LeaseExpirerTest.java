package dev.roster.server.store.raft.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.store.Command;
import dev.roster.server.store.Command.ExpireLeases;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.TxnLeases;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.ExpiryState;
import dev.roster.server.store.raft.HoldBackRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The leader's judgement of leases, above all when many lapse at once. Time is moved by hand, a tenth of a second a look. */
class LeaseExpirerTest extends LeaseWardenFixture {

    @Test
    void endsAUsualShareAtOnce() {
        grant(200);
        pass(Duration.ofSeconds(20));
        warden.renew(ids(31, 200));

        pass(Duration.ofSeconds(11));

        assertThat(alive()).isEqualTo(170);
        assertThat(warden.state().heldBack()).isFalse();
        assertThat(meters.get("roster.lease.expired").counter().count()).isEqualTo(30);
    }

    @Test
    void endsAnyShareOfFewLeases() {
        grant(19);

        pass(TTL.plus(LOOK));

        assertThat(alive()).isZero();
    }

    @Test
    void holdsBackAnUnusualShareAndSaysSo() {
        grant(200);
        pass(Duration.ofSeconds(20));
        warden.renew(ids(32, 200));

        pass(Duration.ofSeconds(12));

        assertThat(alive()).isEqualTo(200);
        ExpiryState state = warden.state();
        assertThat(state.heldBack()).isTrue();
        assertThat(state.leases()).isEqualTo(200);
        assertThat(state.overdue()).isEqualTo(31);
        assertThat(state.heldFor()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(3));
        assertThat(gauge("roster.lease.held.back")).isEqualTo(1);
        assertThat(gauge("roster.lease.overdue")).isEqualTo(31);
        assertThat(gauge("roster.lease.live")).isEqualTo(200);
    }

    @Test
    void losesNoMoreThanTheThresholdWhenLeasesLapseOneAfterAnother() {
        for (LeaseId id : ids(1, 200)) {
            apply(new GrantLease(id, TTL));
            nanos += Duration.ofMillis(40).toNanos();
            look();
        }

        pass(TTL);

        assertThat(alive()).isBetween(165, 180);
        assertThat(warden.state().heldBack()).isTrue();
    }

    @Test
    void letsALeaseGoOnThatIsHeldBackAndKeptAlive() {
        grant(200);
        pass(TTL.plus(LOOK));
        assertThat(warden.state().heldBack()).isTrue();

        assertThat(warden.renew(ids(1, 200))).isEmpty();
        pass(Duration.ofSeconds(20));

        assertThat(alive()).isEqualTo(200);
        assertThat(warden.state().heldBack()).isFalse();
        assertThat(warden.state().overdue()).isZero();
    }

    @Test
    void endsTheRestOnceEnoughAreKeptAliveAgain() {
        grant(200);
        pass(TTL.plus(LOOK));

        warden.renew(ids(1, 169));
        pass(Duration.ofSeconds(5));
        assertThat(alive()).as("31 of 200 are still more than 15 %").isEqualTo(200);
        warden.renew(List.of(new LeaseId(170)));
        pass(Duration.ofSeconds(1));

        assertThat(alive()).isEqualTo(170);
        assertThat(warden.state().heldBack()).isFalse();
    }

    @Test
    void endsAllWhenAnOperatorReleasesThem() {
        grant(3000);
        pass(TTL.plus(LOOK));
        assertThat(alive()).isEqualTo(3000);

        warden.release();
        pass(Duration.ofSeconds(1));

        assertThat(alive()).isZero();
        assertThat(gauge("roster.lease.held.back")).isZero();
    }

    @Test
    void doesNotHoldBackAgainWhatFollowsARelease() {
        grant(200);
        pass(Duration.ofSeconds(25));
        warden.renew(ids(101, 200));
        pass(Duration.ofSeconds(6));
        warden.release();
        pass(Duration.ofSeconds(1));
        assertThat(alive()).isEqualTo(100);

        pass(Duration.ofSeconds(24));

        assertThat(alive()).as("25 s later the others lapse: that is a new case").isEqualTo(100);
        assertThat(warden.state().heldBack()).isTrue();
    }

    @Test
    void endsTogetherWhatLapsesSoonAfterARelease() {
        grant(200);
        pass(Duration.ofSeconds(5));
        warden.renew(ids(101, 200));
        pass(Duration.ofSeconds(26));
        warden.release();

        pass(Duration.ofSeconds(5));

        assertThat(alive()).isZero();
    }

    @Test
    void endsAllAfterTheLongestTime() {
        grant(200);
        pass(TTL);

        pass(RULES.maxHold().minusSeconds(1));
        assertThat(alive()).isEqualTo(200);
        pass(Duration.ofSeconds(2));

        assertThat(alive()).isZero();
    }

    @Test
    void neverHoldsBackWhatSomebodyRevokes() {
        grant(200);
        pass(TTL.plus(LOOK));

        apply(new RevokeLeases(ids(1, 150)));

        assertThat(alive()).isEqualTo(50);
    }

    @Test
    void givesAFullPeriodAndJudgesAnewAsANewLeader() {
        grant(200);
        pass(TTL.plus(LOOK));
        warden.follow();
        assertThat(warden.state()).isEqualTo(ExpiryState.NONE);

        warden.lead(2);
        warden.renew(ids(1, 180));
        pass(TTL.minusSeconds(1));
        assertThat(alive()).isEqualTo(200);
        warden.renew(ids(1, 180));
        pass(Duration.ofSeconds(2));

        assertThat(alive()).isEqualTo(180);
    }

    /** Holds 100 of 200 leases, and returns those after an election. */
    private Set<LeaseId> holdHalfAndElect() {
        grant(200);
        pass(Duration.ofSeconds(20));
        warden.renew(ids(101, 200));
        pass(Duration.ofSeconds(11));
        Set<LeaseId> held = warden.held(Set.of(), Duration.ZERO);
        assertThat(held).containsExactlyInAnyOrderElementsOf(ids(1, 100));
        warden.follow();
        warden = warden(RULES);
        warden.lead(2);
        return held;
    }

    @Test
    void aNewLeaderContinuesTheHoldAndEndsItOnTime() {
        Set<LeaseId> marked = holdHalfAndElect();
        warden.renew(ids(1, 10));

        assertThat(warden.held(marked, RULES.maxHold().minusSeconds(5)))
                .containsExactlyInAnyOrderElementsOf(ids(11, 100));
        pass(Duration.ofSeconds(4));
        assertThat(warden.state().heldBack()).isTrue();
        assertThat(warden.state().overdue()).isEqualTo(90);
        pass(Duration.ofSeconds(2));

        assertThat(alive()).isEqualTo(110);
    }

    @Test
    void aReleaseJustAfterAnElectionEndsTheLeasesThatWereHeld() {
        Set<LeaseId> marked = holdHalfAndElect();

        warden.release();
        pass(LOOK);
        warden.held(marked, Duration.ofSeconds(1));
        pass(LOOK);

        assertThat(alive()).isEqualTo(100);
    }

    @Test
    void marksThatAreTooFewForAHoldKeepTheFullPeriodOfAnElection() {
        holdHalfAndElect();

        assertThat(warden.held(Set.copyOf(ids(1, 5)), Duration.ofSeconds(1))).hasSize(5);
        pass(TTL.minusSeconds(1));

        assertThat(alive()).isEqualTo(200);
    }

    @Test
    void beginsToJudgeWhenItsClaimIsAppliedAndCeasesWithThatOfALaterLeader() {
        grant(10);
        held = new ArrayList<>();
        warden.lead(5);
        assertThat(warden.isLeading()).isFalse();
        assertThat(warden.renew(ids(1, 10))).as("nobody is told that it was in time").hasSize(10);

        held.forEach(claim -> replica.apply(Instant.EPOCH, claim.command()));
        assertThat(warden.isLeading()).isTrue();
        assertThat(warden.renew(ids(1, 10))).isEmpty();

        replica.apply(Instant.EPOCH, new ExpireLeases(6, List.of()));
        assertThat(warden.isLeading()).isFalse();
    }

    @Test
    void claimsUntilItIsTold() {
        warden.follow();
        held = new ArrayList<>();
        warden.lead(5);
        pass(Duration.ofSeconds(1));
        assertThat(held).as("one at a time").hasSize(1);

        held.getFirst().result().completeExceptionally(new OutcomeUnknownException("no majority"));
        pass(Duration.ofSeconds(1));

        assertThat(held).hasSize(2);
        assertThat(held.getLast().command()).isEqualTo(new ExpireLeases(5, List.of()));
    }

    @Test
    void endsNothingThatALaterLeaderJudges() {
        grant(10);
        held = new ArrayList<>();
        pass(TTL.plus(LOOK));
        Command late = held.getFirst().command();
        assertThat(late).isInstanceOf(ExpireLeases.class);

        replica.apply(Instant.EPOCH, new ExpireLeases(2, List.of()));
        replica.apply(Instant.EPOCH, late);

        assertThat(alive()).isEqualTo(10);
    }

    @Test
    void tellsNobodyThatALeaseIsKeptAliveWhoseEndMayBeInTheLog() {
        grant(10);
        held = new ArrayList<>();
        pass(TTL.plus(LOOK));
        held.getFirst().result().completeExceptionally(new OutcomeUnknownException("no majority"));

        assertThat(warden.renew(ids(1, 10))).hasSize(10);
        pass(LOOK);

        assertThat(held).as("it is tried again").hasSize(2);
        assertThat(held.getLast().command()).isEqualTo(held.getFirst().command());
    }

    @Test
    void takesBackWhatWasNotProposed() {
        grant(10);
        held = new ArrayList<>();
        pass(TTL.plus(LOOK));
        held.getFirst().result().completeExceptionally(new StoreUnavailableException(LOOK));

        assertThat(warden.renew(ids(1, 10))).isEmpty();
    }

    @Test
    void holdsNothingBackWhenItIsOff() {
        warden = warden(new HoldBackRules(false, 0.15, 20, Duration.ofSeconds(10), Duration.ofMinutes(5)));
        warden.lead(2);
        grant(200);

        pass(TTL.plus(LOOK));

        assertThat(alive()).isZero();
    }

    @Test
    void refusesRulesThatMakeNoSense() {
        assertThatThrownBy(() -> new HoldBackRules(true, 0, 1, TTL, TTL)).isInstanceOf(InvalidCommandException.class)
                .hasMessage("threshold is 0.0, expected above 0 and at most 1");
        assertThatThrownBy(() -> new HoldBackRules(true, 1.1, 1, TTL, TTL)).hasMessageContaining("threshold");
        assertThatThrownBy(() -> new HoldBackRules(true, 1, 0, TTL, TTL)).hasMessageContaining("minimum");
        assertThatThrownBy(() -> new HoldBackRules(true, 1, 1, Duration.ZERO, TTL)).hasMessageContaining("window");
        assertThatThrownBy(() -> new HoldBackRules(true, 1, 1, TTL, Duration.ZERO)).hasMessageContaining("maxHold");
    }

    private void attachInstances(List<LeaseId> ids, int each) {
        for (LeaseId id : ids) {
            for (int i = 0; i < each; i++) {
                apply(Txn.of(new PutKey(Key.of("registry/shop/" + id + "!" + i), Value.EMPTY, id)));
            }
        }
    }

    @Test
    void selfPreservationCountsTheInstancesOfASharedLease() {
        grant(101);
        attachInstances(ids(1, 1), 50);
        pass(Duration.ofSeconds(20));
        warden.renew(ids(2, 101));
        pass(Duration.ofSeconds(11));
        assertThat(warden.state()).extracting(ExpiryState::leases, ExpiryState::overdue, ExpiryState::heldBack)
                .containsExactly(150, 50, true);

        apply(Txn.of(new DeleteKeys(new KeyRange(Key.of("registry/shop/1!0"), Key.of("registry/shop/1!5")))));
        pass(LOOK);
        assertThat(alive()).as("five instances are no mass failure").isEqualTo(100);
        assertThat(meters.get("roster.lease.expired").counter().count()).isEqualTo(5);
    }

    @Test
    void expiresABoundedNumberOfKeysAtATime() {
        grant(25);
        attachInstances(ids(1, 25), 100);
        pass(TTL.plus(LOOK));
        List<Proposal> proposals = new ArrayList<>();
        held = proposals;
        warden.release();

        for (int left : List.of(15, 5, 0)) {
            pass(Duration.ofSeconds(1));
            assertThat(proposals).hasSize(1);
            Proposal next = proposals.removeFirst();
            next.result().complete(replica.apply(Instant.EPOCH, next.command()));
            assertThat(alive()).isEqualTo(left);
        }
    }

    @Test
    void tracksTheLeasesThatTransactionsGrantAndRenew() {
        LeaseId id = new LeaseId(1);
        pass(LOOK);
        apply(new Txn(List.of(), List.of(), List.of(),
                new TxnLeases(new GrantLease(id, TTL), LeaseId.NONE, List.of())));
        pass(Duration.ofSeconds(20));
        assertThat(warden.remaining(id)).contains(Duration.ofSeconds(10));

        apply(new Txn(List.of(), List.of(), List.of(), new TxnLeases(null, id, List.of())));
        assertThat(warden.remaining(id)).contains(TTL);

        apply(new Txn(List.of(), List.of(), List.of(), new TxnLeases(null, LeaseId.NONE, List.of(id))));
        assertThat(warden.renew(List.of(id))).containsExactly(id);
    }

    private void attachKeysOfClients(List<LeaseId> ids) {
        ids.forEach(id -> apply(Txn.of(new PutKey(Key.of("kv/shop/keys/" + id), Value.EMPTY, id))));
    }

    @Test
    void keysThatLapseTogetherHoldNothingBack() {
        grant(210);
        attachKeysOfClients(ids(1, 200));

        pass(TTL.plusSeconds(1));

        assertThat(alive()).isZero();
    }

    @Test
    void leasesOfKeysNeitherHideAMassFailureNorWaitForItsEnd() {
        grant(1030);
        attachKeysOfClients(ids(1, 1000));
        pass(Duration.ofSeconds(20));
        warden.renew(ids(1, 1000));

        pass(TTL.plusSeconds(1));

        assertThat(warden.state().heldBack()).isTrue();
        assertThat(alive()).isEqualTo(30);
    }

    @Test
    void theLongestTimeToLiveDoesNotOverflow() {
        apply(new GrantLease(new LeaseId(1), GrantLease.LONGEST_TTL));

        pass(TTL);

        assertThat(warden.remaining(new LeaseId(1))).contains(GrantLease.LONGEST_TTL.minus(TTL));
    }

    @Test
    void anEndThatIsProposedAgainSparesANewLeaseOfTheSameId() {
        grant(1);
        List<Proposal> proposals = new ArrayList<>();
        held = proposals;
        pass(TTL.plusSeconds(1));
        held = null;
        apply(proposals.getFirst().command());
        grant(1);

        proposals.getFirst().result().completeExceptionally(new OutcomeUnknownException("no answer"));
        pass(Duration.ofSeconds(1));

        assertThat(alive()).isOne();
    }
}
