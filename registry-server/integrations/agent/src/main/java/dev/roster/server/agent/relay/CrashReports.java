package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchRequest;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the servers when a local instance has closed its stream. They cannot see that themselves, because the agent
 * merges streams and may restart. When the agent stops, it tells them which instances still run. Thread-safe.
 */
final class CrashReports {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final int HELD_TOGETHER = 8;
    private static final String NAME = "([A-Za-z0-9][\\w.:-]{0,127})";
    private static final Pattern INSTANCE = Pattern.compile(NAME + "/" + NAME + "/" + NAME);
    private static final Logger log = LoggerFactory.getLogger(CrashReports.class);

    private final Servers servers;
    private final Executor executor;
    private final Executor later;
    private final Set<Observed> open = ConcurrentHashMap.newKeySet();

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
        open.add(stream);
        later.execute(() -> stream.check(false));
        return () -> stream.check(true);
    }

    /** Has the servers renew the connected instances for a while, so that their TTLs outlast a restart of the agent. */
    void holdAll() throws InterruptedException {
        Queue<Observed> left = new ConcurrentLinkedQueue<>(open);
        CountDownLatch done = new CountDownLatch(HELD_TOGETHER);
        for (int i = 0; i < HELD_TOGETHER; i++) {
            executor.execute(() -> {
                for (Observed next = left.poll(); next != null; next = left.poll()) {
                    next.send("PUT", "/heartbeat?hold=true");
                }
                done.countDown();
            });
        }
        if (!done.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            left.clear();
            log.warn("The servers respond too slowly: some instances expire unless the agent is back within their TTL");
        }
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
            } else if (open.remove(this) && closed) {
                executor.execute(this::report);
            }
        }

        private void report() {
            // A stream with other credentials may not be the instance's: the servers decide that below.
            if (successors().noneMatch(other -> other.authorization.equals(authorization))) {
                send("DELETE", "");
                // The report may have arrived after the next stream.
                successors().limit(1).forEach(other -> other.send("PUT", "/heartbeat"));
            }
        }

        private Stream<Observed> successors() {
            return open.stream().filter(other -> other.path.equals(path));
        }

        /** Uses the stream's own credentials. If it fails, the instance is left to its heartbeats and its TTL. */
        private void send(String method, String suffix) {
            String target = path + suffix;
            try (UpstreamResponse reply = servers.send(new UpstreamRequest(method, target, List.of(), authorization,
                    BodyPublishers.noBody(), true, PATIENCE))) {
                log.debug("{} {}: status {}", method, target, reply.status());
            } catch (RelayError | IOException e) {
                log.debug("{} {} has failed", method, target, e);
            }
        }
    }
}
