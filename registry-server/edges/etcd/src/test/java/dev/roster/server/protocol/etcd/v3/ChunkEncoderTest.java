package dev.roster.server.protocol.etcd.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.roster.etcd.KeyValuePair;
import dev.roster.etcd.RangeResponse;
import dev.roster.etcd.ResponseHeader;
import dev.roster.etcd.ResponseOp;
import dev.roster.etcd.TxnResponse;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChunkEncoderTest {

    @ParameterizedTest
    @CsvSource({"0, 0", "20000, 0", "300, 1000", "3, 65535", "3, 65536", "3, 65537", "2, 500000"})
    void chunksAreSmallAndAddUpToTheWholeMessage(int keys, int valueBytes) {
        byte[] value = new byte[valueBytes];
        new SplittableRandom(keys).nextBytes(value);
        RangeResponse.Builder range = RangeResponse.newBuilder().setMore(true).setCount(keys);
        for (int i = 0; i < keys; i++) {
            range.addKvs(KeyValuePair.newBuilder().setKey(ByteString.copyFromUtf8("k" + i))
                    .setValue(ByteString.copyFrom(value)).setLease(-i));
        }
        Message message = TxnResponse.newBuilder().setHeader(ResponseHeader.getDefaultInstance()).setSucceeded(true)
                .addAllResponses(Collections.nCopies(2, ResponseOp.newBuilder().setResponseRange(range).build()))
                .build();

        assertThat(joined(new ChunkEncoder.Binary(message), 0)).isEqualTo(message.toByteArray());
        assertThat(joined(new ChunkEncoder.Json(message), valueBytes / 3 * 4)).isEqualTo(JsonResponses.whole(message));
    }

    private static byte[] joined(ChunkEncoder encoder, int unsplitBytes) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ByteBuffer chunk = encoder.next(); chunk.remaining() > 0; chunk = encoder.next()) {
            assertThat(chunk.remaining()).isLessThan(3 * ChunkEncoder.CHUNK_BYTES + unsplitBytes);
            all.writeBytes(ByteString.copyFrom(chunk).toByteArray());
        }
        return all.toByteArray();
    }
}
