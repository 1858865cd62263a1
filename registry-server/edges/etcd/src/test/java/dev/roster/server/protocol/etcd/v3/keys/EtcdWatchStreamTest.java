package dev.roster.server.protocol.etcd.v3.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.roster.etcd.Event;
import dev.roster.etcd.WatchRequest;
import dev.roster.etcd.WatchResponse;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.Callers;
import dev.roster.server.fixture.MovableClock;
import dev.roster.server.kv.KeyWatches;
import dev.roster.server.kv.Tree;
import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.etcd.v3.Headers;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Role;
import dev.roster.server.store.Command.Compact;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.LocalReplicator;
import dev.roster.server.store.state.ReplicatedStore;
import io.grpc.Status;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Watchers on a store in memory, where the test decides when the client reads and when a second passes. */
@Timeout(30)
class EtcdWatchStreamTest {
    private static final Tree TREE = Tree.keys(new NamespaceName("shop"));
    private static final int MOST_WATCHES = 3;
    private static final int MEBIBYTE = 1024 * 1024;

    private final MovableClock clock = new MovableClock();
    private final Store store = new ReplicatedStore(new LocalReplicator(Runnable::run, clock), Runnable::run);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final KeyWatches watches = new KeyWatches(store, Reauthorization.open(), clock, MOST_WATCHES, meters);
    private final FakeResponses client = new FakeResponses();
    private final EtcdWatchStream stream = new EtcdWatchStream(
            (range, start, ready) -> watches.open(Callers.of(Role.READER), TREE, range, start, ready),
            new Headers(() -> new ClusterState("c", "m", "m", 1, 0, List.of(), 1, true),
                    () -> store.view().revision().value(), () -> 0),
            failure -> Status.RESOURCE_EXHAUSTED.withDescription(failure.getClass().getSimpleName()),
            new EventMessages(), client);

    @Test
    void numbersWatchersAndRefusesSomeWithoutEndingTheOthers() {
        create("key: 'a' watch_id: 1", "key: 'a' watch_id: 1", "key: 'b' range_end: 'a'", "key: 'b'", "key: 'c'",
                "key: 'd'");

        assertThat(told()).containsExactly("#1 @0 created",
                "#-1 @0 created canceled mvcc: duplicate watch ID provided on the WatchStream",
                "#-1 @0 created canceled mvcc: watcher range is empty", "#0 @0 created", "#2 @0 created",
                "#-1 @0 created canceled rpc error: code = ResourceExhausted desc = TooManyWatchesException");
    }

    @Test
    void tellsNothingAfterACancellationAndLetsGoOfAllAtTheEnd() {
        begin("key: 'a'", "key: 'b'");
        put("a", 1);

        request("cancel_request {watch_id: 0}");
        request("cancel_request {watch_id: 9}");

        assertThat(told()).containsExactly("#0 @1 canceled");
        stream.onClose();
        assertThat(meters.get("roster.keys.watches").gauge().value()).isZero();
    }

    @Test
    void tellsASlowClientInOneResponseWhatItHasMissed() {
        begin("key: 'a' filters: NODELETE");
        client.room = 0;
        put("a", 1);
        commit(new DeleteKeys(TREE.range()));
        put("a", 1);
        assertThat(told()).isEmpty();

        readOn(1);

        assertThat(told()).containsExactly("#0 @3 a1 a3");
    }

    @Test
    void tellsAClientThatHasFallenBehindTheHistoryWhereItCanBegin() {
        begin("key: 'a'");
        client.room = 0;
        IntStream.range(0, 3).forEach(_ -> put("a", 1));
        store.compact(new Compact(new Revision(2))).join();

        readOn(10);

        assertThat(told()).containsExactly("#0 @0 canceled from 3");
        create("key: 'a' start_revision: 3");
        assertThat(told()).containsExactly("#1 @3 created", "#1 @3 a3");
    }

    @Test
    void tellsProgressAfterAllEarlierEventsAndBeforeAllLaterOnes() {
        begin("key: 'a'", "key: 'b'");
        client.room = 0;
        put("a", MEBIBYTE);
        put("a", MEBIBYTE);
        request("progress_request {}");
        put("b", 1);
        assertThat(stream.takesRequests()).isFalse();

        readOn(10);

        assertThat(told()).containsExactly("#0 @1 a1", "#0 @2 a2", "#-1 @2", "#1 @3 b3");
        assertThat(stream.takesRequests()).isTrue();
    }

