package dev.roster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.api.logging.TemporaryLogLevel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stream that carries log levels, against a scripted server. */
class LogLevelReceiverTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String EVENT = """
            {"revision":7,"support":"enabled","levels":[{"id":"1","logger":"com.shop","level":"DEBUG",\
            "state":"pending","remaining":"PT15M","setBy":"alice","reason":""}]}""";

    private final List<String> seen = new CopyOnWriteArrayList<>();
    private StubServer server;
    private RosterClient client;

    @BeforeEach
    void open() throws IOException {
        server = new StubServer().otherwise(StubServer.Answer.json(200, EVENT));
        client = RosterClient.builder().address(server.address()).build();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void sharesTheStreamAndSkipsAnEventThatItCannotRead() {
        receive();
        client.watch().service("stock");
        StubServer.Stream stream = server.stream();
        while (!stream.request().contains("stock")) {
            stream = server.stream();
        }
        assertThat(stream.header("Roster-Log-Levels-For")).isEqualTo("default/orders/a");
        assertThat(stream.request()).as("only a header asks for them").doesNotContainIgnoringCase("level");

        stream.send("log-levels", 0, EVENT.replace("pending", "unheard-of")).send("log-levels", 0, EVENT);

        await().atMost(SOON).until(() -> seen.contains("+com.shop"));
        client.close();
        assertThat(seen).containsExactly("+com.shop", "-com.shop");
    }

    @Test
    void aRejectionIsNoOutageAndDelaysNoSubscription() {
        server.watchAnswer(StubServer.Answer.problem(400, "invalid-argument", ""));
        receive();
        await().atMost(SOON).pollDelay(Duration.ofMillis(500)).until(() -> !server.asked().isEmpty());
        assertThat(server.asked()).hasSize(1);
        assertThat(client.watch().status().failure()).isNull();

        server.watchAnswer(null);
        Watched<?> config = client.watch().config("app");
        server.stream().send("snapshot", 5,
                "{\"revision\":5,\"configs\":[{\"namespace\":\"default\",\"name\":\"app\"}]}");

        assertThat(config.await(SOON)).isPresent();
        assertThat(client.watch().status().connected()).isTrue();
    }

    @Test
    void rejectsAnIdForWhichTheServerWouldRejectTheStream() {
        assertThatThrownBy(() -> client.receiveLogLevels("orders", "a/b", null)).hasMessageContaining("id: expected");
    }

    private void receive() {
        client.receiveLogLevels("orders", "a", new LogLevelReceiver.Target() {
            @Override
            public void apply(TemporaryLogLevel level) {
                seen.add("+" + level.logger());
            }

            @Override
            public void restore(TemporaryLogLevel level) {
                seen.add("-" + level.logger());
            }
        });
    }
}
