package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.roster.api.security.Role;
import dev.roster.etcd.PutRequest;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RequestOp;
import dev.roster.etcd.TxnRequest;
import dev.roster.system.ImageMemory;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Large ranges on a member with the image's defaults. Prints its peak memory and the latency of another client, whose
 * p99 should stay below 100 ms on a machine that does nothing else.
 */
@Tag("long")
@Isolated
@Timeout(900)
@EnabledOnOs(OS.LINUX)
class LargeRangesIT {
    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final int RANGE_BYTES = 30_000_000;
    private static final int WINDOW_BYTES = 4 * 1024 * 1024;

    private final int port = FreePorts.next();
    private final List<GreedyClient> clients = new ArrayList<>();
    private RosterProcess member;
    private String token;

    @BeforeEach
    void start() {
        member = ImageMemory.member().property("roster.protocol.enabled", "etcd")
                .property("roster.protocol.etcd.port", Integer.toString(port)).build();
        token = member.start().awaitReady().issueToken(Role.EDITOR);
    }

    @AfterEach
    void stop() {
        clients.forEach(GreedyClient::close);
        member.close();
    }

    @Test
    void servesFiftyRangesAtOnceAndOneThatExceedsTheMemoryForResponses() throws IOException {
        fill("a", RANGE_BYTES, 10_000);
        fill("b", RANGE_BYTES, 1000);
        List<GreedyClient> readers = Stream.generate(this::connect).limit(50).toList();
        measure("no ranges", done -> done >= 500);

        readAtOnce("50 ranges of 3,000 keys and 30 MB", readers, range("a", "b"), RANGE_BYTES);
        readAtOnce("50 ranges of 30,000 keys and 30 MB", readers, range("b", "c"), RANGE_BYTES);
        fill("c", 140_000_000, 500_000);
        readAtOnce("2 ranges of 200 MB", readers.subList(0, 2), range("a", "d"), 200_000_000);

        assertThat(ImageMemory.peakMib(member)).isLessThan(ImageMemory.LIMIT_MIB);
        assertThat(member.log()).doesNotContain("ERROR", "has rejected", "memory is short");
    }

    private void readAtOnce(String load, List<GreedyClient> readers, RangeRequest.Builder range, int bytes)
            throws IOException {
        List<GreedyClient.Call> calls = readers.stream().map(reader -> reader.ask(RANGE, range).readOn()).toList();

        measure(load, _ -> calls.stream().allMatch(GreedyClient.Call::isOver));

        assertThat(calls).extracting(GreedyClient.Call::status).containsOnly("OK");
        assertThat(calls).allMatch(call -> call.bytes.get() > bytes);
    }

    /** Writes and reads a small key in turn. It uses the gateway, since clients of gRPC share their threads. */
    private void measure(String load, IntPredicate finished) throws IOException {
        Side other = Side.at("roster", port);
        List<Long> nanos = new ArrayList<>();
        do {
            long began = System.nanoTime();
            assertThat(other.http("POST", nanos.size() % 2 == 0 ? "/v3/kv/put" : "/v3/kv/range", "{\"key\": \"eg==\"}",
                    "Authorization", token).statusCode()).isEqualTo(200);
            nanos.add(System.nanoTime() - began);
        } while (!finished.test(nanos.size()));
        Collections.sort(nanos);
        System.out.printf(
                "With %s: %.1f s, peak %d MiB; %d calls of another client: median %.1f ms, p99 %.1f ms, max %.1f ms%n",
                load,
                nanos.stream().mapToLong(Long::longValue).sum() / 1e9, ImageMemory.peakMib(member), nanos.size(),
                nanos.get(nanos.size() / 2) / 1e6, nanos.get(nanos.size() * 99 / 100) / 1e6, nanos.getLast() / 1e6);
    }

    private void fill(String prefix, int bytes, int valueBytes) {
        GreedyClient writer = connect();
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        IntStream.range(0, bytes / valueBytes)
                .mapToObj(
                        i -> RequestOp.newBuilder()
                                .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(prefix + i))
                                        .setValue(value))
                                .build())
                .gather(Gatherers.windowFixed(Math.min(100, 1_000_000 / valueBytes)))
                .forEach(puts -> assertThat(
                        writer.ask("etcdserverpb.KV/Txn", TxnRequest.newBuilder().addAllSuccess(puts)).status())
                        .isEqualTo("OK"));
    }

    private GreedyClient connect() {
        clients.add(new GreedyClient(port, token, WINDOW_BYTES));
        return clients.getLast();
    }

    private static RangeRequest.Builder range(String from, String end) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(from))
                .setRangeEnd(ByteString.copyFromUtf8(end));
    }
}
