package dev.roster.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.ClusterStatus.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberRowTest {

    private final List<Member> members = List.of(new Member("a", null, true, true), new Member("b", null, true, true),
            new Member("c", null, true, false), new Member("d", null, false, true));

    @Test
    void putsWhoIsAwayFirstAndOffersNothingThatCostsTheMajority() {
        List<MemberRow> rows = MemberRow.of(new ClusterStatus(null, "a", "b", 1, 1, members, null, null, null, null),
                List.of());

        assertThat(rows).extracting(row -> row.member().id() + " " + row.task() + " " + row.changes())
                .containsExactly("c follows [REMOVE]", "b leads []", "a follows [LEAD]", "d learns [PROMOTE, REMOVE]");
    }

    @Test
    void putsAStalledMemberFirstAndDoesNotCountOnIt() {
        List<Member> three = List.of(members.get(0), members.get(1),
                new Member("c", null, true, true, null, 1, true, null, null, null));

        assertThat(MemberRow.of(new ClusterStatus(null, "a", "b", 1, 1, three, null, null, null, null), List.of()))
                .extracting(row -> row.member().id() + " " + row.stalled() + " " + row.changes())
                .containsExactly("c true [REMOVE]", "b false []", "a false [LEAD]");
        assertThat(Quorum.of(three).outlook()).isEqualTo("tight");
    }

    @Test
    void offersNothingWithoutALeader() {
        assertThat(MemberRow.of(new ClusterStatus(null, "a", null, 1, 1, members, null, null, null, null), List.of()))
                .flatExtracting(MemberRow::changes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1,1,alone", "2,2,tight", "3,3,spare", "3,2,tight", "3,1,lost", "4,3,tight", "4,2,lost", "5,4,spare"})
    void tellsWhetherAMemberMayFail(int voters, int answering, String outlook) {
        assertThat(new Quorum(voters, answering).outlook()).isEqualTo(outlook);
    }

    @Test
    void offersOnlyRemovalForAReadReplica() {
        List<Member> all = List.of(new Member("0", null, false, true, null, 6, false, true, null, null), members.get(0),
                members.get(1));

        assertThat(MemberRow.of(new ClusterStatus(null, "a", "b", 1, 1, all, null, null, null, null), List.of())).last()
                .extracting(row -> row.task() + " " + row.changes()).isEqualTo("replica [REMOVE]");
    }
}
