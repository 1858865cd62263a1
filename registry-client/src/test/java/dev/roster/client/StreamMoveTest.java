package dev.roster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.watch.WatchMove;
import dev.roster.client.StubServer.Answer;
import dev.roster.client.StubServer.Stream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the client does when a member asks it to move. */
class StreamMoveTest {

    @AutoClose
    private final StubServer one = new StubServer();
    @AutoClose
    private final StubServer other = new StubServer();
    private RosterClient client = RosterClient.builder().address(one.address()).build();

    StreamMoveTest() throws IOException {}

    @AfterEach
    void close() {
        client.close();
    }

    private static Stream begin(StubServer server) {
        return server.stream().send("snapshot", 5, """
                {"revision":5,"services":[],"configs":[{"namespace":"default","name":"app"}]}""");
    }

    private void assertReceives(StubServer server, Stream stream, long revision) {
        stream.send("progress", revision, "{\"revision\":" + revision + "}");
        await().atMost(Duration.ofSeconds(30)).until(() -> client.watch().status().revision() == revision);
        assertThat(client.watch().status().address()).hasToString(server.address());
    }

    private Stream assertResumes(StubServer server, long since) {
        Stream stream = server.stream();
        assertThat(stream.request()).contains("\"since\":" + since);
        assertThat(stream.header("Roster-Movable")).isEqualTo("true");
        assertReceives(server, stream, since + 1);
        return stream;
    }

    @Test
    void skipsATargetThatRecentlyDidNotRespond() {
        client.watch().config("app");
        Stream stream = begin(one);
        one.watchAnswer(Answer.problem(503, "overloaded", ""));
        other.watchAnswer(Answer.broken());
        String move = "{\"address\":\"" + other.address() + "\"}";
        assertReceives(one, stream.send("move", 5, move), 6);
        int requests = other.asked().size();

        assertReceives(one, stream.send("move", 6, move), 7);

        assertThat(other.asked()).isNotEmpty().hasSize(requests);
    }

    @Test
    void startsNoAttemptAfterTheDeadlineOfAMove() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        client.close();
        client = RosterClient.builder().address(one.address()).clock(now::get).build();
        client.watch().config("app");
        Stream stream = begin(one);
        one.watchAnswer((server, exchange, body) -> {
            now.updateAndGet(time -> time.plusSeconds(2));
            Answer.problem(409, "conflict", "").give(server, exchange, body);
        });

        assertReceives(one, stream.send("move", 5, "{\"member\":\"b\"}"), 6);

        assertThat(one.asked()).filteredOn(request -> request.header("Roster-move-to").equals("b")).hasSize(2);
    }

    @Test
    void movesToAnotherAddressOfItsList() {
        client.close();
        client = RosterClient.builder().addresses(List.of(URI.create(one.address()), URI.create(other.address())))
                .build();
        client.watch().config("app");
        await().atMost(Duration.ofSeconds(30)).until(() -> one.hasStream() || other.hasStream());
        List<StubServer> order = one.hasStream() ? List.of(one, other) : List.of(other, one);

        begin(order.get(0)).send("move", 5, "{}");

        assertResumes(order.get(1), 5);
    }

    @Test
    void reconnectsToItsOnlyAddress() {
        client.watch().config("app");
        begin(one).send("move", 5, "{}");

        assertResumes(one, 5);
    }

    @Test
    void triesSeveralConnectionsToReachTheNamedMember() {
        client.watch().config("app");
        Stream stream = begin(one);
        one.watchAnswer(Answer.problem(409, "conflict", ""));

        stream.send("move", 5, "{\"member\":\"b\"}");

        assertReceives(one, stream, 6);
        assertThat(one.asked()).filteredOn(request -> request.header("Roster-move-to").equals("b")).hasSize(4);
    }

    @Test
    void staysWhileAListenerHasNotSeenAChange() {
        CompletableFuture<Boolean> listener = new CompletableFuture<>();
        client.watch().service("orders", service -> listener.join());
        try {
            Stream stream = one.stream()
                    .send("snapshot", 5, WatchTest.snapshot(5, WatchTest.service("orders", 5, "a"), null))
                    .send("move", 5, "{}");

            assertReceives(one, stream, 6);
            assertThat(one.hasStream()).isFalse();
        } finally {
            listener.complete(true);
        }
    }

    @Test
    void usesAnAdvertisedAddressUntilItFails() {
        client.watch().config("app");
        begin(one).send("move", 5, "{\"address\":\"" + other.address() + "\"}");
        Stream moved = assertResumes(other, 5);
        client.registry().deregister("orders", "a");
        assertThat(other.asked()).anyMatch(request -> request.method().equals("DELETE"));

        other.watchAnswer(Answer.problem(503, "no-leader", ""));
        moved.end();

        assertResumes(one, 6);
    }

    @Test
    void keepsItsStreamIfItCannotMove() {
        client.watch().config("app");
        Stream stream = begin(one);
        one.watchAnswer(Answer.problem(503, "overloaded", ""));
        other.watchAnswer(Answer.broken());

        stream.send("move", 5, "{\"address\":\"" + other.address() + "\"}").send("move", 5, "not JSON");

        assertReceives(one, stream, 6);
        assertThat(other.asked()).isNotEmpty();
    }

    @Test
    void ignoresAWeakerOrMalformedAddress() {
        URI sender = URI.create("https://127.0.0.1:1");

        assertThat(new WatchMove("b", "https://127.0.0.1:2/").target(sender))
                .contains(URI.create("https://127.0.0.1:2"));
        assertThat(List.of("http://127.0.0.1:2", "https://ann@127.0.0.1", "https://127.0.0.1:70000", "/path", "a b"))
                .allSatisfy(address -> assertThat(new WatchMove("b", address).target(sender)).isEmpty());
    }
}
