package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchRequest;
import dev.roster.server.agent.Wire;
import java.io.Closeable;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Local streams with equal subscriptions, and their one upstream. That is replaced whenever a client joins or leaves,
 * so that the server's list of subscribers stays exact. Thread-safe.
 */
final class StreamGroup {
    /** The servers' limit. */
    private static final int MAX_STREAMS = 32;

    /** Clients tend to come and go together. */
    private static final Duration SETTLE = Duration.ofMillis(250);

    private static final Duration PATIENCE = Duration.ofSeconds(4);
    private static final Logger log = LoggerFactory.getLogger(StreamGroup.class);

    private final Servers servers;
    private final Semaphore room;
    private final Executor executor;
    private final UpstreamRequest request;
    private final WatchRequest wanted;
    private final List<LocalStream> streams = new CopyOnWriteArrayList<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** Held for writing while the upstream is replaced, so that no acknowledgement goes to the old one. */
    private final ReadWriteLock replacing = new ReentrantReadWriteLock();
    private @Nullable Feed feed;

    private record Feed(UpstreamResponse reply, List<LocalStream> clients) {}

    StreamGroup(Servers servers, Semaphore room, Executor executor, UpstreamRequest first, WatchRequest wanted) {
        this.servers = servers;
        this.room = room;
        this.executor = executor;
        this.request = new UpstreamRequest("POST", first.target(),
                List.of(Map.entry("Content-Type", "application/json")),
                first.authorization(), BodyPublishers.noBody(), true, PATIENCE);
        this.wanted = wanted;
    }

    boolean hasRoom() {
        return streams.size() < MAX_STREAMS;
    }

    LocalStream add(WatchRequest own, String logLevels, Closeable ownUpstream) {
        LocalStream stream = new LocalStream(own, logLevels, ownUpstream, this::mergeSoon);
        streams.add(stream);
        return stream;
    }

    /** Removes a closed stream; returns whether it was the last. */
    boolean remove(LocalStream stream) {
        streams.remove(stream);
        return streams.isEmpty();
    }

    /** Forwards an acknowledgement under the name that the server has for the stream now. */
    UpstreamResponse acknowledge(LocalStream stream, UpstreamRequest sent, long revision) throws RelayError {
        replacing.readLock().lock();
        try {
            String watch = stream.mergedWatch();
            UpstreamResponse reply = servers.send(new UpstreamRequest(sent.method(),
                    watch == null ? sent.target() : Streams.PATH + "/" + watch + "/acknowledgement", sent.headers(),
                    sent.authorization(), sent.body(), false, PATIENCE));
            if (reply.status() == 204) {
                stream.acknowledge(revision);
            }
            return reply;
        } finally {
            replacing.readLock().unlock();
        }
    }

    private void mergeSoon() {
        if (scheduled.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(SETTLE.toMillis(), TimeUnit.MILLISECONDS, executor).execute(this::merge);
        }
    }

    private void merge() {
        replacing.writeLock().lock();
        try {
            scheduled.set(false);
            List<LocalStream> clients = streams.stream().filter(LocalStream::isMergeable).toList();
            if (feed == null ? clients.size() < 2 : feed.clients.equals(clients)) {
                return;
            }
            Feed next = clients.isEmpty() ? null : open(clients);
            // After a failure the old upstream can stay, unless it names a client that has left.
            if (next != null || (feed != null && !clients.containsAll(feed.clients))) {
                replace(next);
            }
        } finally {
            replacing.writeLock().unlock();
        }
    }

    /** Returns null if no server opens it as a merged stream. */
    private @Nullable Feed open(List<LocalStream> clients) {
        long since = clients.stream().mapToLong(LocalStream::position).min().orElseThrow();
        try {
            UpstreamResponse reply = servers.send(request
                    .withHeader("Roster-Merged-For",
                            clients.stream().map(LocalStream::describe).collect(Collectors.joining(",")))
                    .withBody(Wire.JSON
                            .writeValueAsBytes(new WatchRequest(wanted.services(), wanted.configs(), since, null))));
            String[] watches = reply.header("Roster-Merged-Watches").split(",", -1);
            if (reply.status() == 200 && watches.length == clients.size() && !watches[0].isEmpty()) {
                for (int i = 0; i < watches.length; i++) {
                    clients.get(i).mergeAs(watches[i]);
                }
                return new Feed(reply, clients);
            }
            log.debug("The server has not merged {} streams, status {}", clients.size(), reply.status());
            Upstream.closeQuietly(reply);
        } catch (RelayError e) {
            log.debug("{} streams could not be merged", clients.size(), e);
        }
        return null;
    }

    private void replace(@Nullable Feed next) {
        if (feed != null) {
            Upstream.closeQuietly(feed.reply);
            feed.clients.stream().filter(one -> next == null || !next.clients.contains(one))
                    .forEach(LocalStream::close);
        }
        feed = next;
        if (next != null) {
            executor.execute(() -> distribute(next));
        }
    }

    private void distribute(Feed source) {
        AtomicInteger events = new AtomicInteger();
        try {
            SharedEvent.readAll(source.reply.body(), room, event -> {
                events.incrementAndGet();
                source.clients.forEach(one -> one.offer(event));
            });
        } catch (IOException | RelayError e) {
            log.debug("A merged stream has ended", e);
        } finally {
            ended(source, events.get() > 1);
        }
    }

    /**
     * Resumes a stream that has worked, so that its clients need not reconnect when it moves or expires. If they have to
     * split, the server ends the resumed one at once.
     */
    private void ended(Feed source, boolean hasWorked) {
        replacing.writeLock().lock();
        try {
            if (source.equals(feed)) {
                List<LocalStream> clients = source.clients.stream().filter(LocalStream::isMergeable).toList();
                replace(hasWorked && !clients.isEmpty() ? open(clients) : null);
            }
        } finally {
            replacing.writeLock().unlock();
        }
    }
}
