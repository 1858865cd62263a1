package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.znodes.Watcher;
import dev.roster.server.kv.znodes.ZnodeEvent;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.protocol.Peer;
import dev.roster.server.protocol.port.FramedConnection;
import dev.roster.server.protocol.port.Frames;
import dev.roster.server.security.Caller;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces ZooKeeper's ordering on one connection:
 * <ul>
 * <li>Requests are executed and responded to in arrival order. Consecutive writes are pipelined; anything else runs
 * alone.
 * <li>An event is sent before the first response that shows its change, and after the response that set its watch. So
 * events wait while a request is in flight, and are then merged in by the zxid of its response.
 * <li>After a request with an unknown outcome, nothing more is executed or sent.
 * </ul>
 *
 * <p>All state is confined to the connection's thread. Other threads only queue events, and {@link #wake} it.
 */
final class RequestSequencer implements Frames.Handler, Watcher.Listener {

    /** Time allowed for signing in, enough to type credentials by hand. */
    private static final Duration STRANGERS_TIME = Duration.ofMinutes(1);

    /** Retry delay when the caller's quota is exhausted, or the client has unread responses. */
    private static final Duration PAUSE = Duration.ofMillis(5);

    /** What a queued event takes beside its path and ACL. */
    private static final int EVENT_BYTES = 100;

    private static final Logger log = LoggerFactory.getLogger(RequestSequencer.class);

    private final ZooKeeperEdge edge;
    private final Traffic traffic;
    private final FramedConnection connection;
    private final Peer peer;
    private final Client client;
    private final Requests requests;
    private final Future<?> strangersEnd;
    private final Deque<Call> waiting = new ArrayDeque<>();
    private final Deque<Call> begun = new ArrayDeque<>();
    private final Queue<ZnodeEvent> events = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile boolean ended;
    private @Nullable Caller caller;
    private boolean greeted;
    private boolean pausing;
    private long toldZxid;

    private static final class Call {
        final int xid;
        final Request request;
        final CompletableFuture<Void> answered = new CompletableFuture<>();
        CompletableFuture<Reply> reply = new CompletableFuture<>();

        /** Whether the call pipeline has admitted it, which may happen asynchronously. */
        boolean entered;

        Call(int xid, Request request) {
            this.xid = xid;
            this.request = request;
        }
    }

    RequestSequencer(ZooKeeperEdge edge, Traffic traffic, FramedConnection connection) {
        this.edge = edge;
        this.traffic = traffic;
        this.connection = connection;
        this.peer = connection.peer();
        this.client = new Client(edge, peer, this);
        this.requests = new Requests(edge.znodes(), client, peer.executor());
        this.strangersEnd = peer.executor().schedule(this::endIfStranger, STRANGERS_TIME.toMillis(),
                TimeUnit.MILLISECONDS);
        connection.onClose(this::ended);
    }

    @Override
    public Optional<CompletableFuture<String>> word(String word) {
        return new FourLetterWords(edge, traffic, peer).answer(word);
    }

    /** A client that lags on events keeps receiving data, so it would never notice that its pings go unread. */
    @Override
    public boolean pacesItsAnswers() {
        return true;
    }

    @Override
    public CompletableFuture<?> handle(byte[] message) {
        Input in = new Input(message);
        try {
            Call call = greeted ? new Call(in.int32(), requests.read(in)) : new Call(0, client.connect(in));
            greeted = true;
            waiting.add(call);
            countUntilAnswered(call, in.objectBytes());
            client.keepAlive();
            proceed();
            return call.answered;
        } catch (Input.MalformedException e) {
            close();
            return CompletableFuture.completedFuture(null);
        }
    }

    private void countUntilAnswered(Call call, long bytes) {
        long start = edge.nanos().getAsLong();
        traffic.received();
        var _ = call.answered.thenRun(() -> traffic.ended(edge.nanos().getAsLong() - start));
        if (bytes > 0) {
            peer.hold(bytes);
            var _ = call.answered.thenRun(() -> peer.release(bytes));
        }
    }

    @Override
    public void fired(ZnodeEvent event) {
        peer.hold(EVENT_BYTES + event.weight());
        events.add(event);
        wake();
    }

