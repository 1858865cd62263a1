package dev.roster.server.protocol.etcd.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import dev.roster.etcd.Comparison;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RequestOp;
import dev.roster.etcd.TxnRequest;
import dev.roster.etcd.WatchResponse;
import dev.roster.server.argument.InvalidArgumentException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests and responses as bytes and as JSON. */
class MessageFormsTest {
    private static final String TOO_LARGE = "etcdserver: request is too large";

    @Test
    void readsBothSpellingsAndSkipsWhatIsUnknown() throws IOException {
        JsonRequests body = json("""
                {"key": "-_8", "rangeEnd": "Y\\ng==", "limit": "5", "revision": 7, "sort_order": "DESCEND", "sortTarget": 3,
                 "keys_only": true, "count_only": null, "later": {"key": [1]}} {}""");

        assertThat(body.next(RangeRequest.getDefaultInstance())).contains(TextFormat.parse(
                """
                key: '\\373\\377' range_end: 'b' limit: 5 revision: 7 sort_order: DESCEND sort_target: MOD keys_only: true""",
                RangeRequest.class));
        assertThat(body.next(RangeRequest.getDefaultInstance())).contains(RangeRequest.getDefaultInstance());
        assertThat(body.next(RangeRequest.getDefaultInstance())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"compare": [{"result": "GRATER"}]}             | expected one of [EQUAL, GREATER, LESS, NOT_EQUAL]
            {"compare": [{"key": "a key"}]}                 | expected bytes in Base64
            {"compare": [{"key": 1234}]}                    | expected a string
            {"compare": [{"version": 1.5}]}                 | expected a whole decimal number
            {"compare": [{"version": {}}]}                  | expected a whole decimal number
            {"compare": [null]}                             | expected an object
            {"compare": {}}                                 | expected a list
            {"success": [{"request_put": {"prev_kv": 1}}]}  | expected true or false
            {"compare": [                                   | cannot be read at line 1, column 14
            []                                              | expected an object
            """)
    void saysWhatIsWrongWithJson(String body, String error) {
        assertThatThrownBy(() -> json(body).next(TxnRequest.getDefaultInstance()))
                .isInstanceOfAny(EtcdException.class, InvalidArgumentException.class).hasMessageContaining(error);
    }

    @Test
    void refusesSmallRequestsOfVeryManyFieldsInBothForms() {
        TxnRequest wide = nested(TxnRequest.newBuilder()
                .addAllCompare(Collections.nCopies(RequestLimits.MAX_FIELDS, Comparison.getDefaultInstance())).build());

        assertThatThrownBy(() -> BinaryMessages.read(wide.toByteArray(), wide)).hasMessage(TOO_LARGE);
        assertThatThrownBy(() -> new JsonRequests(JsonResponses.whole(wide)).next(wide)).hasMessage(TOO_LARGE);
    }

    @Test
    void refusesDeepRequestsInBothForms() {
        TxnRequest deep = Stream.iterate(TxnRequest.getDefaultInstance(), MessageFormsTest::nested).skip(20).findFirst()
                .orElseThrow();

        assertThatThrownBy(() -> BinaryMessages.read(deep.toByteArray(), deep))
                .hasMessageContaining("nested too deeply");
        assertThatThrownBy(() -> new JsonRequests(JsonResponses.whole(deep)).next(deep))
                .hasMessageContaining("at most 32 levels");
    }

    @Test
    void writesLongNumbersAsStringsAndLeavesDefaultsOut() throws IOException {
        WatchResponse response = TextFormat.parse("""
                header {member_id: 18446744073709551615} watch_id: -1 created: true cancel_reason: 'a = "b"'
                events {type: DELETE kv {key: '\\373\\377'}} events {}""", WatchResponse.class);

        assertThat(JsonResponses.line(response)).asString(StandardCharsets.UTF_8).isEqualTo("""
                {"result":{"header":{"member_id":"18446744073709551615"},"watch_id":"-1","created":true,\
                "cancel_reason":"a = \\"b\\"","events":[{"type":"DELETE","kv":{"key":"+/8="}},{}]}}
                """);
    }

    private static JsonRequests json(String body) {
        return new JsonRequests(body.getBytes(StandardCharsets.UTF_8));
    }

    private static TxnRequest nested(TxnRequest inner) {
        return TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(inner)).build();
    }
}
