package dev.roster.server.protocol.etcd.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryPoolTest {
    private final MemoryPool pool = new MemoryPool(100);

    @Test
    void grantsOneOversizedClaimAtATimeAndOthersBesideIt() {
        var first = pool.claim("ann", 1, 1000);
        var small = pool.claim("bob", 2, 40);
        assertThat(List.of(first, small)).allMatch(MemoryPool.Claim::isHeld);
        small.release();
        var second = pool.claim("eve", 3, 1000);
        assertThat(second.granted()).isNotDone();

        first.release();

        assertThat(second.granted()).isCompleted();
    }

    @Test
    void leavesHalfToOtherConnections() {
        var first = pool.claim("ann", 1, 30);

        assertThat(pool.claim("ann", 1, 30).isHeld()).isFalse();
        assertThat(pool.claim("ann", 2, 30).isHeld()).isTrue();
        assertThat(first.blocksOthers()).isFalse();
    }

    @Test
    void prefersTheCallerThatHoldsLeast() {
        var eve = IntStream.range(0, 5).mapToObj(connection -> pool.claim("eve", connection, 50)).toList();
        var ann = pool.claim("ann", 9, 50);

        eve.getFirst().release();

        assertThat(ann.isHeld()).isTrue();
        assertThat(pool.waiting()).isEqualTo(3);
    }

    @Test
    void letsNoSmallClaimOvertakeALargeOneUntilThatGivesUp() {
        pool.claim("ann", 1, 1000);
        var large = pool.claim("bob", 2, 50);
        var small = pool.claim("eve", 3, 10);
        assertThat(small.isHeld()).isFalse();

        large.release();

        assertThat(large.granted()).isCancelled();
        assertThat(small.isHeld()).isTrue();
    }
}
