package dev.roster.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.roster.api.security.Role;
import dev.roster.etcd.Comparison;
import dev.roster.etcd.LockRequest;
import dev.roster.etcd.PutRequest;
import dev.roster.etcd.RangeRequest;
import dev.roster.etcd.RequestOp;
import dev.roster.etcd.TxnRequest;
import dev.roster.etcd.WatchCreateRequest;
import dev.roster.etcd.WatchRequest;
import dev.roster.system.etcd.GreedyClient.Call;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Clients of etcd that ask too much of a small member: they get a status that says so, others are served meanwhile, and everything is
 * given back when they go. The member ends if its heap runs out. Figures of its memory are printed.
 */
@Timeout(120)
@Tag("long")
class LimitsIT {
    private static final int MEBIBYTE = 1024 * 1024;

    /** The defaults of {@code roster.protocol.max-memory} at this heap, and of {@code roster.caller.max-streams}. */
    private static final int MAX_MEMORY = 64 * MEBIBYTE;
    private static final int MAX_STREAMS = 2000;

    private static final String WATCH = "etcdserverpb.Watch/Watch";
    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final String TOO_LARGE = "INVALID_ARGUMENT etcdserver: request is too large";

    private static RosterProcess server;
    private static int port;
    private static String greedyToken;
    private static String modestToken;

    private final GreedyClient greedy = new GreedyClient(port, greedyToken);
    private final GreedyClient modest = new GreedyClient(port, modestToken);

    @BeforeAll
    static void startASmallMember() throws Exception {
        port = FreePorts.next();
        server = RosterProcess.builder().jvmOptions("-Xmx256m", "-XX:+ExitOnOutOfMemoryError")
                .property("roster.protocol.enabled", "etcd")
                .property("roster.protocol.etcd.port", Integer.toString(port)).build().start().awaitReady();
        greedyToken = server.issueToken(Role.EDITOR);
        modestToken = server.issueToken(Role.ADMIN);
        checkMemory("no clients");
    }

    @AfterAll
    static void endTheMember() {
        server.close();
    }

    @AfterEach
    void givesEverythingBack() {
        greedy.close();
        modest.close();

        await("streams end with their connections",
                () -> metric("roster_protocol_streams", "roster_keys_watches", "roster_protocol_memory") == 0);
        assertThat(server.log()).doesNotContain("ERROR", "OutOfMemory", "OutOfDirectMemory");
    }

    @Test
    void takesKeysAndValuesUpToTheLimitsAndNoByteMore() {
        int largestValue = 3 * MEBIBYTE / 2 - (putting("v", MEBIBYTE).build().getSerializedSize() - MEBIBYTE);

        assertThat(put("k".repeat(4000), 1)).isEqualTo("OK");
        assertThat(put("k".repeat(4001), 1))
                .isEqualTo("INVALID_ARGUMENT roster: key is 4001 bytes, expected at most 4000 bytes");
        assertThat(put("k".repeat(100_000), 1))
                .isEqualTo("INVALID_ARGUMENT roster: key is 100000 bytes, expected at most 4000 bytes");
        assertThat(put("v", largestValue)).isEqualTo("OK");
        assertThat(put("v", largestValue + 1)).isEqualTo(TOO_LARGE);
        assertThat(put("v", 3 * MEBIBYTE)).startsWith("RESOURCE_EXHAUSTED");
        assertThat(putAsJson(largestValue).statusCode()).isEqualTo(200);
        assertThat(putAsJson(largestValue + 1).body()).contains("etcdserver: request is too large");
    }

    @Test
    void refusesTransactionsThatAreTooLargeOrReadTooMuch() {
        assertThat(put("read", MEBIBYTE)).isEqualTo("OK");
        RequestOp read = RequestOp.newBuilder().setRequestRange(getting("read")).build();

        assertThat(txn(puts(128, 12_000))).isEqualTo("OK");
        assertThat(txn(puts(129, 1))).isEqualTo("INVALID_ARGUMENT etcdserver: too many operations in txn request");
        assertThat(txn(puts(128, 13_000))).isEqualTo(TOO_LARGE);
        assertThat(txn(puts(1, 1).addAllCompare(Collections.nCopies(700_000, Comparison.getDefaultInstance()))))
                .isEqualTo(TOO_LARGE);
        assertThat(txn(puts(1, 1).addAllSuccess(Collections.nCopies(127, read))))
                .startsWith("RESOURCE_EXHAUSTED roster: ");
    }

    @Test
    void servesStreamsByTheThousandAndRefusesThoseBeyondTheShareOfACaller() throws Exception {
        List<Call> streams = watch(MAX_STREAMS, "many");
        streams.forEach(Call::readOn);
        checkMemory(MAX_STREAMS + " streams");

        assertThat(greedy.open(WATCH).status()).isEqualTo("RESOURCE_EXHAUSTED etcdserver: too many requests");
        assertThat(put("many", 50_000)).isEqualTo("OK");

        await("all are told, though a copy for each is more than the member may hold",
                () -> streams.stream().allMatch(one -> one.events.get() == 1));
    }

    @Test
    void keepsNoEventsForWatchersThatDoNotReadAndLosesNone() throws Exception {
        List<Call> streams = watch(100, "unread");
        Call reader = modest.open(WATCH).send(watching("unread")).readOn();
        await("the watcher is there", () -> reader.responses.get() == 1);

        IntStream.range(0, 100).forEach(_ -> assertThat(put("unread", 100_000)).isEqualTo("OK"));

        await("who reads is told", () -> reader.events.get() == 100);
        checkMemory("100 streams that leave 1 GB of events unread");
        Call late = streams.getFirst().readOn();
        await("who reads late is told too", () -> late.events.get() == 100);
    }

