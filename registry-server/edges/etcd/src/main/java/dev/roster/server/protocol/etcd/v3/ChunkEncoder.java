package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** Encodes a large message chunk by chunk, so that there is never a copy of all of it. Not thread-safe. */
abstract sealed class ChunkEncoder {

    /** A chunk ends once it has this size. Smaller messages are encoded in one step. */
    static final int CHUNK_BYTES = 64 * 1024;

    final Output output = new Output();

    /** The remaining steps at each level of nesting, innermost first. */
    private final Deque<Iterator<Step>> levels = new ArrayDeque<>();

    interface Step {
        void run() throws IOException;
    }

    static final class Output extends ByteArrayOutputStream {
        ByteBuffer view() {
            return ByteBuffer.wrap(buf, 0, count);
        }
    }

    /** Returns the next chunk, which is empty after the last. It overwrites the previous one. */
    final ByteBuffer next() {
        output.reset();
        try {
            while (output.size() < CHUNK_BYTES && !levels.isEmpty()) {
                if (levels.element().hasNext()) {
                    levels.element().next().run();
                } else {
                    levels.pop();
                }
            }
            flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return output.view();
    }

    /** Puts steps before all that remain. */
    final void push(Stream<Step> steps) {
        levels.push(steps.iterator());
    }

    abstract void flush() throws IOException;

    /** Encodes as Protocol Buffers. */
    static final class Binary extends ChunkEncoder {
        private final CodedOutputStream coded = CodedOutputStream.newInstance(output);

        Binary(Message message) {
            pushFields(message);
        }

        private void pushFields(Message message) {
            push(message.getAllFields().entrySet().stream()
                    .map(field -> () -> write(message, field.getKey(), field.getValue())));
        }

        private void write(Message parent, FieldDescriptor field, Object value) throws IOException {
            switch (value) {
                case List<?> values when field.getType() == FieldDescriptor.Type.MESSAGE
                        || field.getType() == FieldDescriptor.Type.BYTES ->
                    push(values.stream().map(one -> () -> write(parent, field, one)));
                case Message small when small.getSerializedSize() < CHUNK_BYTES ->
                    coded.writeMessage(field.getNumber(), small);
                case Message large -> {
                    writeLength(field, large.getSerializedSize());
                    pushFields(large);
                }
                case ByteString bytes -> {
                    writeLength(field, bytes.size());
                    push(IntStream.iterate(0, at -> at < bytes.size(), at -> at + CHUNK_BYTES)
                            .mapToObj(at -> () -> coded
                                    .writeRawBytes(bytes.substring(at, Math.min(at + CHUNK_BYTES, bytes.size())))));
                }
                default -> parent.newBuilderForType().setField(field, value).build().writeTo(coded);
            }
        }

        private void writeLength(FieldDescriptor field, int length) throws IOException {
            coded.writeTag(field.getNumber(), WireFormat.WIRETYPE_LENGTH_DELIMITED);
            coded.writeUInt32NoTag(length);
        }

        @Override
        void flush() throws IOException {
            coded.flush();
        }
    }

    /** Encodes as {@link JsonResponses} does. A single value is not split. */
    static final class Json extends ChunkEncoder {
        private final JsonGenerator json = JsonResponses.generator(output);

        Json(Message message) {
            beginObject(message);
        }

        private void beginObject(Message message) {
            json.writeStartObject();
            push(Stream.<Step>of(json::writeEndObject));
            push(message.getAllFields().entrySet().stream().map(field -> () -> {
                json.writeName(field.getKey().getName());
                write(field.getKey(), field.getValue());
            }));
        }

        private void write(FieldDescriptor field, Object value) {
            switch (value) {
                case List<?> values -> {
                    json.writeStartArray();
                    push(Stream.<Step>of(json::writeEndArray));
                    push(values.stream().map(one -> () -> write(field, one)));
                }
                case Message large when large.getSerializedSize() >= CHUNK_BYTES -> beginObject(large);
                default -> JsonResponses.writeValue(json, field, value);
            }
        }

        @Override
        void flush() {
            json.flush();
        }
    }
}
