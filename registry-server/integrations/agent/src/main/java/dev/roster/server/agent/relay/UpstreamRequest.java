package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchMove;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request to any of the servers.
 *
 * @param target path and query, percent-encoded
 * @param headers all but {@code Authorization}
 * @param authorization empty for none
 * @param reads whether it is read-only and so safe to retry
 * @param patience the timeout for the response headers; null to wait as long as the server is alive
 */
record UpstreamRequest(String method, String target, List<Map.Entry<String, String>> headers, String authorization,
        BodyPublisher body,
        boolean reads, @Nullable Duration patience) {

    /** The {@code Via} header of every request that an agent sends. */
    static final String VIA = "1.1 roster-agent";

    private static final Map.Entry<String, String> UNMOVABLE = Map.entry(WatchMove.HEADER, "false");

    static UpstreamRequest get(String target, String authorization, Duration patience) {
        return new UpstreamRequest("GET", target, List.of(), authorization, BodyPublishers.noBody(), true, patience);
    }

    UpstreamRequest within(@Nullable Duration time) {
        return new UpstreamRequest(method, target, headers, authorization, body, reads, time);
    }

    /** Marks a write that may be sent to a second server although the first may have applied it. */
    UpstreamRequest repeatable() {
        return new UpstreamRequest(method, target, headers, authorization, body, true, patience);
    }

    UpstreamRequest withBody(byte[] other) {
        return new UpstreamRequest(method, target, headers, authorization, BodyPublishers.ofByteArray(other), reads,
                patience);
    }

    UpstreamRequest withHeader(String name, String value) {
        return new UpstreamRequest(method, target,
                Stream.concat(headers.stream(), Stream.of(Map.entry(name, value))).toList(), authorization, body, reads,
                patience);
    }

    /** Marks a stream that is closed after its snapshot, so that no move is spent on it. */
    UpstreamRequest unmovable() {
        return withHeader(UNMOVABLE.getKey(), UNMOVABLE.getValue());
    }

    boolean isMovable() {
        return opensStream() && !headers.contains(UNMOVABLE);
    }

    private boolean opensStream() {
        return method.equals("POST") && (target.equals(Streams.PATH) || target.startsWith(Streams.PATH + "?"));
    }

    HttpRequest to(URI server) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + target)).method(method, body)
                .header("Via", VIA);
        headers.forEach(header -> request.header(header.getKey(), header.getValue()));
        if (opensStream()) {
            request.setHeader(WatchMove.HEADER, isMovable() ? "agent" : UNMOVABLE.getValue());
        }
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return (patience == null ? request : request.timeout(patience)).build();
    }

    @Override
    public String toString() {
        return method + " " + target;
    }
}
