package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.roster.etcd.TxnRequest;
import dev.roster.etcd.TxnResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests about keys that Roster answers otherwise than etcd 3.4, with both answers. The reasons are in the package {@code protocol.etcd.v3}. */
@BesideEtcd
@Tag("compat")
class IntendedDifferencesIT {

    @Test
    void sortsTheWholeRangeBeforeTheLimit(SideBySide both) {
        both.assertSame(t -> List.of("a 3", "b 2", "c 1").forEach(pair -> t.ctl("put least/" + pair)));
        String least = "get least/ --prefix --sort-by=VALUE --limit=1 --print-value-only";

        assertThat(both.etcd().ctl(least).out()).isEqualTo("2\n");
        assertThat(both.roster().ctl(least).out()).isEqualTo("1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
            success { request_put { key: '~~twice' } }
            success { request_delete_range { key: '~~' range_end: '\\0' } }""", """
            success { request_txn { success { request_put { key: 'twice' } } } }
            success { request_txn { success { request_delete_range { key: 'twice' } } } }"""})
    void refusesEveryTransactionThatPutsAndDeletesAKey(String text, SideBySide both) throws Exception {
        TxnRequest txn = TextFormat.parse(text, TxnRequest.class);

        assertThat(commit(both.etcd(), txn)).isInstanceOf(TxnResponse.class);
        assertThat(commit(both.roster(), txn)).asString().contains("INVALID_ARGUMENT: etcdserver: duplicate key");
    }

    @Test
    void readsThePresentAtANegativeRevisionInTransactionsToo(SideBySide both) throws Exception {
        TxnRequest txn = TextFormat.parse("success { request_range { key: 'a' revision: -2 } }", TxnRequest.class);

        assertThat(commit(both.etcd(), txn)).asString().contains("has been compacted");
        assertThat(commit(both.roster(), txn)).isInstanceOf(TxnResponse.class);
    }

    @Test
    void tellsADeletionAtTheRevisionOfACompaction(SideBySide both) {
        assertThat(watchFromACompactedDeletion(both.etcd())).isEqualTo("PUT\nedge\nagain\n");
        assertThat(watchFromACompactedDeletion(both.roster())).isEqualTo("DELETE\nedge\n\nPUT\nedge\nagain\n");
    }

    @Test
    void boundsTheLengthOfKeys(SideBySide both) {
        String put = "put " + "k".repeat(4001) + " value";

        assertThat(both.etcd().ctl(put).out()).isEqualTo("OK\n");
        assertThat(both.roster().ctl(put).err()).containsPattern("4,?000");
    }

    private static String watchFromACompactedDeletion(Side side) {
        side.ctl("put edge once");
        String deleted = side.ctl("del edge -w json").find("\"revision\":(\\d+)");
        side.ctl("put edge again");
        side.ctl("compaction --physical " + deleted);
        try (Etcdctl watch = Etcdctl.start(side, 3, "watch edge --rev=" + deleted)) {
            return watch.awaitOutput("again\n").stop().out();
        }
    }

    private static Message commit(Side side, TxnRequest txn) throws InterruptedException {
        try (GrpcConnection connection = new GrpcConnection(side)) {
            return connection.ask("KV/Txn", txn, TxnResponse.getDefaultInstance()).next();
        }
    }
}
