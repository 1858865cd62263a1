package dev.roster.server.protocol.consul;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.protocol.port.Response;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Consul's blocking queries: a read waits if it names the current index or hash. A query holds a thread only while it
 * reads. The call pipeline bounds how many may wait.
 */
public final class Queries {

    private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    /** Up to (wait / this) is added as jitter, so that clients that started together drift apart. */
    private static final int JITTER_DIVISOR = 16;

    /** How often a linearizable query checks that this member has a leader: well within the shortest session TTL. */
    private static final int LEADER_CHECK_SECONDS = 3;

    private final ReadFence fence;
    private final ClusterView cluster;
    private final Executor threads;
    private final RandomGenerator random;

    /**
     * The result of one read.
     *
     * @param index increases whenever the response changes
     * @param hash of the content, for hash-based blocking; empty if there is none
     * @param reply builds the response; called only if it is sent
     */
    public record Reading(long index, String hash, Supplier<Response> reply) {

        /** Creates a result without a hash. */
        public Reading(long index, Supplier<Response> reply) {
            this(index, "", reply);
        }

        /** A client that gets index 0 would poll again without waiting. */
        private long toldIndex() {
            return Math.max(1, index);
        }
    }

    /** Takes threads that may block, and a thread-safe random generator. */
    public Queries(ReadFence fence, ClusterView cluster, Executor threads, RandomGenerator random) {
        this.fence = fence;
        this.cluster = cluster;
        this.threads = threads;
        this.random = random;
    }

    /**
     * Responds from the local replica, unless the client asks for {@code consistent}.
     *
     * @param read may block
     * @param changeAfter takes the index that was just read. Its future completes once the index may have advanced, and
     *     is cancelled when the query stops waiting
     */
    public CompletableFuture<Response> answer(Request request, Supplier<Reading> read,
            LongFunction<CompletableFuture<?>> changeAfter) {
        return new Query(request, request.isConsistent(), read, changeAfter).begin();
    }

    /** Like {@link #answer}, but never contacts the leader. */
    public CompletableFuture<Response> answerLocally(Request request, Supplier<Reading> read,
            LongFunction<CompletableFuture<?>> changeAfter) {
        return new Query(request, false, read, changeAfter).begin();
    }

    /** Like {@link #answer}, but linearizable unless the client asks for {@code stale}. */
    public CompletableFuture<Response> answerFresh(Request request, Supplier<Reading> read,
            LongFunction<CompletableFuture<?>> changeAfter) {
        return new Query(request, !request.isStale(), read, changeAfter).begin();
    }

    /** Like {@link #answer}, for a call that never waits, whatever index the client sends. */
    public CompletableFuture<Response> answerAtOnce(Request request, Supplier<Reading> read) {
        Query query = new Query(request, request.isConsistent(), read, _ -> new CompletableFuture<>());
        query.stopWaiting();
        return query.begin();
    }

    /** Returns the wait time for a {@code wait} parameter, with jitter. */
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

    /** One query. Its reads are sequential: only the completion of the awaited change starts the next. */
    private final class Query {

        private final Request request;
        private final boolean linearizable;
        private final Supplier<Reading> read;
        private final LongFunction<CompletableFuture<?>> changeAfter;
        private final CompletableFuture<Response> answer = new CompletableFuture<>();
        private volatile CompletableFuture<?> awaited = new CompletableFuture<>();
        private volatile boolean over;

        Query(Request request, boolean linearizable, Supplier<Reading> read,
                LongFunction<CompletableFuture<?>> changeAfter) {
            this.request = request;
            this.linearizable = linearizable;
            this.read = read;
            this.changeAfter = changeAfter;
        }

        CompletableFuture<Response> begin() {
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

        /** A lock holder blocks on its key. On a partitioned member it would never learn that it has lost the lock. */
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
            // A member that was partitioned meanwhile must not report that nothing has changed.
            var _ = change.whenComplete((_, _) -> lookSoon(linearizable && change.isCancelled()));
        }

        private boolean isNews(Reading reading) {
            return (reading.hash.isEmpty() || request.text("hash").isEmpty())
                    ? Long.compareUnsigned(reading.toldIndex(), request.index()) > 0
                    : !reading.hash.equals(request.text("hash"));
        }

        private Response withHeaders(Reading reading) {
            Response reply = reading.reply.get().withHeader("X-Consul-Index", Long.toString(reading.toldIndex()))
                    .withHeader("X-Consul-KnownLeader", Boolean.toString(hasLeader()))
                    .withHeader("X-Consul-LastContact", "0");
            return reading.hash.isEmpty() ? reply : reply.withHeader("X-Consul-ContentHash", reading.hash);
        }
    }
}
