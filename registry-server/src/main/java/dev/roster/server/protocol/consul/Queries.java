package dev.roster.server.protocol.consul;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.feed.ReadFence;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Answers reads, and lets those wait that name the present index or hash: Consul's blocking queries. A query takes a thread only while
 * it looks. How many may wait is bounded by the gate.
 */
public final class Queries {

    private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    /** Up to this part of a wait is added to it, so that clients that began together do not stay together. */
    private static final int JITTER_DIVISOR = 16;

    /** How often a query that must be fresh looks whether this member has a leader: well within the shortest TTL of a session. */
    private static final int LEADER_CHECK_SECONDS = 3;

    private final ReadFence fence;
    private final ClusterView cluster;
    private final Executor threads;
    private final RandomGenerator random;

    /**
     * What a query finds at one moment.
     *
     * @param index rises whenever the answer changes
     * @param hash of the content, for clients that wait by it; empty if there is none
     * @param reply makes the answer, and is asked only if that is sent
     */
    public record Reading(long index, String hash, Supplier<Reply> reply) {

        /** Makes one without a hash. */
        public Reading(long index, Supplier<Reply> reply) {
            this(index, "", reply);
        }

        /** A client that is told 0 would ask again without waiting. */
        private long toldIndex() {
            return Math.max(1, index);
        }
    }

    /** Makes it with threads that may block, and randomness that any of them may use. */
    public Queries(ReadFence fence, ClusterView cluster, Executor threads, RandomGenerator random) {
        this.fence = fence;
        this.cluster = cluster;
        this.threads = threads;
        this.random = random;
    }

    /**
     * Answers with what this member has, unless the client says {@code consistent}.
     *
     * @param read may block
     * @param changeAfter is given the index that was just read. Its future completes once the index may be beyond that, and is
     *     cancelled when nobody waits for it any more
     */
    public CompletableFuture<Reply> answer(Request request, Supplier<Reading> read,
            LongFunction<CompletableFuture<?>> changeAfter) {
        return new Query(request, request.isConsistent(), read, changeAfter).begin();
    }

    /** Does as {@link #answer}, but never asks the leader. */
    public CompletableFuture<Reply> answerLocally(Request request, Supplier<Reading> read,
            LongFunction<CompletableFuture<?>> changeAfter) {
        return new Query(request, false, read, changeAfter).begin();
    }

    /** Does as {@link #answer}, but shows all that was acknowledged to anybody, unless the client says {@code stale}. */
    public CompletableFuture<Reply> answerFresh(Request request, Supplier<Reading> read,
            LongFunction<CompletableFuture<?>> changeAfter) {
        return new Query(request, !request.isStale(), read, changeAfter).begin();
    }

    /** Returns how long a query waits whose {@code wait} is this text. */
    static Duration waitOf(String text, RandomGenerator random) {
        Duration asked = text.isEmpty()
                ? DEFAULT_WAIT
                : GoDuration.parse(text).orElseThrow(() -> ConsulError.invalid("wait time", text, GoDuration.EXPECTED));
        long nanos = Math.min((asked.isPositive() ? asked : DEFAULT_WAIT).toNanos(), MAX_WAIT.toNanos());
        return Duration.ofNanos(nanos + random.nextLong(nanos / JITTER_DIVISOR + 1));
    }

    private boolean hasLeader() {
        return cluster.state().leader() != null;
    }

    /** Its looks follow one another: only the end of the awaited change begins the next. */
    private final class Query {

        private final Request request;
        private final boolean linearizable;
        private final Supplier<Reading> read;
        private final LongFunction<CompletableFuture<?>> changeAfter;
        private final CompletableFuture<Reply> answer = new CompletableFuture<>();
        private volatile CompletableFuture<?> awaited = new CompletableFuture<>();
        private volatile boolean over;

        Query(Request request, boolean linearizable, Supplier<Reading> read,
                LongFunction<CompletableFuture<?>> changeAfter) {
            this.request = request;
            this.linearizable = linearizable;
            this.read = read;
            this.changeAfter = changeAfter;
        }

        CompletableFuture<Reply> begin() {
            Duration wait = waitOf(request.text("wait"), random);
            if (request.mayWait()) {
                Future<?> deadline = request.timer().schedule(this::stopWaiting, wait.toNanos(), TimeUnit.NANOSECONDS);
                var _ = answer.whenComplete((_, _) -> {
                    deadline.cancel(false);
                    stopWaiting();
                });
                if (linearizable) {
                    watchLeader();
                }
            }
            lookSoon(linearizable);
            return answer;
        }

        /** The holder of a lock waits on its key. On a member that is cut off it would never hear that the lock is lost. */
        private void watchLeader() {
            Future<?> checks = request.timer().scheduleWithFixedDelay(() -> {
                if (!hasLeader()) {
                    awaited.cancel(false);
                }
            }, LEADER_CHECK_SECONDS, LEADER_CHECK_SECONDS, TimeUnit.SECONDS);
            var _ = answer.whenComplete((_, _) -> checks.cancel(false));
        }

        private void stopWaiting() {
            over = true;
            awaited.cancel(false);
        }

        private void lookSoon(boolean fenced) {
            if (!answer.isDone()) {
                var _ = CompletableFuture.runAsync(() -> look(fenced), threads)
                        .handle((_, failure) -> failure != null && answer.completeExceptionally(failure));
            }
        }

        private void look(boolean fenced) {
            if (fenced) {
                fence.await(true, 0);
            }
            Reading reading = read.get();
            if (over || isNews(reading)) {
                answer.complete(withHeaders(reading));
                return;
            }
            CompletableFuture<?> change = changeAfter.apply(reading.index);
            awaited = change;
            if (over) {
                change.cancel(false);
            }
            // A member that was cut off meanwhile must not say that nothing has changed.
            var _ = change.whenComplete((_, _) -> lookSoon(linearizable && change.isCancelled()));
        }

        private boolean isNews(Reading reading) {
            return (reading.hash.isEmpty() || request.text("hash").isEmpty())
                    ? Long.compareUnsigned(reading.toldIndex(), request.index()) > 0
                    : !reading.hash.equals(request.text("hash"));
        }

        private Reply withHeaders(Reading reading) {
            Reply reply = reading.reply.get().withHeader("X-Consul-Index", Long.toString(reading.toldIndex()))
                    .withHeader("X-Consul-KnownLeader", Boolean.toString(hasLeader()))
                    .withHeader("X-Consul-LastContact", "0");
            return reading.hash.isEmpty() ? reply : reply.withHeader("X-Consul-ContentHash", reading.hash);
        }
    }
}