    @Test
    void keepsNoEventsForWatchersOfTheGatewayThatDoNotRead() throws Exception {
        String body = "{\"create_request\": {\"key\": \"anNvbg==\"}}".repeat(1000);
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(("POST /v3/watch HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: " + greedyToken
                            + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(StandardCharsets.UTF_8));
            await("watchers are there", () -> metric("roster_keys_watches") >= 500);

            assertThat(put("json", MEBIBYTE)).isEqualTo("OK");

            await("the socket is full", () -> metric("roster_protocol_memory") > MEBIBYTE);
            checkMemory("a stream of the gateway that leaves 1 GB of events unread");
            assertThat(metric("roster_protocol_memory")).isLessThan(4.0 * MEBIBYTE);
        }
    }

    @Test
    void letsRangesWaitWhileTheirClientReadsNone() throws Exception {
        assertThat(put("large", MEBIBYTE)).isEqualTo("OK");

        List<Call> calls = IntStream.range(0, 1000)
                .mapToObj(i -> greedy.ask(RANGE, getting("large").setSerializable(i % 2 == 0))).toList();

        await("most wait", () -> metric("roster_protocol_responses_waiting") >= 1000 - MAX_MEMORY / MEBIBYTE);
        assertThat(modest.ask(RANGE, getting("large")).status()).isEqualTo("OK");
        checkMemory("1 GB of ranges that are not read");
        calls.forEach(Call::readOn);
        assertThat(calls).extracting(Call::status).containsOnly("OK");
    }

    @Test
    void takesWaitersOfALockOutOfItsQueueWhenTheirConnectionEnds() {
        LockRequest.Builder lock = LockRequest.newBuilder().setName(ByteString.copyFromUtf8("lock"));
        Call queue = modest.open(WATCH).send(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("lock/")).setRangeEnd(ByteString.copyFromUtf8("lock0")))).readOn();
        await("the watcher is there", () -> queue.responses.get() == 1);
        assertThat(modest.ask("v3lockpb.Lock/Lock", lock).status()).isEqualTo("OK");
        IntStream.range(0, 200).forEach(_ -> greedy.ask("v3lockpb.Lock/Lock", lock));
        await("all have a key", () -> queue.events.get() == 1 + 200);

        greedy.close();

        await("their keys go before their leases of a minute do", () -> queue.events.get() == 1 + 2 * 200);
    }

    /** Opens streams with a watcher each, of which no more is read than that it is there. */
    private List<Call> watch(int count, String key) {
        List<Call> streams = IntStream.range(0, count).mapToObj(_ -> greedy.open(WATCH).send(watching(key)).read(1))
                .toList();
        await("the watchers are there", () -> streams.stream().allMatch(one -> one.responses.get() == 1));
        return streams;
    }

    private String put(String key, int valueBytes) {
        return modest.ask("etcdserverpb.KV/Put", putting(key, valueBytes)).status();
    }

    private String txn(TxnRequest.Builder request) {
        return modest.ask("etcdserverpb.KV/Txn", request).status();
    }

    private static HttpResponse<String> putAsJson(int valueBytes) {
        return Side.at("roster", port).http("POST", "/v3/kv/put",
                "{\"key\": \"dg==\", \"value\": \"" + Base64.getEncoder().encodeToString(new byte[valueBytes]) + "\"}",
                "Authorization", modestToken);
    }

    private static TxnRequest.Builder puts(int count, int valueBytes) {
        return TxnRequest.newBuilder().addAllSuccess(IntStream.range(0, count)
                .mapToObj(i -> RequestOp.newBuilder().setRequestPut(putting("txn/" + i, valueBytes)).build()).toList());
    }

    private static PutRequest.Builder putting(String key, int valueBytes) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes]));
    }

    private static RangeRequest.Builder getting(String key) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    private static WatchRequest.Builder watching(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)));
    }

    private static void checkMemory(String load) throws Exception {
        double held = metric("roster_protocol_memory");
        Process collection = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(server.pid()), "GC.run").redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        assertThat(collection.waitFor()).isZero();
        System.out.printf(
                "With %s: %.0f MiB of heap in use, %.0f MiB of direct buffers, %.1f MiB held for connections%n", load,
                metric("jvm_memory_used_bytes{area=\"heap\"") / MEBIBYTE,
                metric("jvm_buffer_memory_used_bytes{id=\"direct\"") / MEBIBYTE, held / MEBIBYTE);
        assertThat(held).isLessThanOrEqualTo(MAX_MEMORY);
    }

    /** Returns the sum of all series that begin in one of these ways. */
    private static double metric(String... names) {
        List<String> series = new Side("roster", server.address())
                .http("GET", "/actuator/prometheus", "", "Authorization", "Bearer " + modestToken)
                .body().lines().filter(line -> Stream.of(names).anyMatch(line::startsWith)).toList();
        assertThat(series).hasSizeGreaterThanOrEqualTo(names.length);
        return series.stream().mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    private static void await(String reason, Callable<Boolean> reached) {
        Awaitility.await(reason).pollDelay(Duration.ZERO).atMost(Side.PATIENCE).until(reached);
    }
}
