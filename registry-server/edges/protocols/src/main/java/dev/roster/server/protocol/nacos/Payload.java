package dev.roster.server.protocol.nacos;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.roster.server.argument.InvalidArgumentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * The one message of Nacos' gRPC services, as in its {@code nacos_grpc_service.proto}.
 *
 * @param type name of the client's class for the body
 * @param headers by name in lower case
 * @param clientIp what the client takes for its address
 * @param body JSON
 */
record Payload(String type, Map<String, String> headers, String clientIp, ByteString body) {
    // Numbers of fields: of Payload, of its Metadata, and of a map's entry or an Any.
    private static final int METADATA = 2;
    private static final int BODY = 3;
    private static final int TYPE = 3;
    private static final int HEADER = 7;
    private static final int CLIENT_IP = 8;
    private static final int KEY = 1;
    private static final int VALUE = 2;

    /** Of one message. Clients send about ten headers. */
    private static final int MAX_FIELDS = 128;

    private record Field(int number, ByteString value) {}

    static Payload read(byte[] bytes) {
        try {
            List<Field> payload = split(UnsafeByteOperations.unsafeWrap(bytes));
            List<Field> metadata = split(find(payload, METADATA));
            Map<String, String> headers = new HashMap<>();
            for (Field field : metadata) {
                if (field.number == HEADER) {
                    List<Field> entry = split(field.value);
                    headers.put(find(entry, KEY).toStringUtf8().toLowerCase(Locale.ROOT),
                            find(entry, VALUE).toStringUtf8());
                }
            }
            return new Payload(find(metadata, TYPE).toStringUtf8(), headers, find(metadata, CLIENT_IP).toStringUtf8(),
                    find(split(find(payload, BODY)), VALUE));
        } catch (IOException e) {
            throw new InvalidArgumentException("request", null,
                    "a Payload of Nacos with fewer than " + MAX_FIELDS + " headers");
        }
    }

    static byte[] write(String type, ObjectNode body) {
        return field(METADATA, field(TYPE, ByteString.copyFromUtf8(type)))
                .concat(field(BODY, field(VALUE, UnsafeByteOperations.unsafeWrap(Json.bytes(body))))).toByteArray();
    }

    Fields fields() {
        return new Fields(Json.read("body", body.toByteArray()));
    }

    private static List<Field> split(ByteString message) throws IOException {
        CodedInputStream input = message.newCodedInput();
        input.enableAliasing(true);
        List<Field> fields = new ArrayList<>();
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            if (fields.size() > MAX_FIELDS) {
                throw new IOException("too many fields");
            }
            if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                fields.add(new Field(WireFormat.getTagFieldNumber(tag), input.readBytes()));
            } else {
                input.skipField(tag);
            }
        }
        return fields;
    }

    private static ByteString find(List<Field> fields, int number) {
        for (Field field : fields) {
            if (field.number == number) {
                return field.value;
            }
        }
        return ByteString.EMPTY;
    }

    /** Puts tag and length before a value, which is not copied. */
    static ByteString field(int number, ByteString value) {
        byte[] head = new byte[CodedOutputStream.computeBytesSize(number, value) - value.size()];
        try {
            CodedOutputStream output = CodedOutputStream.newInstance(head);
            output.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(value.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UnsafeByteOperations.unsafeWrap(head).concat(value);
    }
}
