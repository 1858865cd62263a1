package dev.roster.server.protocol.etcd.v3.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import dev.roster.etcd.TxnRequest;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.store.Txn;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KvRequestsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            success {PUT} success {PUT}                                             | duplicate key given in txn request
            failure {DELETE} failure {PUT}                                          | duplicate key given in txn request
            success {PUT} success {request_txn {failure {DELETE}}}                  | duplicate key given in txn request
            success {request_txn {success {PUT}}} success {request_txn {failure {PUT}}} | duplicate key given in txn request
            success {}                                                              | key not found
            compare {}                                                              | key is not provided
            success {request_put {key: "a" value: "v" ignore_value: true}}          | value is provided
            success {request_put {key: "a" lease: 1 ignore_lease: true}}            | lease is provided
            success {request_range {key: "a" sort_target: 9}}                       | invalid sort option
            """)
    void refusesInAnyBranch(String text, String error) {
        assertThatThrownBy(() -> txn(text)).isInstanceOf(EtcdException.class).hasMessage("etcdserver: " + error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"success {PUT} failure {PUT}", "success {DELETE} success {DELETE}",
            "success {request_txn {success {PUT} failure {DELETE}}}",
            "success {DELETE} success {request_put {key: 'c'}}"})
    void takesWritesThatCannotCollide(String text) throws IOException {
        assertThat(txn(text).then()).isNotEmpty();
    }

    @Test
    void givesANestedTransactionWhatTheLongestListLeaves() throws IOException {
        String outer = "failure {DELETE}".repeat(100) + "success {request_txn {";

        assertThat(txn(outer + "success {DELETE}".repeat(28) + "}}").otherwise()).hasSize(100);
        assertThatThrownBy(() -> txn(outer + "success {DELETE}".repeat(29) + "}}"))
                .hasMessage("etcdserver: too many operations in txn request");
    }

    private static Txn txn(String text) throws IOException {
        return KvRequests.txn(TextFormat.parse(text.replace("PUT", "request_put {key: 'b'}")
                .replace("DELETE", "request_delete_range {key: 'a' range_end: 'c'}"), TxnRequest.class));
    }
}
