package dev.roster.server.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.web.ResponseStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class StreamHandoverTest implements ResponseStream.Listener {
    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server);
    private final BlockingQueue<ResponseStream> ready = new LinkedBlockingQueue<>();
    private final Semaphore closed = new Semaphore(0);
    private final Socket socket = new Socket();

    @BeforeEach
    void start() throws Exception {
        connector.setHost("127.0.0.1");
        connector.setIdleTimeout(0);
        server.addConnector(connector);
        server.setHandler(new StreamHandover(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                ((ResponseStream.Opener) request.getAttribute(ResponseStream.Opener.ATTRIBUTE))
                        .open(StreamHandoverTest.this);
                response.setStatus(Integer.parseInt(request.getHttpURI().getPath().substring(1)));
                callback.succeeded();
                return true;
            }
        }));
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        socket.close();
        server.stop();
    }

    @Override
    public void onReady(ResponseStream stream) {
        ready.add(stream);
    }

    @Override
    public void onClosed() {
        closed.release();
    }

    @Test
    void sendsChunksAndALastOne() throws Exception {
        assertThat(hello("1.1")).contains("Transfer-Encoding: chunked", "Connection: close")
                .doesNotContain("Content-Length").endsWith("\r\n\r\n5\r\nhello\r\n0\r\n\r\n");
    }

    @Test
    void sendsNoChunksToAnOldProxy() throws Exception {
        assertThat(hello("1.0")).doesNotContain("chunked", "Content-Length").endsWith("\r\n\r\nhello");
    }

    @Test
    void aSlowReaderGetsEveryByte() throws Exception {
        byte[] large = new byte[24 << 20];
        new Random(1).nextBytes(large);
        try (HttpClient client = HttpClient.newHttpClient();
                InputStream body = client.send(HttpRequest.newBuilder(server.getURI().resolve("/200"))
                        .POST(HttpRequest.BodyPublishers.noBody()).build(), BodyHandlers.ofInputStream()).body()) {
            ResponseStream stream = ready.take();
            stream.write(large);

            assertThat(Arrays.mismatch(body.readNBytes(large.length), large)).isEqualTo(-1);
            if (!stream.isReady()) {
                assertThat(ready.take().isReady()).isTrue();
            }
            stream.end();
            assertThat(body.read()).isEqualTo(-1);
        }
    }

    @Test
    void endsWithoutWaitingForAStalledReader() throws Exception {
        stalled().end();

        assertClosed();
    }

    @Test
    void aStalledReaderTimesOut() throws Exception {
        stalled();
        connector.getConnectedEndPoints().forEach(end -> end.setIdleTimeout(50));

        assertClosed();
    }

    @Test
    void noticesADisconnectWithoutWriting() throws Exception {
        post("/200 HTTP/1.1");
        ready.take();
        socket.close();

        assertClosed();
    }

    @Test
    void disconnectsAClientThatKeepsSending() throws Exception {
        post("/200 HTTP/1.1");
        ready.take();
        socket.getOutputStream().write(new byte[1000]);

        assertClosed();
    }

    @Test
    void anErrorResponseStaysAsItIs() throws Exception {
        post("/500 HTTP/1.0");

        assertThat(response()).startsWith("HTTP/1.1 500");
        assertClosed();
        assertThat(ready).isEmpty();
    }

    private ResponseStream stalled() throws Exception {
        socket.setReceiveBufferSize(4096);
        post("/200 HTTP/1.1");
        ResponseStream stream = ready.take();
        stream.write(new byte[24 << 20]);
        assertThat(stream.isReady()).isFalse();
        return stream;
    }

    private void assertClosed() throws InterruptedException {
        assertThat(closed.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    }

    private String hello(String version) throws Exception {
        post("/200 HTTP/" + version);
        ResponseStream stream = ready.take();
        stream.write("hello".getBytes(StandardCharsets.UTF_8));
        stream.end();
        return response();
    }

    private void post(String target) throws IOException {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), connector.getLocalPort()));
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(
                ("POST " + target + "\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
    }

    private String response() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
