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
 * Keeps bodies from holding up others: the slow ones by an end, the large ones by turns.
 *
 * <p>Whoever sends half of a body and then nothing would otherwise keep, for as long as a connection may be idle, the memory that was
 * set aside for it. Only the time is counted for which the server waits for the sender. Large bodies that are there already are read
 * by a few requests at a time, so that all other requests find a processor.
 */
public final class BodyRateLimit extends Handler.Wrapper {

    /** After which a body that brings nothing at all is given up. */
    private static final long MAX_SILENCE_MILLIS = 10_000;

    /** How long the server waits for a body however slow it is. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** What a body has to bring in a second then: far less than any line on which somebody would send one. */
    private static final long MIN_BYTES_PER_SECOND = 16 * 1024;

    /** Bodies up to this length cost no more than requests without one. */
    private static final long SMALL_BYTES = 16 * 1024;

    /** After which a request goes on without a turn: another may wait for something else before it reads its body. */
    private static final long MAX_TURN_SECONDS = 5;

    /**
     * Requests with larger bodies that may use a processor at once, until their body is read. Virtual threads give way only where they
     * wait, which one that always finds more to read never does: hundreds of them would keep all other requests waiting.
     */
    private final Semaphore turns;

    /** Makes it in front of the other handlers. */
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

    /** A request that names no length has a body only if that comes in chunks: others, which may wait long, have none. */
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
