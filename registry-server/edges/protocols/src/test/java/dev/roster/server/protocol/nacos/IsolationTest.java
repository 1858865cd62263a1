package dev.roster.server.protocol.nacos;

import static dev.roster.server.protocol.nacos.Isolation.PATIENCE_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IsolationTest {
    private boolean hasLeader;
    private int sentOn;
    private final Isolation isolation = new Isolation(() -> hasLeader, () -> sentOn++);

    @Test
    void electionsMoveNobody() {
        pass(PATIENCE_SECONDS - 1, false);
        pass(2 * PATIENCE_SECONDS, true);
        pass(PATIENCE_SECONDS - 1, false);

        assertThat(sentOn).isZero();
    }

    @Test
    void aMemberThatIsCutOffSendsClientsOnWithPauses() {
        pass(2 * PATIENCE_SECONDS - 1, false);
        assertThat(sentOn).isEqualTo(1);

        pass(1, false);
        assertThat(sentOn).isEqualTo(2);
    }

    private void pass(int seconds, boolean withLeader) {
        hasLeader = withLeader;
        for (int i = 0; i < seconds; i++) {
            isolation.tick();
        }
    }
}
