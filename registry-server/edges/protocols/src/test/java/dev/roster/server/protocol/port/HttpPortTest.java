package dev.roster.server.protocol.port;

import static dev.roster.server.protocol.port.PortFixture.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.security.Credentials;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.eclipse.jetty.io.Content;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class HttpPortTest {

    private static final String HELD = "GET /held HTTP/1.1\n\n";

    @AutoClose
    private final PortFixture port = new PortFixture(null);

    @Test
    void readsARequest() throws Exception {
        port.send("""
                PUT /echo/held/a%20b+ü?x=1&x=%C3%A4 HTTP/1.1
                Authorization: Basic YW5uOnB3
                Content-Type: application/x-www-form-urlencoded; charset=utf-8
                Content-Length: 13

                value=a+b;c#d""");

        HttpExchange exchange = port.held();

        assertThat(exchange.path()).isEqualTo("/echo/held/a b+ü");
        assertThat(exchange.query()).isEqualTo(Map.of("x", List.of("1", "ä")));
        assertThat(exchange.form()).isEqualTo(Map.of("value", List.of("a b;c#d")));
        assertThat(exchange.credentials()).isEqualTo(new Credentials.Password("ann", "pw"));
        assertThat(exchange.address()).isEqualTo("127.0.0.1");
    }

    @ParameterizedTest
    @CsvSource({"abc, abc", "Bearer abc, abc", "Basic !, Basic !"})
    void neverTakesCredentialsForNone(String header, String token) throws Exception {
        port.send("GET /held HTTP/1.1\nAuthorization: " + header + "\n\n");

        assertThat(port.held().credentials()).isEqualTo(new Credentials.Bearer(token));
    }

    @ParameterizedTest
    @CsvSource({"Host: localhost:2379, false", "Host: [::1]:2379, false", "Host: 127.0.0.1, false",
            "Host: roster.example:1, false",
            "Host: page.example:2379, true", "Origin: null, true", "Sec-Fetch-Site: same-origin, true",
            "Accept-Language: en, true",
            "Accept-Language: en|Sec-Fetch-Site: none, false", "Accept-Language: *|Sec-Fetch-Mode: cors, false"})
    void tellsWebPagesFromPrograms(String headers, boolean page) throws Exception {
        port.send("GET /held HTTP/1.1\n" + headers.replace('|', '\n') + "\n\n");

        assertThat(port.held().mayBeWebPage()).isEqualTo(page);
    }

    @Test
    void answersInTheOrderOfRequestsAndHeadWithoutABody() throws Exception {
        Socket socket = port
                .send("HEAD /held HTTP/1.1\n\nPUT /echo HTTP/1.1\nTransfer-Encoding: chunked\n\n3\nsec\n3\nond\n0\n\n");

        port.held().respondText(201, "first");

        assertThat(readTo(socket, "second")).containsSubsequence("201 Created", "content-length: 5", "200 OK")
                .doesNotContain("first");
        port.awaitNothingHeld();
    }

    @Test
    void asksForABodyThatWaits() throws Exception {
        Socket socket = port.send("PUT /echo HTTP/1.1\nExpect: 100-continue\nContent-Length: 4\n\n");

        assertThat(readTo(socket, "\r\n\r\n")).startsWith("HTTP/1.1 100");
        socket.getOutputStream().write("body".getBytes(UTF_8));
        assertThat(readTo(socket, "body")).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("refused")
    void saysWhyItRefuses(int status, String request) throws Exception {
        assertThat(readTo(port.send(request), "\r\n")).startsWith("HTTP/1.1 " + status);
    }

    static Stream<Arguments> refused() {
        String much = "a".repeat(Ports.MAX_HEADER_BYTES + 1);
        int body = HttpConnection.MAX_BODY_BYTES + 1;
        return Stream.of(Arguments.of(404, "GET /echoes HTTP/1.1\n\n"), Arguments.of(500, "GET /failing HTTP/1.1\n\n"),
                Arguments.of(400, "no request at all\n\n"), Arguments.of(400, "GET /echo/%zz HTTP/1.1\n\n"),
                Arguments.of(400, "PUT /echo HTTP/1.1\nContent-Length: -1\n\n"),
                Arguments.of(414, "GET /" + much + " HTTP/1.1\n\n"),
                Arguments.of(431, "GET /echo HTTP/1.1\nA: " + much + "\n\n"),
                Arguments.of(413, "PUT /echo HTTP/1.1\nContent-Length: " + body + "\n\n"),
                Arguments.of(413, "PUT /echo HTTP/1.1\nTransfer-Encoding: chunked\n\n" + Integer.toHexString(body)
                        + "\n" + "a".repeat(body)));
    }

    @Test
    void sendsEachPieceAtOnceAndTellsWhenTheClientHasGone() throws Exception {
        Socket socket = port.send(HELD);
        HttpExchange exchange = port.held();
        CountDownLatch gone = new CountDownLatch(1);
        exchange.onClose(gone::countDown);

        exchange.begin(200, Map.of("X-Index", "7"));
        assertThat(readTo(socket, "\r\n\r\n")).contains("X-Index: 7", "chunked");
        exchange.write("event".getBytes(UTF_8));
        assertThat(readTo(socket, "event")).isEqualTo("5\r\nevent");
        socket.close();

        gone.await();
        exchange.write(new byte[1]);
        port.awaitNothingHeld();
    }

    @Test
    void streamsWithoutChunksToOldProxies() throws Exception {
        Socket socket = port.send("GET /held HTTP/1.0\n\n");
        HttpExchange exchange = port.held();

        exchange.begin(200, Map.of());
        exchange.write("event".getBytes(UTF_8));
        exchange.end();

        assertThat(socket.getInputStream()).asString(UTF_8).endsWith("\r\n\r\nevent");
    }

    @Test
    void sendsMoreThanItsMemoryAsTheClientReads() throws Exception {
        Socket socket = port.send("GET /held HTTP/1.0\n\n");
        HttpExchange exchange = port.held();
        Runnable pump = () -> {
            while (exchange.isWritable()) {
                exchange.write(new byte[50_000]);
            }
        };

        exchange.onWritable(pump);
        exchange.begin(200, Map.of());
        exchange.executor().execute(pump);

        socket.getInputStream().skipNBytes(2L * PortFixture.MAX_BYTES);
        assertThat(port.dropped("memory")).isZero();
    }

    @Test
    void letsAllButUrgentAnswersWaitForMemory() throws Exception {
        port.connections.count(PortFixture.MAX_BYTES / 4 * 3);
        port.send(HELD);
        HttpExchange exchange = port.held();
        CountDownLatch woken = new CountDownLatch(1);
        exchange.onWritable(woken::countDown);

        assertThat(exchange.isWritable()).isFalse();
        exchange.markUrgent();

        woken.await();
        assertThat(exchange.isWritable()).isTrue();
    }

    @Test
    void cutsWhoHoldsMostAndNotWhoAskedLast() throws Exception {
        Socket greedy = port.send(HELD);
        port.held().hold(PortFixture.MAX_BYTES - 10_000);
        Socket modest = port.send(HELD);

        port.held().respondText(200, "a".repeat(20_000) + "end");

        assertThat(readTo(modest, "aend")).startsWith("HTTP/1.1 200");
        assertThat(greedy.getInputStream()).isEmpty();
        port.awaitNothingHeld();
    }

    @Test
    void cutsAClientThatNeverReads() throws Exception {
        port.send(HELD);
        HttpExchange exchange = port.held();
        byte[] piece = new byte[PortFixture.MIB];

        exchange.begin(200, Map.of());
        for (int i = 0; i < 1000; i++) {
            exchange.write(piece);
        }

        assertThat(port.dropped("memory")).isOne();
        port.awaitNothingHeld();
    }

    @Test
    void leavesHalfOfTheConnectionsToOtherAddresses() throws Exception {
        List<Socket> sockets = new ArrayList<>();
        while (sockets.size() < PortFixture.MAX_CONNECTIONS / 2) {
            sockets.add(port.send(HELD));
            port.held();
        }

        assertThat(port.send("").getInputStream()).isEmpty();
        assertThat(port.dropped("connections")).isOne();

        sockets.getFirst().close();
        await("there is room", () -> port.meters.get("roster.protocol.connections").gauge().value() < sockets.size());
        assertThat(readTo(port.send("GET /echo HTTP/1.1\n\n"), "\r\n")).contains("200");
    }

    @Test
    void closesIdleConnectionsAtAStopAndOthersWhenTheyAreAnswered() throws Exception {
        Socket silent = port.send("");
        Socket idle = port.send("GET /echo HTTP/1.1\n\n");
        readTo(idle, "\r\n\r\n");
        Socket busy = port.send(HELD);
        HttpExchange exchange = port.held();

        port.ports.stop();

        assertThat(silent.getInputStream()).isEmpty();
        assertThat(idle.getInputStream()).isEmpty();
        exchange.respondText(200, "late");
        assertThat(busy.getInputStream()).asString(UTF_8).endsWith("late");
    }

    private static String readTo(Socket socket, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end, text.length() - end.length()) < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new EOFException(text.toString());
            }
            text.append((char) next);
        }
        return text.toString();
    }
}
