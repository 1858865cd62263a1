package dev.roster.server.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests with large bodies take turns until their bodies are read; nobody else waits for them. */
class BodyRateLimitTest {
    private static final String LARGE = "x".repeat(100_000);

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Semaphore mayRead = new Semaphore(0);
    private final Semaphore mayAnswer = new Semaphore(0);
    private final Server server = new Server();
    private final ServerConnector connector = new ServerConnector(server);
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start() throws Exception {
        server.addConnector(connector);
        server.setHandler(new BodyRateLimit(new Steps(), 2));
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        // Handlers that still wait after a failure end, too.
        client.shutdownNow();
        mayRead.release(10);
        mayAnswer.release(10);
        server.stop();
    }

    /** Tells when a request begins and when its body is read, and waits after each. */
    private final class Steps extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) throws Exception {
            String name = Request.getPathInContext(request);
            events.add(name + " begins");
            if (!name.equals("/small")) {
                mayRead.acquire();
            }
            Content.Source.asString(request);
            events.add(name + " is read");
            if (!name.equals("/small")) {
                mayAnswer.acquire();
            }
            callback.succeeded();
            return true;
        }
    }

    private CompletableFuture<HttpResponse<String>> send(String path, String body) {
        URI uri = URI.create("http://127.0.0.1:" + connector.getLocalPort() + path);
        return client.sendAsync(HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(body)).build(),
                BodyHandlers.ofString());
    }

    private @Nullable String next() throws InterruptedException {
        return events.poll(10, TimeUnit.SECONDS);
    }

    @Test
    void letsOneAfterAnotherReadAndAllWorkOn() throws Exception {
        CompletableFuture<HttpResponse<String>> first = send("/first", LARGE);
        assertThat(next()).isEqualTo("/first begins");
        CompletableFuture<HttpResponse<String>> second = send("/second", LARGE);
        assertThat(send("/small", "x").join().statusCode()).isEqualTo(200);
        assertThat(List.of(events.take(), events.take())).containsExactly("/small begins", "/small is read");

        mayRead.release();
        assertThat(Arrays.asList(next(), next())).containsExactlyInAnyOrder("/first is read", "/second begins");

        mayRead.release();
        assertThat(next()).isEqualTo("/second is read");
        mayAnswer.release(2);
        assertThat(List.of(first.join().statusCode(), second.join().statusCode())).containsOnly(200);
    }

    @Test
    void letsRequestsWithoutABodyGoOn() throws Exception {
        send("/first", LARGE);
        assertThat(next()).isEqualTo("/first begins");
        send("/second", LARGE);
        URI small = URI.create("http://127.0.0.1:" + connector.getLocalPort() + "/small");

        assertThat(client.send(HttpRequest.newBuilder(small).build(), BodyHandlers.ofString()).statusCode())
                .isEqualTo(200);

        assertThat(next()).as("before the second had a turn").isEqualTo("/small begins");
        mayRead.release(2);
        mayAnswer.release(2);
    }

    @Test
    void goesOnWithoutATurnWhenAnotherWaitsForSomethingElse() throws Exception {
        send("/first", LARGE);
        assertThat(next()).isEqualTo("/first begins");
        send("/second", LARGE);

        assertThat(next()).isEqualTo("/second begins");
        mayRead.release(2);
        mayAnswer.release(2);
    }
}
