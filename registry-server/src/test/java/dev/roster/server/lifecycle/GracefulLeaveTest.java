package dev.roster.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GracefulLeaveTest {

    private final List<String> steps = new ArrayList<>();
    private boolean resigns = true;
    private String refusal = "";
    private boolean fails;

    private final GracefulLeave departure = new GracefulLeave(new GracefulLeave.Seat() {
        @Override
        public boolean resign() {
            steps.add("resign");
            return resigns;
        }

        @Override
        public String giveUp() {
            steps.add("give up");
            return refusal;
        }
    }, new GracefulLeave.Service() {
        @Override
        public void giveNotice(Duration notice) {
            steps.add("give notice");
            assertThat(departure().leave()).isEqualTo("it is leaving already");
        }

        @Override
        public void cease() {
            steps.add("cease");
            if (fails) {
                throw new IllegalStateException("as the test wants it");
            }
        }

        @Override
        public void resume() {
            steps.add("resume");
        }

        @Override
        public void end() {
            steps.add("end");
        }
    });

    private GracefulLeave departure() {
        return departure;
    }

    @Test
    void isTakenOutWhenAllIsAnsweredAndEnds() {
        assertThat(departure.leave()).isEmpty();

        assertThat(steps).containsExactly("resign", "give notice", "cease", "give up", "end");
        assertThat(departure.isUnderWay()).isTrue();
    }

    @Test
    void disturbsNobodyWhenNoOtherMemberCanLead() {
        resigns = false;

        assertThat(departure.leave()).isEqualTo("it leads, and no other voter takes over");

        assertThat(steps).containsExactly("resign", "resume");
        assertThat(departure.isUnderWay()).isFalse();
    }

    @Test
    void servesAgainWhenItIsNeeded() {
        refusal = "it is needed";

        assertThat(departure.leave()).isEqualTo("it is needed");

        assertThat(steps).endsWith("cease", "give up", "resume");
        assertThat(departure.isUnderWay()).isFalse();
    }

    @Test
    void servesAgainWhenItFailsToLeave() {
        fails = true;

        assertThat(departure.leave()).isEqualTo("it failed to leave; its log says why");

        assertThat(steps).endsWith("cease", "resume");
    }
}
