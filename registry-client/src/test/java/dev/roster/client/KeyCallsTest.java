package dev.roster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyEntry;
import dev.roster.client.StubServer.Answer;
import dev.roster.client.StubServer.Stream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the client does with keys when answers are lost and streams break. */
@Timeout(30)
class KeyCallsTest {
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();
    private StubServer server;
    private RosterClient client;
    private KeyOperations keys;

    @BeforeEach
    void open() throws IOException {
        server = new StubServer();
        client = RosterClient.builder().address(server.address()).build();
        keys = client.keys();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void repeatsNoWriteThatMayHaveBeenCarriedOut() {
        List<Runnable> writes = List.of(() -> keys.put("a", "1"), () -> keys.compareAndSet("a", "1", "2"),
                () -> keys.append("jobs", new byte[1], null), () -> keys.delete("a"), () -> keys.delete("a", 3),
                () -> keys.deleteAll("a"), () -> keys.revokeLease("1f"));

        for (Answer lost : List.of(Answer.broken(), Answer.problem(503, "outcome-unknown", ""))) {
            server.otherwise(lost).asked().clear();
            writes.forEach(write -> assertThatThrownBy(write::run).isInstanceOf(RosterOutcomeUnknownException.class));
            assertThat(server.asked()).hasSameSizeAs(writes);
        }
    }

    @Test
    void repeatsAWriteThatWasNotCarriedOut() {
        server.next(Answer.problem(503, "no-leader", ", \"outcome\": \"not-done\""))
                .next(Answer.json(201, "{\"key\": \"a\", \"revision\": 7, \"version\": 1}"));

        assertThat(keys.put("a", "1").revision()).isEqualTo(7);
    }

    @Test
    void repeatsARenewalWhoseAnswerWasLost() {
        server.next(Answer.broken()).next(Answer.problem(404, "lease-not-found", ""));

        assertThat(keys.renewLease("1f")).isEmpty();
    }

    @Test
    void resumesAWatchAfterTheLastRevisionAndTellsNothingTwice() throws InterruptedException {
        keys.watchAll("jobs/", 4L, new Recorder());

        Stream first = server.stream();
        assertThat(first.request())
                .isEqualTo("{\"since\":4,\"keys\":[{\"namespace\":\"default\",\"prefix\":\"jobs/\"}]}");
        first.send("change", 6, change(6)).send("progress", 8, "{\"revision\": 8}").end();
        Stream second = server.stream().send("change", 6, change(6)).send("change", 9, change(9));

        assertThat(second.request()).contains("\"since\":8");
        assertThat(List.of(told.take(), told.take())).containsExactly("change 6", "change 9");
    }

    @Test
    void tellsASnapshotWhenTheChangesAreNoLongerKept() throws InterruptedException {
        server.watchAnswer((stub, exchange, body) -> {
            stub.watchAnswer(null);
            Answer.problem(410, "revision-compacted", "").give(stub, exchange, body);
        });
        keys.watch("a", 4L, new Recorder());

        Stream stream = server.stream().send("snapshot", 90,
                "{\"revision\": 90, \"keys\": [{\"target\": {\"key\": \"a\"}, \"items\": []}]}");

        assertThat(stream.request()).doesNotContain("since");
        assertThat(told.take()).isEqualTo("snapshot 90");
    }

    @Test
    void tellsASnapshotInPlaceOfAChangeWhoseKeysAreOmitted() throws InterruptedException {
        keys.watchAll("", 4L, new Recorder());
        server.stream().send("change", 5, "{\"revision\": 5, \"keysOmitted\": 200000}");

        Stream second = server.stream().send("snapshot", 5, "{\"revision\": 5, \"keys\": [{\"items\": []}]}");

        assertThat(second.request()).doesNotContain("since");
        assertThat(told.take()).isEqualTo("snapshot 5");
    }

    @Test
    void tellsOfARefusalOnceAndGoesOnWhenItIsOver() throws InterruptedException {
        server.watchAnswer(Answer.problem(403, "forbidden", ""));
        KeyWatch watch = keys.watch("a", 4L, new Recorder());
        await("a second refusal").until(() -> server.asked().size() >= 2);
        assertThat(watch.status().failure()).isInstanceOf(RosterRejectedException.class);
        assertThat(client.watch().status().failure()).isNull();

        server.watchAnswer(null).stream().send("change", 5, change(5));

        assertThat(List.of(told.take(), told.take())).containsExactly("forbidden", "change 5");
    }

    @Test
    void goesOnAfterAListenerHasFailedAndEndsWithTheClient() throws InterruptedException {
        BlockingQueue<Thread> callers = new LinkedBlockingQueue<>();
        keys.watch("a", 4L, new Recorder() {
            @Override
            public void onChange(long revision, List<KeyChange> changes) {
                callers.add(Thread.currentThread());
                throw new IllegalStateException("thrown by the test");
            }
        });
        server.stream().send("change", 5, change(5)).send("change", 6, change(6));
        Thread thread = callers.take();
        assertThat(callers.take()).isSameAs(thread);

        client.close();

        thread.join();
        assertThatThrownBy(() -> keys.watch("a", null, new Recorder())).hasMessage("the client is closed");
    }

    private static String change(long revision) {
        return "{\"revision\": " + revision + ", \"keys\": [{\"namespace\": \"default\", \"key\": \"a\"}]}";
    }

    private class Recorder implements KeyListener {
        @Override
        public void onSnapshot(long revision, List<KeyEntry> all) {
            told.add("snapshot " + revision);
        }

        @Override
        public void onChange(long revision, List<KeyChange> changes) {
            told.add("change " + revision);
        }

        @Override
        public void onRefused(RosterRejectedException reason) {
            told.add(reason.problem().code());
        }
    }
}
