package dev.roster.server.api.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members plan each round from the same figures, and simulated clients follow as far as they can. */
class MovePlannerTest {

    private static final int HOUR = 1800;

    private final Random random = new Random(1);
    private final Map<Integer, MovePlanner> planners = new HashMap<>();
    private Instant now = Instant.EPOCH;
    private long[] streams = {17_000, 17_000, 17_000, 0};
    private IntUnaryOperator limit = _ -> 18_000;

    /** Returns the number of moves. The function maps a client's member and its target to where it arrives. */
    private int run(int rounds, IntBinaryOperator arrival) {
        int moves = 0;
        for (int round = 0; round < rounds; round++) {
            now = now.plus(StreamBalancer.ROUND);
            List<MemberLoad> loads = IntStream.range(0, streams.length)
                    .mapToObj(i -> new MemberLoad(Integer.toString(i), streams[i], limit.applyAsInt(i), "")).toList();
            for (int i = 0; i < streams.length; i++) {
                List<MemberLoad> others = new ArrayList<>(loads);
                MemberLoad own = others.remove(i);
                List<MemberLoad> targets = planners.computeIfAbsent(i, _ -> new MovePlanner(() -> now, random))
                        .plan(own, (int) own.streams(), 0, others);
                assertThat((long) targets.size()).isLessThanOrEqualTo(Math.clamp(own.streams() / 50, 4, 100));
                for (MemberLoad target : targets) {
                    streams[i]--;
                    streams[arrival.applyAsInt(i, Integer.parseInt(target.member()))]++;
                    moves++;
                }
            }
        }
        return moves;
    }

    @Test
    void anExclusionOutlastsAMissedResponse() {
        MovePlanner planner = new MovePlanner(() -> now, random);
        MemberLoad own = new MemberLoad("a", 1000, 2000, "");
        List<MemberLoad> others = List.of(new MemberLoad("b", 0, 2000, ""));
        assertThat(planner.plan(own, 1000, 0, others)).isNotEmpty();
        assertThat(planner.plan(own, 1000, 0, others)).isEmpty();

        assertThat(planner.plan(own, 1000, 0, List.of())).isEmpty();

        assertThat(planner.plan(own, 1000, 0, others)).isEmpty();
    }

    @Test
    void asksNoMoreThanItsExcessWhileClientsAreSlowToLeave() {
        MovePlanner planner = new MovePlanner(() -> now, random);
        int asked = 0;
        for (int moved = 0; moved < 15; moved++) {
            asked += planner.plan(new MemberLoad("a", 40 - moved, 1024, ""), 40 - moved, asked - moved,
                    List.of(new MemberLoad("b", moved, 1024, ""))).size();
        }
        assertThat(asked).isEqualTo(20);
    }

    @Test
    void fillsANewMemberWithoutANeedlessMoveAndThenRests() {
        int moves = run(45, (_, target) -> target);

        assertThat(streams[3]).isBetween(11_475L, 12_750L).isEqualTo(moves);
        assertThat(run(HOUR, (_, target) -> target)).isZero();
    }

    @Test
    void fillsANewMemberBehindALoadBalancer() {
        run(90, (own, target) -> random.ints(3, 0, 4).anyMatch(member -> member == target) ? target : own);

        assertThat(streams[3]).isBetween(11_475L, 12_750L);
        assertThat(run(HOUR, (_, _) -> random.nextInt(4))).isZero();
    }

    @Test
    void fillsANewMemberAmongMany() {
        streams = new long[20];
        Arrays.fill(streams, 1, 20, 1000);
        run(30, (_, target) -> target);

        assertThat(streams[0]).isBetween(855L, 950L);
    }

    @Test
    void relievesASmallMemberAtItsLimit() {
        streams = new long[]{1000, 1000};
        limit = member -> member == 0 ? 1000 : 9000;
        run(150, (_, target) -> target);

        assertThat(streams[0]).isBetween(200L, 220L);
    }

    @Test
    void backsOffUnderSessionAffinityAndRecoversWithoutIt() {
        run(HOUR, (own, _) -> own);
        assertThat(run(HOUR, (own, _) -> own)).isLessThanOrEqualTo(600);

        run(HOUR, (_, target) -> target);
        assertThat(streams[3]).isGreaterThanOrEqualTo(11_475L);
    }

    @Test
    void balancesReplicasWhenClientsCannotReachTheVoters() {
        streams = new long[]{9000, 9000, 0, 0, 0, 0};
        run(HOUR, (own, target) -> target < 3 ? target : own);

        assertThat(streams[2]).isBetween(5400L, 6600L);
        assertThat(run(HOUR, (own, target) -> target < 3 ? target : own)).isLessThan(1800);
    }
}
