package dev.roster.server.agent.services;

import dev.roster.server.agent.Wire;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.client.CompletableResponseListener;
import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.io.Transport;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Docker's Engine API on a Unix socket. It only reads: {@code SystemPing}, {@code SystemEvents} and {@code ContainerList}. */
final class DockerEngine implements AutoCloseable {
    private static final String LABELLED = "\"label\":[\"" + ContainerLabels.SERVICE + "\"]";

    /** Excludes exec events, which every health check causes. */
    private static final String EVENTS = "\"type\":[\"container\"],\"event\":[\"start\",\"die\",\"pause\",\"unpause\",\"rename\",\"health_status\"]";

    private static final long PATIENCE_SECONDS = 10;
    private static final int MAX_ANSWER_BYTES = 16 << 20;

    private final Transport socket;
    private final HttpClient http = new HttpClient();

    DockerEngine(Path socket) {
        this.socket = new Transport.TCPUnix(socket);
        QueuedThreadPool pool = new QueuedThreadPool(8, 1);
        pool.setName("docker");
        pool.setDaemon(true);
        http.setExecutor(pool);
        http.setFollowRedirects(false);
        LifeCycle.start(http);
    }

    /**
     * Returns the engine's API version as a path prefix. Engines reject versions that are too old or too new, and all
     * versions have the fields used here.
     */
    String version() throws IOException, InterruptedException {
        String version = get("/_ping").getHeaders().get("Api-Version");
        return version != null && version.matches("\\d+\\.\\d+") ? "/v" + version : "";
    }

    /**
     * Streams the events of labelled containers until the result is cancelled.
     *
     * @param onNews runs when the stream begins, at each event, and when it ends
     * @return completes when the stream ends
     */
    CompletableFuture<?> follow(String version, Runnable onNews) {
        CompletableFuture<?> ended = new CompletableFuture<>();
        Request request = request(version + "/events" + filters(EVENTS + "," + LABELLED))
                .idleTimeout(0, TimeUnit.SECONDS)
                .onResponseHeaders(_ -> onNews.run()).onResponseContent((_, _) -> onNews.run());
        var _ = ended.whenComplete((_, _) -> {
            var _ = request.abort(new IOException("no longer followed"));
            onNews.run();
        });
        request.send(_ -> ended.cancel(false));
        return ended;
    }

    /** Returns the labelled containers that run or are paused. */
    JsonNode containers(String version) throws IOException, InterruptedException {
        try {
            JsonNode list = Wire.JSON.readTree(get(version + "/containers/json" + filters(LABELLED)).getContent());
            if (!list.isArray()) {
                throw new IOException("its response is not a list of containers");
            }
            return list;
        } catch (JacksonException e) {
            throw new IOException("its response is not JSON", e);
        }
    }

    private static String filters(String fields) {
        return "?filters=" + URLEncoder.encode("{" + fields + "}", StandardCharsets.UTF_8);
    }

    private ContentResponse get(String target) throws IOException, InterruptedException {
        try {
            ContentResponse response = new CompletableResponseListener(
                    request(target).timeout(PATIENCE_SECONDS, TimeUnit.SECONDS), MAX_ANSWER_BYTES)
                    .send().get();
            if (response.getStatus() != 200) {
                throw new IOException(
                        "it answers " + response.getStatus() + ": " + Fields.shortened(response.getContentAsString()));
            }
            return response;
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        }
    }

    /** The host only fills the header; the transport decides where the request goes. */
    private Request request(String target) {
        return http.newRequest("http://localhost" + target).transport(socket);
    }

    @Override
    public void close() {
        LifeCycle.stop(http);
    }
}
