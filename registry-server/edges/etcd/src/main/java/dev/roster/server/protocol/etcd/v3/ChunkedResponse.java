package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.protocol.Limit;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sends a large response as fast as its client reads, and then ends the call. Confined to the connection's thread. */
final class ChunkedResponse {

    /** While others need its memory, a client has to read this much in each period. */
    private static final int MIN_BYTES = 1024 * 1024;
    private static final int PERIOD_SECONDS = 10;
    private static final String TOO_SLOW = "the client has read less than " + MIN_BYTES + " bytes of a response in "
            + PERIOD_SECONDS
            + " s while other responses needed its memory (roster.protocol.max-memory)";

    private final RunningCall<?> call;
    private final Transport transport;
    private final ChunkEncoder encoder;
    private final Future<?> speedCheck;
    private long bytesInPeriod;
    private boolean scheduled;

    ChunkedResponse(RunningCall<?> call, Message response, BooleanSupplier blocksOthers) {
        this.call = call;
        this.transport = call.transport;
        this.encoder = transport.beginChunks(response);
        this.speedCheck = transport.peer().executor().scheduleWithFixedDelay(
                () -> call.run(() -> checkSpeed(blocksOthers)),
                PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends the next chunk soon. Unlike a plain task, a scheduled one lets the thread serve other connections first. */
    void proceed() {
        if (!scheduled) {
            scheduled = true;
            var _ = transport.peer().executor().schedule(() -> call.run(this::sendNext), 0, TimeUnit.SECONDS);
        }
    }

    void stop() {
        speedCheck.cancel(false);
    }

    private void sendNext() {
        scheduled = false;
        if (!transport.isReady()) {
            return;
        }
        ByteBuffer chunk = encoder.next();
        if (chunk.remaining() == 0) {
            call.close(Status.OK);
        } else {
            bytesInPeriod += chunk.remaining();
            transport.write(chunk);
            proceed();
        }
    }

    private void checkSpeed(BooleanSupplier blocksOthers) {
        if (bytesInPeriod < MIN_BYTES && blocksOthers.getAsBoolean()) {
            transport.peer().noteRejection(Limit.MEMORY, TOO_SLOW);
            call.close(Status.RESOURCE_EXHAUSTED.withDescription("roster: " + TOO_SLOW));
        }
        bytesInPeriod = 0;
    }
}
