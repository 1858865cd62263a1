package dev.roster.server.kv.etcd2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.kv.etcd2.NodeException.Reason;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Outcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventWindowTest extends NodesFixture {

    @Test
    void goesOnFromThePastToWhatAnotherMemberWrites() {
        make(set("/d/a", "1"));
        AtomicInteger woken = new AtomicInteger();
        NodeWatch watch = member(store, Runnable::run).watch(ADMIN, new NodeWatch.Scope(new NodePath("/d"), true, 1),
                woken::incrementAndGet);
        assertThat(told(watch)).containsExactly("1 SET /d/a");

        List.of(refresh("/d/a", 5), set("/d/_hidden", ""), set("/da", ""), set("/d/b", ""), delete("/d"))
                .forEach(this::make);

        assertThat(told(watch)).containsExactly("5 SET /d/b", "6 DELETE /d");
        assertThat(woken).hasValue(1);
    }

    @Test
    void tellsTheEndOfADirectoryToThoseWhoseNodeWasInIt() {
        make(set("/d/a", "1"));
        NodeWatch inside = watch("/d/a", false, 0);
        NodeWatch absent = watch("/d/b", false, 0);
        assertThat(told(inside)).isEmpty();

        make(delete("/d"));

        assertThat(told(inside)).containsExactly("2 DELETE /d");
        assertThat(told(absent)).isEmpty();
        assertThat(told(watch("/dd", false, 1))).isEmpty();
    }

    @Test
    void keepsAThousandEvents() {
        write(1005, "");

        assertThat(told(watch("/busy", false, 6))).hasSize(1000);
        assertRefused(() -> watch("/busy", false, 5), Reason.HISTORY_CLEARED, "[6/5]");
    }

    @Test
    void keepsFewerWhenTheyAreLarge() {
        write(1000, "");
        write(20, "x".repeat(NodeChange.Content.MAX_VALUE_BYTES));

        assertRefused(() -> watch("/busy", false, 1005), Reason.HISTORY_CLEARED, "[1006/1005]");
        assertThat(told(watch("/busy", false, 1006))).hasSize(15);
        assertThat(store.view().read(KeyRange.prefix(TREE.own("")), 2000).keys().stream()
                .mapToLong(key -> key.value().size()).sum())
                .isLessThan(Draft.MAX_WINDOW_BYTES);
    }

    @Test
    void aQuietWatchOutlastsTheWindowAndOneThatDoesNotReadEnds() {
        NodeWatch quiet = watch("/quiet", false, 0);
        NodeWatch slow = watch("/busy", false, 0);
        assertThat(told(quiet)).isEmpty();
        assertThat(told(slow)).isEmpty();

        write(2500, "");
        make(set("/quiet", ""));

        assertThat(told(quiet)).containsExactly("2501 SET /quiet");
        assertRefused(() -> told(slow), Reason.HISTORY_CLEARED, "[1502/1]");
    }

    @Test
    void endsWatchesWhenTheStoreHasForgottenWhatTheyMayHaveMissed() {
        NodeWatch before = watch("/a", false, 0);
        assertThat(told(before)).isEmpty();
        write(1100, "");
        Outcome.await(store.compact(new Compact(store.view().revision())));

        watch("/b", false, 0).close();
        assertThatThrownBy(() -> told(before)).isInstanceOf(NodeException.class);

        NodeWatch after = watch("/a", false, 0);
        make(set("/a", ""));
        assertThat(told(after)).containsExactly("1101 SET /a");
    }

    @Test
    void forgetsAWatchThatIsClosed() {
        NodeWatch watch = watch("/a", false, 0);

        watch.close();
        make(set("/a", ""));

        assertThat(told(watch)).isEmpty();
        assertThat(tree.watches()).isZero();
    }

    private void write(int times, String value) {
        IntStream.range(0, times).forEach(_ -> make(set("/busy", value)));
    }
}
