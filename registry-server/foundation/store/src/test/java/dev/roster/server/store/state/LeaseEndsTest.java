package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Revision;
import dev.roster.server.store.RevisionCause;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeaseEndsTest {
    @Test
    void knowsTheCauseOfRecentRevisionsOnly() {
        LeaseEnds ends = new LeaseEnds(new Revision(5));
        ends.add(7);

        assertThat(Stream.of(5, 6, 7).map(revision -> ends.causeOf(new Revision(revision))))
                .containsExactly(RevisionCause.UNKNOWN, RevisionCause.WRITE, RevisionCause.LEASE_END);

        IntStream.range(8, 100_000).forEach(ends::add);
        assertThat(ends.causeOf(new Revision(6))).isEqualTo(RevisionCause.UNKNOWN);
        assertThat(ends.causeOf(new Revision(7))).isEqualTo(RevisionCause.UNKNOWN);
    }
}
