package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Txn;
import dev.roster.server.store.state.Contents.HistoryLimits;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compacted history is freed in small steps, which keep up with the writes. */
class PruningTest extends KeySpaceFixture {

    private static final KeyRange MANY = KeyRange.prefix("many/");

    @Test
    void oneHugeDeletionIsPrunedOverManyCommands() {
        fill(space, 0);
        apply(new Compact(space.view().revision()));
        IntStream.range(0, 200).forEach(_ -> commit(put("other", "v")));
        apply(new Compact(commit(new DeleteKeys(MANY)).revision()));

        for (int left = tombstones(space); left > 0; left = tombstones(space)) {
            commit(put("other", "v"));
            assertThat(left - tombstones(space)).isLessThan(100);
            assertThat(revision()).isLessThan(500);
        }
    }

    @Test
    void keepsUpWithLargeTransactions() {
        KeySpace small = new KeySpace(new HistoryLimits(1, 1 << 30));
        for (int round = 0; round < 10; round++) {
            fill(small, round);
            small.apply(NOW, Txn.of(new DeleteKeys(MANY)));
            assertThat(tombstones(small)).isEqualTo(10_000);
        }
    }

    /** Otherwise a full store would go on rejecting the writes that prune it. */
    @Test
    void aDeletionFreesTheQuotaAtOnce() {
        KeySpace small = new KeySpace(new HistoryLimits(1000, 2_000_000));
        fill(small, 0);
        fill(small, 1);
        small.apply(NOW, Txn.of(new DeleteKeys(MANY)));

        assertThat(small.bytes()).isZero();
    }

    private static void fill(KeySpace machine, int round) {
        for (int batch = 0; batch < 10; batch++) {
            String prefix = "many/" + round + "/" + batch + "/";
            machine.apply(NOW,
                    Txn.of(IntStream.range(0, 1000).mapToObj(i -> put(prefix + i, "v")).toArray(Operation[]::new)));
        }
    }

    private static int tombstones(KeySpace machine) {
        return machine.view().span(MANY, Integer.MAX_VALUE);
    }
}
