package dev.roster.server.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ConfidenceSequenceTest {

    @Test
    void theBoundWithoutHitsHasAClosedForm() {
        assertThat(ConfidenceSequence.upper(0, 100)).isCloseTo(1 - Math.pow(0.00025 / 20, 0.01), within(1e-8));
    }
}
