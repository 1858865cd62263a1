package dev.roster.server.protocol.eureka;

import dev.roster.server.protocol.port.HttpExchange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A document that is ready to be sent any number of times. It is compressed while it is written, and a large one never
 * exists in any other form: for a client without gzip it is decompressed in chunks, as fast as that client reads.
 */
final class Content implements Reply {

    /** Up to this size it is also kept unpacked: about a thousand instances. */
    private static final int MAX_PLAIN_BYTES = 1024 * 1024;

    private static final int PIECE_BYTES = 64 * 1024;
    private static final String VARY = "Accept, Accept-Encoding";
    private static final Pattern ACCEPTS_GZIP = Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");

    private final String type;
    private final byte[] packed;
    private final byte @Nullable [] plain;

    Content(Document.Format format, Consumer<Document> writer) {
        type = format.mediaType();
        packed = pack(format, writer);
        try (InputStream in = unpack()) {
            byte[] start = in.readNBytes(MAX_PLAIN_BYTES);
            plain = in.read() < 0 ? start : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] pack(Document.Format format, Consumer<Document> writer) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Document document = format.writeTo(new GZIPOutputStream(out))) {
            writer.accept(document);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Returns the memory that it takes. */
    int bytes() {
        return packed.length + (plain == null ? 0 : plain.length);
    }

    @Override
    public void send(HttpExchange exchange) {
        String encodings = exchange.header("Accept-Encoding");
        if (encodings != null && ACCEPTS_GZIP.matcher(encodings).find()) {
            exchange.respond(200, Map.of("Content-Type", type, "Vary", VARY, "Content-Encoding", "gzip"), packed);
        } else if (plain != null) {
            exchange.respond(200, Map.of("Content-Type", type, "Vary", VARY), plain);
        } else {
            exchange.executor().execute(() -> stream(exchange));
        }
    }

    /** Runs on the connection's thread, as all later uses of the stream do. */
    private void stream(HttpExchange exchange) {
        InputStream in = unpack();
        long held = (long) packed.length + PIECE_BYTES;
        exchange.hold(held);
        exchange.onClose(() -> {
            exchange.release(held);
            close(in);
        });
        exchange.begin(200, Map.of("Content-Type", type, "Vary", VARY));
        exchange.onWritable(() -> push(in, exchange));
        push(in, exchange);
    }

    private static void push(InputStream in, HttpExchange exchange) {
        try {
            while (exchange.isWritable()) {
                byte[] piece = in.readNBytes(PIECE_BYTES);
                if (piece.length == 0) {
                    exchange.end();
                    return;
                }
                exchange.write(piece);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private InputStream unpack() {
        try {
            return new GZIPInputStream(new ByteArrayInputStream(packed));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void close(InputStream in) {
        try {
            in.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
