package dev.roster.server.jetty;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.jspecify.annotations.Nullable;

/**
 * Keeps slow and large request bodies from delaying other requests.
 *
 * <p>A slow body times out, because it holds the memory reserved for it; only time spent waiting for the sender counts.
 * Large bodies are read by a few requests at a time, which leaves CPU time for the others.
 */
public final class BodyRateLimit extends Handler.Wrapper {

    private static final long MAX_SILENCE_MILLIS = 10_000;

    /** How long any body may take before the minimum rate applies. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Far below the speed of any real connection. */
    private static final long MIN_BYTES_PER_SECOND = 16 * 1024;

    /** Bodies up to this length cost no more than requests without one. */
    private static final long SMALL_BYTES = 16 * 1024;

    /** A request stops waiting for a turn after this time: the holder may be blocked on something else. */
    private static final long MAX_TURN_SECONDS = 5;

    /**
     * Limits how many large bodies are read at once. A virtual thread yields only when it blocks, so hundreds that
     * always find more to read would starve all other requests.
     */
    private final Semaphore turns;

    public BodyRateLimit(Handler rest, int processors) {
        super(rest);
        this.turns = new Semaphore(Math.max(1, processors - 1), true);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (request.getLength() == 0) {
            return super.handle(request, response, callback);
        }
        Paced paced = new Paced(request, isLarge(request));
        try {
            paced.takeTurn();
            return super.handle(paced, response, callback);
        } finally {
            paced.endTurn();
        }
    }

    /** Without a length, only a chunked request has a body. Others, such as long polls, must not take a turn. */
    private static boolean isLarge(Request request) {
        return request.getLength() > SMALL_BYTES
                || (request.getLength() < 0 && request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING));
    }

    private final class Paced extends Request.Wrapper {
        private final EndPoint connection;
        private final long idleMillis;
        private long asked;
        private long waited;
        private long bytes;
        private boolean needsTurn;
        private boolean hasTurn;

        Paced(Request request, boolean isLarge) {
            super(request);
            this.needsTurn = isLarge;
            this.connection = request.getConnectionMetaData().getConnection().getEndPoint();
            this.idleMillis = connection.getIdleTimeout();
        }

        private void takeTurn() {
            if (needsTurn && !hasTurn) {
                try {
                    hasTurn = turns.tryAcquire(MAX_TURN_SECONDS, TimeUnit.SECONDS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        private void endTurn() {
            if (hasTurn) {
                hasTurn = false;
                turns.release();
            }
        }

        @Override
        public void demand(Runnable whenThere) {
            endTurn();
            asked = System.nanoTime();
            connection.setIdleTimeout(MAX_SILENCE_MILLIS);
            super.demand(Invocable.from(Invocable.getInvocationType(whenThere), () -> {
                waited += System.nanoTime() - asked;
                connection.setIdleTimeout(idleMillis);
                whenThere.run();
            }));
        }

        @Override
        public Content.@Nullable Chunk read() {
            takeTurn();
            Content.Chunk chunk = super.read();
            if (chunk != null && chunk.isLast()) {
                needsTurn = false;
                endTurn();
            }
            if (chunk == null || chunk.isLast() || Content.Chunk.isFailure(chunk)) {
                return chunk;
            }
            bytes += chunk.remaining();
            if (waited > GRACE_NANOS
                    && bytes < TimeUnit.NANOSECONDS.toSeconds(waited - GRACE_NANOS) * MIN_BYTES_PER_SECOND) {
                chunk.release();
                return Content.Chunk.from(new TimeoutException("the body comes too slowly"), true);
            }
            return chunk;
        }
    }
}
