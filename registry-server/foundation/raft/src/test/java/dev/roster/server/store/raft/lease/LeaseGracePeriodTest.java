package dev.roster.server.store.raft.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** No lease ends while its keep-alives could not be heard. */
class LeaseGracePeriodTest extends LeaseWardenFixture {

    @Test
    void givesAFullPeriodFromWhenItServes() {
        silence.cease();
        grant(10);
        pass(TTL.multipliedBy(3));
        assertThat(alive()).as("nobody could keep them alive").isEqualTo(10);

        silence.serve();
        pass(TTL.minus(LOOK));
        assertThat(alive()).isEqualTo(10);
        warden.renew(ids(1, 4));
        pass(LOOK.multipliedBy(3));
        assertThat(alive()).isEqualTo(4);

        silence.cease();
        pass(TTL.multipliedBy(2));
        assertThat(alive()).as("it is being stopped").isEqualTo(4);
    }

    @Test
    void givesHalfAPeriodWhenAnotherMemberServesThatWasStartedTogetherWithThisOne() {
        grant(10);
        pass(TTL.minusSeconds(1));

        silence.otherServes();
        pass(TTL.dividedBy(2).minusSeconds(1));
        assertThat(alive()).isEqualTo(10);

        pass(Duration.ofSeconds(3));
        assertThat(alive()).isZero();
        grant(10);
        pass(TTL.minusSeconds(1));
        silence.otherServes();
        pass(Duration.ofSeconds(3));
        assertThat(alive()).as("a minute after this one began: others have served all the time").isZero();
    }

    @Test
    void neitherShortensNorExtendsALeaseWithMoreThanHalfAPeriodWhenAnotherMemberServes() {
        grant(1);
        pass(Duration.ofSeconds(9));

        silence.otherServes();
        pass(Duration.ofSeconds(1));

        assertThat(warden.remaining(new LeaseId(1))).contains(TTL.minusSeconds(10));
    }

    @Test
    void givesBackAShortPauseAndAtLeastHalfAPeriod() {
        grant(3);
        pass(Duration.ofSeconds(20));
        warden.renew(ids(2, 2));
        pass(Duration.ofSeconds(5));

        nanos += Duration.ofSeconds(8).toNanos();
        warden.renew(ids(3, 3));
        warden.tick();
        look();

        assertThat(ids(1, 3)).map(id -> warden.remaining(id).orElseThrow())
                .containsExactly(TTL.dividedBy(2), TTL.minusSeconds(5), TTL);
    }

    @Test
    void endsDeadLeasesAndKeepsLiveOnesUnderRecurringPauses() {
        grant(10);

        for (int round = 1; round <= 9; round++) {
            pass(Duration.ofSeconds(5));
            assertThat(alive()).as("round %d", round).isEqualTo(round < 8 ? 10 : 4);
            if (round % 5 == 0) {
                warden.renew(ids(1, 4));
            }
            nanos += Duration.ofSeconds(9).toNanos();
        }
    }

    @Test
    void givesHalfAPeriodAgainToALeaseThatWasKeptAliveSinceTheLastStall() {
        grant(1);
        for (int i = 0; i < 2; i++) {
            pass(TTL.minusSeconds(1));
            nanos += Duration.ofSeconds(2).toNanos();
            look();

            assertThat(warden.remaining(new LeaseId(1))).contains(TTL.dividedBy(2));
            warden.renew(ids(1, 1));
        }
    }

    @Test
    void endsDeadLeasesThoughEveryResponseOfTheMajorityIsSlow() {
        grant(10);
        List<CompletableFuture<Void>> asked = answerByHand();

        for (int seconds = 0; seconds < 56; seconds += 2) {
            List<CompletableFuture<Void>> old = List.copyOf(asked);
            pass(Duration.ofSeconds(2));
            old.forEach(answer -> answer.complete(null));
            if (seconds < 44) {
                assertThat(alive()).as("a period and a half").isEqualTo(10);
            }
        }

        assertThat(alive()).isZero();
    }

    @Test
    void recurringPausesDoNotProlongSelfPreservation() {
        grant(200);

        for (int i = 0; i < 40; i++) {
            pass(Duration.ofSeconds(10));
            nanos += Duration.ofSeconds(2).toNanos();
        }

        assertThat(alive()).isZero();
    }