    @Override
    public void ended() {
        ended = true;
        wake();
    }

    /** Schedules the next step. Thread-safe. */
    void wake() {
        if (woken.compareAndSet(false, true) && !peer.executor().isShutdown()) {
            peer.executor().execute(() -> {
                woken.set(false);
                proceed();
            });
        }
    }

    private void proceed() {
        try {
            boolean moved = true;
            while (moved && !ended) {
                moved = answerNext() || beginNext();
            }
            if (begun.isEmpty()) {
                sendEvents(Long.MAX_VALUE);
            }
        } catch (RuntimeException e) {
            // After any failure the order can no longer be guaranteed.
            giveUp(e);
        }
        if (ended) {
            close();
        }
    }

    private boolean beginNext() {
        Call next = waiting.peek();
        Call last = begun.peekLast();
        if (next == null || pausing
                || (last != null && !(last.entered && last.request.type().writes() && next.request.type().writes()))) {
            return false;
        }
        if (!connection.isWritable()) {
            pause();
            return false;
        }
        begun.add(waiting.remove());
        Request request = next.request;
        next.reply = edge.gate().call(request.type().operation(), peer,
                request.shown() == null ? client.credentials() : request.shown(),
                request::target, known -> enter(next, known));
        if (!next.reply.isDone()) {
            var _ = next.reply.whenComplete((_, _) -> wake());
        }
        return true;
    }

    private CompletableFuture<Reply> enter(Call call, Caller known) {
        if (ended) {
            throw new CancellationException();
        }
        call.entered = true;
        caller = known;
        return call.request.work().apply(client.access(known));
    }

    private boolean answerNext() {
        Call call = begun.peek();
        if (call == null || !call.reply.isDone() || !client.keepAlive()) {
            return false;
        }
        if (!call.reply.isCompletedExceptionally()) {
            send(call, call.reply.resultNow());
            return true;
        }
        Throwable failure = call.reply.isCancelled() ? new CancellationException() : call.reply.exceptionNow();
        if (!call.entered && failure instanceof ProblemException) {
            // ZooKeeper throttles a client that sends too much, so its clients expect no rejection.
            waiting.addFirst(begun.remove());
            pause();
        } else {
            call.request.refusal(failure, edge.znodes().advance()).ifPresentOrElse(reply -> send(call, reply),
                    () -> giveUp(failure));
        }
        return true;
    }

    private void send(Call call, Reply reply) {
        toldZxid = Math.max(toldZxid, reply.zxid());
        sendEvents(toldZxid);
        if (ended) {
            // Events before this response may be missing.
            return;
        }
        Output out = call.request.type() == OpCode.CONNECT
                ? new Output()
                : Output.header(call.xid, toldZxid, reply.code());
        reply.body().accept(out);
        traffic.sent();
        connection.send(out.toBytes());
        begun.remove().answered.complete(null);
        if (reply.isLast()) {
            ended = true;
        }
    }

    private void sendEvents(long upToZxid) {
        while (!ended && !events.isEmpty() && events.element().zxid() <= upToZxid) {
            ZnodeEvent event = events.remove();
            peer.release(EVENT_BYTES + event.weight());
            if (caller != null) {
                client.watchChanged(client.access(caller), event.path());
            }
            if (caller != null && edge.znodes().maySee(client.access(caller), event)) {
                traffic.sent();
                connection.send(Output.event(event).toBytes());
            }
        }
    }

    private void pause() {
        pausing = true;
        var _ = peer.executor().schedule(() -> {
            pausing = false;
            proceed();
        }, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void giveUp(Throwable failure) {
        ended = true;
        log.debug("The connection from {} is closed: {}", peer.address(), edge.gate().problem(failure).detail());
    }

    private void endIfStranger() {
        if (!client.isLetIn()) {
            close();
        }
    }

    private void close() {
        ended = true;
        strangersEnd.cancel(false);
        client.leave();
        Stream.concat(begun.stream(), waiting.stream()).forEach(call -> call.answered.complete(null));
        begun.clear();
        waiting.clear();
        connection.close();
    }
}
