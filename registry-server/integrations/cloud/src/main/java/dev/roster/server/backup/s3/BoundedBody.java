package dev.roster.server.backup.s3;

import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Streams a response body to an output, up to a size limit. Its result is the number of bytes. */
final class BoundedBody implements HttpResponse.BodySubscriber<Long> {
    private final CompletableFuture<Long> result = new CompletableFuture<>();
    private final OutputStream output;
    private final long maxBytes;
    private final AtomicLong moved;
    private Flow.@Nullable Subscription subscription;
    private long bytes;

    /** @param moved incremented whenever data arrives */
    BoundedBody(OutputStream output, long maxBytes, AtomicLong moved) {
        this.output = output;
        this.maxBytes = maxBytes;
        this.moved = moved;
    }

    @Override
    public CompletionStage<Long> getBody() {
        return result;
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        given.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        Flow.Subscription source = Objects.requireNonNull(subscription);
        try {
            for (ByteBuffer buffer : buffers) {
                byte[] part = new byte[buffer.remaining()];
                buffer.get(part);
                bytes += part.length;
                if (bytes > maxBytes) {
                    throw new IOException("it sends more than the " + maxBytes + " bytes that were expected");
                }
                output.write(part);
            }
            moved.incrementAndGet();
            source.request(1);
        } catch (IOException e) {
            result.completeExceptionally(e);
            source.cancel();
        }
    }

    @Override
    public void onError(Throwable failure) {
        result.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        result.complete(bytes);
    }
}
