package dev.roster.server.protocol.consul.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.protocol.Protocol;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class BlockingQueriesTest extends CatalogServerTest {
    private static final int QUERIES = Integer.getInteger("consul.queries", 50);

    /** Below the limit of one caller at one address. */
    private static final int QUERIES_PER_ADDRESS = 1000;

    @Autowired
    private MeterRegistry meters;

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void queriesEndWithTheirConnections() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        awaitWaiting(0);
    }

    @Test
    void eachOfManyWakesForItsOwnServiceAlone() throws IOException {
        for (int i = 0; i < QUERIES; i++) {
            begin("health/service/$" + i + "?index=" + index("health/service/$" + i));
        }
        awaitWaiting(QUERIES);

        for (int i = 0; i < QUERIES; i++) {
            assertThat(waiting()).as("waiting after %d changes", i).isEqualTo(QUERIES - i);
            assertThat(sockets.get(i).getInputStream().available()).as("bytes before its own change").isZero();

            register("'Name':'$" + i + "','Address':'h" + i + ".test'");

            assertThat(end(sockets.get(i))).startsWith("HTTP/1.1 200").contains(expand("'Service':'$" + i + "'"));
        }
    }

    @Test
    void indexesRiseOnlyWithTheirAnswers() throws IOException {
        register("'Name':'$','Check':{'TTL':'1h','Status':'passing'}");
        long before = index("health/service/$");

        put("agent/check/pass/service:$?note=again", "");
        register("'Name':'$','Check':{'TTL':'1h','Status':'passing'}");
        assertThat(index("health/service/$?wait=10ms&index=" + before)).isEqualTo(before);

        put("agent/check/fail/service:$", "");
        long failed = index("health/service/$?index=" + before);
        assertThat(failed).isGreaterThan(before).isNotEqualTo(index("catalog/services"));

        Socket query = begin("health/service/$?index=" + failed);
        begin("health/service/$never?index=" + failed);
        awaitWaiting(2);
        put("agent/service/deregister/$", "");
        assertThat(end(query)).endsWith("[]");
        assertThat(index("health/service/$")).isGreaterThan(failed);
    }

    @Test
    void aQueryByHashWakesForTheDefinitionAndNotForChecks() throws IOException {
        register("'Name':'$','Port':1,'Check':{'TTL':'1h'}");
        String hash = ask("agent/service/$").headers().firstValue("X-Consul-ContentHash").orElseThrow();
        Socket query = begin("agent/service/$?hash=" + hash);
        awaitWaiting(1);

        put("agent/check/pass/service:$", "");
        assertThat(answer("agent/service/$").required("ContentHash").asString()).isEqualTo(hash);
        register("'Name':'$','Port':2");

        assertThat(end(query)).contains("\"Port\":2").doesNotContain(hash);
    }

    private long index(String path) {
        return ask(path).headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }

    private Socket begin(String path) throws IOException {
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port(Protocol.CONSUL),
                InetAddress.ofLiteral("127.0.0." + (1 + sockets.size() / QUERIES_PER_ADDRESS)), 0);
        sockets.add(socket);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.getOutputStream().write(("GET /v1/" + expand(path) + "&wait=10m HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                + "Connection: close\r\nX-Consul-Token: " + adminToken() + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static String end(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private int waiting() {
        return (int) meters.get("roster.registry.index.waiters").tag("namespace", NAMESPACE.value()).gauge().value();
    }

    private void awaitWaiting(int count) {
        await("queries begin and end on other threads").atMost(PATIENCE).until(this::waiting, now -> now == count);
    }
}