    @Test
    void ignoresAFailureOfAnEarlierTerm() {
        grant(10);
        List<CompletableFuture<Void>> asked = answerByHand();
        pass(TTL.plus(LOOK));
        warden.follow();
        asked.getFirst().completeExceptionally(new StoreUnavailableException(LOOK));
        majority = () -> CompletableFuture.completedFuture(null);

        warden.lead(2);
        pass(TTL.plusSeconds(1));

        assertThat(alive()).isZero();
    }

    @Test
    void doesNotTakeAnOldResponseForAMajority() {
        grant(10);
        List<CompletableFuture<Void>> asked = answerByHand();
        pass(TTL.plus(LOOK));
        warden.renew(ids(1, 10));
        asked.getFirst().complete(null);

        pass(TTL.plusSeconds(5));

        assertThat(alive()).isEqualTo(10);
    }

    private List<CompletableFuture<Void>> answerByHand() {
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        majority = () -> {
            asked.add(new CompletableFuture<>());
            return asked.getLast();
        };
        return asked;
    }

    @Test
    void givesNoFurtherPeriodForAnotherMemberIfThisOneHasJoinedARunningCluster() {
        silence.followsAnother();
        grant(10);
        pass(TTL.minusSeconds(1));

        silence.otherServes();
        pass(Duration.ofSeconds(3));

        assertThat(alive()).isZero();
    }

    @Test
    void givesAFullPeriodAfterItHasStoodStill() {
        grant(10);
        pass(TTL.minusSeconds(1));

        nanos += Duration.ofMinutes(5).toNanos();
        pass(TTL.minus(LOOK));
        assertThat(alive()).isEqualTo(10);

        pass(LOOK.multipliedBy(3));
        assertThat(alive()).isZero();
    }

    @Test
    void doesNotTakeALookThatIsALittleLateForSilence() {
        grant(10);

        for (int i = 0; i < 31; i++) {
            nanos += Duration.ofSeconds(1).toNanos();
            look();
        }

        assertThat(alive()).isZero();
    }

    @Test
    void doesNotTakeWorkThatIsSlowForSilence() {
        grant(10);

        for (int i = 0; i < 5; i++) {
            for (int beats = 0; beats < 80; beats++) {
                nanos += LOOK.toNanos();
                silence.beat();
            }
            warden.tick();
        }

        assertThat(alive()).isZero();
    }

    @Test
    void endsNothingWhenItStandsStillInTheMiddleOfALook() {
        grant(9);
        pass(Duration.ofSeconds(1));
        apply(new GrantLease(new LeaseId(10), TTL));
        majority = () -> {
            nanos += Duration.ofMinutes(5).toNanos();
            return CompletableFuture.completedFuture(null);
        };
        pass(TTL.minusSeconds(1));
        majority = () -> CompletableFuture.completedFuture(null);

        assertThat(alive()).isEqualTo(10);
        pass(TTL.minusSeconds(1));
        assertThat(alive()).isEqualTo(10);
        pass(Duration.ofSeconds(2));
        assertThat(alive()).isZero();
    }

    @Test
    void endsNothingWithoutAMajorityAndGivesAFullPeriodOnceItIsThereAgain() {
        grant(10);
        List<CompletableFuture<Void>> asked = answerByHand();

        pass(TTL.multipliedBy(3));
        assertThat(alive()).isEqualTo(10);
        assertThat(asked).as("one question at a time").hasSize(1);
        asked.getFirst().completeExceptionally(new StoreUnavailableException(LOOK));
        pass(TTL);
        assertThat(alive()).isEqualTo(10);
        assertThat(asked).hasSize(2);

        asked.getLast().complete(null);
        majority = () -> CompletableFuture.completedFuture(null);
        pass(TTL);
        assertThat(alive()).isEqualTo(10);
        pass(LOOK.multipliedBy(2));
        assertThat(alive()).isZero();
    }

    @Test
    void endsWhatIsOverAtOnceWhenTheMajorityAnswersInTime() {
        grant(10);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        majority = () -> answer;
        pass(TTL.plus(Duration.ofMillis(500)));
        assertThat(alive()).isEqualTo(10);

        answer.complete(null);
        pass(LOOK);

        assertThat(alive()).isZero();
    }

    @Test
    void leavesAnEndThatMayBeInTheLogAsItIsWhenTheSilenceIsOver() {
        grant(10);
        held = new ArrayList<>();
        pass(TTL.plus(LOOK));
        assertThat(held).hasSize(1);

        silence.cease();
        silence.serve();
        pass(LOOK);

        assertThat(warden.renew(ids(1, 10))).as("nobody is told that it was in time").hasSize(10);
    }
}
