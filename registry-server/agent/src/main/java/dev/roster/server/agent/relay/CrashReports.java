package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchRequest;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the servers when a local instance has closed its stream. They cannot see that themselves, because the agent
 * merges streams and may restart. Thread-safe.
 */
final class CrashReports {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final String NAME = "([A-Za-z0-9][\\w.:-]{0,127})";
    private static final Pattern INSTANCE = Pattern.compile(NAME + "/" + NAME + "/" + NAME);
    private static final Logger log = LoggerFactory.getLogger(CrashReports.class);

    private final Servers servers;
    private final Executor executor;
    private final Executor later;

    /** The number of open streams by the path of their instance. */
    private final Map<String, Integer> open = new ConcurrentHashMap<>();

    CrashReports(Servers servers, Executor executor) {
        this.servers = servers;
        this.executor = executor;
        this.later = CompletableFuture.delayedExecutor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, executor);
    }

    /** Observes a stream if it names an instance. Run the result when the agent has finished serving it. */
    Runnable observe(Exchange exchange, String authorization) {
        Matcher name = INSTANCE.matcher(exchange.header(WatchRequest.INSTANCE_HEADER));
        if (!exchange.path().equals(Streams.PATH) || !name.matches()) {
            return () -> {};
        }
        Observed stream = new Observed(exchange, authorization, "/api/v1/namespaces/" + name.group(1) + "/services/"
                + name.group(2) + "/instances/" + name.group(3) + "/connection");
        exchange.closeAfterResponse();
        open.merge(stream.path, 1, Integer::sum);
        later.execute(() -> stream.check(false));
        return () -> stream.check(true);
    }

    private final class Observed {
        private final Exchange exchange;
        private final String authorization;
        private final String path;
        private boolean ended;

        Observed(Exchange exchange, String authorization, String path) {
            this.exchange = exchange;
            this.authorization = authorization;
            this.path = path;
        }

        synchronized void check(boolean last) {
            if (ended) {
                return;
            }
            boolean closed = exchange.isClosedByClient();
            ended = closed || last;
            if (!ended) {
                later.execute(() -> check(false));
            } else if (open.computeIfPresent(path, (_, count) -> count == 1 ? null : count - 1) == null && closed) {
                executor.execute(this::report);
            }
        }

        /** Uses the instance's own credentials. If it fails, the instance ends with its TTL. */
        private void report() {
            try (UpstreamResponse reply = servers.send(new UpstreamRequest("DELETE", path, List.of(), authorization,
                    BodyPublishers.noBody(), true, PATIENCE))) {
                log.debug("Reported a closed stream to {}, status {}", path, reply.status());
            } catch (RelayError | IOException e) {
                log.debug("A closed stream was not reported to {}", path, e);
            }
        }
    }
}
