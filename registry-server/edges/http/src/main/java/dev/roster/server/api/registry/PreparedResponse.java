package dev.roster.server.api.registry;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * An encoded response, shared by all requests that get it. It is valid from the revision at which it was encoded to the
 * last one at which it was confirmed. Thread-safe.
 */
final class PreparedResponse {
    /** This object, its query and its cache entry, which are more than the response for a service without instances. */
    private static final int ENTRY_BYTES = 400;

    /** Smaller responses fit into a packet or two, and are not worth compressing. */
    private static final int MIN_COMPRESSED_BYTES = 2048;

    private final String tag;
    private final long madeAt;
    private final @Nullable Instant changesAt;
    private final byte[] json;
    private final AtomicLong trueAt;
    private final AtomicReference<byte[]> compressed = new AtomicReference<>();

    /**
     * Creates a response.
     *
     * @param changesAt when it expires even without a change, null if it does not
     */
    PreparedResponse(String tag, long madeAt, @Nullable Instant changesAt, byte[] json) {
        this.tag = tag;
        this.madeAt = madeAt;
        this.changesAt = changesAt;
        this.json = json;
        this.trueAt = new AtomicLong(madeAt);
    }

    /** Returns its weak entity tag: the revision in the body may be older than the last at which it is valid. */
    String tag() {
        return tag;
    }

    long madeAt() {
        return madeAt;
    }

    @Nullable
    Instant changesAt() {
        return changesAt;
    }

    /** Returns the last revision at which it is known to be valid. */
    long trueAt() {
        return trueAt.get();
    }

    /** Records that it has stayed valid up to a revision. */
    void isTrueAt(long revision) {
        trueAt.accumulateAndGet(revision, Math::max);
    }

    byte[] json() {
        return json;
    }

    /** Tells whether there is a compressed form. */
    boolean isCompressible() {
        return json.length >= MIN_COMPRESSED_BYTES;
    }

    /** Returns the gzip encoding (RFC 1952), computed on first use. */
    byte[] gzip() {
        byte[] known = compressed.get();
        if (known != null) {
            return known;
        }
        // A benign race: concurrent callers compute the same bytes.
        byte[] made = compress(json);
        compressed.set(made);
        return made;
    }

    /** Returns its memory use, including the compressed form: at most a tenth, for JSON this repetitive. */
    int weight() {
        return ENTRY_BYTES + json.length + json.length / 8;
    }

    private static byte[] compress(byte[] plain) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(plain.length / 8);
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(plain);
        } catch (IOException e) {
            throw new UncheckedIOException("memory does not fail", e);
        }
        return bytes.toByteArray();
    }
}