    @Test
    void notifiesThoseWhoAskOfRevisionsThatPassButNeverBeforeTheirStart() {
        begin("key: 'a' progress_notify: true", "key: 'a'", "key: 'a' progress_notify: true start_revision: 9");
        put("other", 1);

        pass(EtcdWatchStream.PROGRESS_SECONDS);
        assertThat(told()).containsExactly("#0 @1");

        pass(EtcdWatchStream.PROGRESS_SECONDS);
        assertThat(told()).isEmpty();
    }

    @Test
    void tellsNoProgressThatLiesBeforeWhatAWatcherHasSeen() {
        begin("key: 'a' start_revision: 3");
        put("other", 1);

        request("progress_request {}");
        assertThat(told()).isEmpty();

        put("other", 1);
        request("progress_request {}");
        assertThat(told()).containsExactly("#-1 @2");
    }

    @Test
    void splitsARevisionOnlyForThoseWhoAsk() {
        put("a", MEBIBYTE);
        put("b", MEBIBYTE);
        begin("key: 'a' range_end: 'z' prev_kv: true", "key: 'a' range_end: 'z' prev_kv: true fragment: true");

        commit(new DeleteKeys(TREE.range()));

        assertThat(told()).containsExactlyInAnyOrder("#0 @3 a3 b3", "#1 @3 fragment a3", "#1 @3 b3");
    }

    @Test
    void hasAClientReadAnewWhenARevisionIsTooLargeToTell() {
        IntStream.range(0, 33).forEach(i -> put("k" + i, MEBIBYTE));
        begin("key: 'a' range_end: 'z' prev_kv: true");

        commit(new DeleteKeys(TREE.range(), false));

        assertThat(told()).singleElement().asString()
                .startsWith("#0 @0 canceled from 35 roster: the events of one revision have");
        assertThat(client.rejections).containsExactly(Limit.RESPONSE_SIZE);
        assertThat(client.heldBytes).isZero();
    }

    @Test
    void losesAndRepeatsNothingHoweverTheClientReads() {
        long seed = Long.getLong("roster.watch.seed", System.nanoTime());
        System.out.println("-Droster.watch.seed=" + seed);
        Random random = new Random(seed);
        begin("key: 'a'", "key: 'a' range_end: 'z'");
        List<WatchResponse> responses = new ArrayList<>();

        for (int step = 0; step < 2000; step++) {
            switch (random.nextInt(6)) {
                case 0 -> readOn(random.nextInt(3));
                case 1 -> responses.addAll(client.take(WatchResponse.class));
                case 2 -> request(stream.takesRequests() ? "progress_request {}" : "");
                default -> put("a", random.nextInt(30_000));
            }
        }
        readOn(Integer.MAX_VALUE);
        responses.addAll(client.take(WatchResponse.class));

        long[] last = new long[2];
        for (WatchResponse response : responses) {
            if (response.getWatchId() == WatchResponses.NO_WATCHER) {
                assertThat(last).containsOnly(response.getHeader().getRevision());
            }
            for (Event event : response.getEventsList()) {
                assertThat(event.getKv().getModRevision()).isEqualTo(++last[(int) response.getWatchId()]);
            }
        }
        assertThat(last).containsOnly(store.view().revision().value());
    }

    private void begin(String... watchers) {
        create(watchers);
        assertThat(told()).hasSize(watchers.length).allMatch(line -> line.endsWith("created"));
    }

    private void create(String... watchers) {
        Stream.of(watchers).forEach(fields -> request("create_request {" + fields + "}"));
    }

    private void request(String text) {
        try {
            stream.onRequest(TextFormat.parse(text, WatchRequest.class));
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private void put(String key, int bytes) {
        commit(new PutKey(TREE.stored(Key.of(key)), Value.of(new byte[bytes])).withoutPrevious());
    }

    private void commit(Operation operation) {
        store.commit(Txn.of(operation)).join();
    }

    private void readOn(int responses) {
        client.room = responses;
        stream.onReady();
    }

    private void pass(int seconds) {
        IntStream.range(0, seconds).forEach(_ -> stream.onSecond());
    }

    /** Returns a line for each response: watcher, revision, flags, and key and revision of each event. */
    private List<String> told() {
        return client.take(WatchResponse.class).stream()
                .map(response -> "#" + response.getWatchId() + " @" + response.getHeader().getRevision()
                        + (response.getCreated() ? " created" : "") + (response.getCanceled() ? " canceled" : "")
                        + (response.getFragment() ? " fragment" : "")
                        + (response.getCompactRevision() > 0 ? " from " + response.getCompactRevision() : "")
                        + " " + response.getCancelReason() + response.getEventsList().stream().map(Event::getKv)
                                .map(key -> key.getKey().toStringUtf8() + key.getModRevision())
                                .collect(Collectors.joining(" ")))
                .map(String::strip).toList();
    }
}
