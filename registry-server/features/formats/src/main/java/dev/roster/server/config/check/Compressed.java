package dev.roster.server.config.check;

import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A deflated field of a stored record. Only the server compresses; it never inflates what a client has sent.
 *
 * @param size the number of bytes before compression
 * @param deflated the bytes in zlib format
 */
record Compressed(int size, Value deflated) {

    static Compressed of(byte[] bytes) {
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(deflated)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Compressed(bytes.length, Value.of(deflated.toByteArray()));
    }

    byte[] inflate() {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated.toBytes()))) {
            return in.readNBytes(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ValueWriter write(ValueWriter writer) {
        return writer.number(size).value(deflated);
    }

    static Compressed read(ValueReader reader) {
        return new Compressed((int) reader.number("size"), reader.value("deflated"));
    }
}
