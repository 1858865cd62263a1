package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.roster.etcd.Event;
import io.grpc.Status;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.ByteArrayBuilder;

/**
 * Writes what the gateway of etcd 3.4 does: fields by the names of the .proto files, none that has its default, bytes in Base64, and
 * numbers of 64 bits as strings. What is part of a stream is a line.
 */
final class JsonResponses {
    private static final JsonFactory JSON = new JsonFactory();

    /** The last watch event, which its other watchers send next. */
    private static volatile WeakReference<Map.@Nullable Entry<Event, SerializedString>> lastEvent = new WeakReference<>(
            null);

    private JsonResponses() {}

    static byte[] whole(Message response) {
        return object("", json -> writeFields(json, response));
    }

    static byte[] line(Message response) {
        return object("\n", json -> {
            json.writeObjectPropertyStart("result");
            writeFields(json, response);
            json.writeEndObject();
        });
    }

    static byte[] wholeError(Status status) {
        return object("", json -> json.writeStringProperty("error", status.getDescription())
                .writeStringProperty("message", status.getDescription())
                .writeNumberProperty("code", status.getCode().value()));
    }

    static byte[] errorLine(Status status) {
        HttpStatus http = httpStatus(status);
        return object("\n", json -> json.writeObjectPropertyStart("error")
                .writeNumberProperty("grpc_code", status.getCode().value())
                .writeNumberProperty("http_code", http.value()).writeStringProperty("message", status.getDescription())
                .writeStringProperty("http_status", http.getReasonPhrase()).writeEndObject());
    }

    static HttpStatus httpStatus(Status status) {
        return switch (status.getCode()) {
            case OK -> HttpStatus.OK;
            case INVALID_ARGUMENT, OUT_OF_RANGE -> HttpStatus.BAD_REQUEST;
            case UNAUTHENTICATED -> HttpStatus.UNAUTHORIZED;
            case PERMISSION_DENIED -> HttpStatus.FORBIDDEN;
            case NOT_FOUND -> HttpStatus.NOT_FOUND;
            case CANCELLED -> HttpStatus.REQUEST_TIMEOUT;
            case ALREADY_EXISTS, ABORTED -> HttpStatus.CONFLICT;
            case FAILED_PRECONDITION -> HttpStatus.PRECONDITION_FAILED;
            case RESOURCE_EXHAUSTED -> HttpStatus.TOO_MANY_REQUESTS;
            case UNKNOWN, INTERNAL, DATA_LOSS -> HttpStatus.INTERNAL_SERVER_ERROR;
            case UNIMPLEMENTED -> HttpStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpStatus.SERVICE_UNAVAILABLE;
            case DEADLINE_EXCEEDED -> HttpStatus.GATEWAY_TIMEOUT;
        };
    }

    static JsonGenerator generator(OutputStream output) {
        return JSON.createGenerator(ObjectWriteContext.empty(), output);
    }

    private static byte[] object(String end, Consumer<JsonGenerator> content) {
        ByteArrayBuilder bytes = new ByteArrayBuilder();
        try (JsonGenerator json = generator(bytes)) {
            json.writeStartObject();
            content.accept(json);
            json.writeEndObject().writeRaw(end);
        }
        return bytes.toByteArray();
    }

    private static void writeFields(JsonGenerator json, Message message) {
        message.getAllFields().forEach((field, value) -> writeValue(json.writeName(field.getName()), field, value));
    }

    static void writeValue(JsonGenerator json, FieldDescriptor field, Object value) {
        switch (value) {
            case List<?> values -> {
                json.writeStartArray();
                values.forEach(one -> writeValue(json, field, one));
                json.writeEndArray();
            }
            case Event event -> json.writeRawValue(encoded(event));
            case Message message -> {
                writeFields(json.writeStartObject(), message);
                json.writeEndObject();
            }
            case ByteString bytes -> json.writeBinary(bytes.toByteArray());
            case Long number when field.getType() == FieldDescriptor.Type.UINT64 ->
                json.writeString(Long.toUnsignedString(number));
            // All 32-bit numbers of etcd are unsigned hashes.
            case Integer number -> json.writeNumber(Integer.toUnsignedLong(number));
            case Boolean truth -> json.writeBoolean(truth);
            default -> json.writeString(value.toString());
        }
    }

    private static SerializedString encoded(Event event) {
        Map.Entry<Event, SerializedString> known = lastEvent.get();
        if (known == null || !known.getKey().equals(event)) {
            known = Map.entry(event, new SerializedString(new String(whole(event), StandardCharsets.UTF_8)));
            lastEvent = new WeakReference<>(known);
        }
        return known.getValue();
    }
}
