package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.roster.server.argument.InvalidArgumentException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads the requests of one body of the gateway, by the JSON mapping of Protocol Buffers and within {@link RequestLimits}. The library's
 * own reader builds a tree without a bound. And where it ignores unknown fields, as etcd does, it takes a misspelt {@code GREATER} for
 * {@code EQUAL}.
 */
final class JsonRequests {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(RequestLimits.MAX_DEPTH).build())
            .build();

    private final byte[] body;
    private @Nullable JsonParser opened;
    private int fields;

    JsonRequests(byte[] body) {
        this.body = body;
    }

    /**
     * Returns the next request, empty at the end of the body.
     *
     * @throws EtcdException if it is too large, or no JSON
     * @throws InvalidArgumentException if a value is not of the type of its field
     */
    @SuppressWarnings("unchecked") // A message's builder makes messages of its class.
    <Q extends Message> Optional<Q> next(Q prototype) {
        try {
            if (opened == null) {
                opened = JSON.createParser(ObjectReadContext.empty(), body);
            }
            if (opened.nextToken() == null) {
                return Optional.empty();
            }
            fields = 0;
            Message request = message(opened, "the request", prototype.newBuilderForType());
            RequestLimits.check(request.getSerializedSize(), RequestLimits.MAX_BYTES);
            return Optional.of((Q) request);
        } catch (JacksonException e) {
            String where = e.getLocation() == null
                    ? ""
                    : " at line " + e.getLocation().getLineNr() + ", column " + e.getLocation().getColumnNr();
            throw EtcdException.invalid("roster: the body cannot be read" + where + ", expected JSON of at most "
                    + RequestLimits.MAX_DEPTH + " levels");
        }
    }

    private Message message(JsonParser json, String name, Message.Builder builder) {
        expect(json, JsonToken.START_OBJECT, name, "an object");
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            FieldDescriptor field = find(builder.getDescriptorForType(), json.currentName());
            if (json.nextToken() == JsonToken.VALUE_NULL || field == null) {
                json.skipChildren();
            } else if (field.isRepeated()) {
                expect(json, JsonToken.START_ARRAY, field.getName(), "a list");
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    builder.addRepeatedField(field, value(json, builder, field));
                }
            } else {
                builder.setField(field, value(json, builder, field));
            }
        }
        return builder.build();
    }

    private Object value(JsonParser json, Message.Builder parent, FieldDescriptor field) {
        RequestLimits.check(++fields, RequestLimits.MAX_FIELDS);
        String name = field.getName();
        return switch (field.getType()) {
            case MESSAGE -> message(json, name, parent.newBuilderForField(field));
            case BYTES -> bytes(name, text(json, name));
            case STRING -> text(json, name);
            case INT64 -> number(json, name, Long::parseLong);
            case UINT64 -> number(json, name, Long::parseUnsignedLong);
            case BOOL -> truth(name, json.getString());
            case ENUM -> constant(field, json.getString());
            default -> throw new IllegalStateException("No request of etcd has a field like " + field);
        };
    }

    private static @Nullable FieldDescriptor find(Descriptor type, String name) {
        for (FieldDescriptor field : type.getFields()) {
            if (field.getName().equals(name) || field.getJsonName().equals(name)) {
                return field;
            }
        }
        return null;
    }

    private static String text(JsonParser json, String name) {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            // Without the value, which may be a password.
            throw new InvalidArgumentException(name, null, "a string");
        }
        return json.getString();
    }

    private static ByteString bytes(String name, String text) {
        try {
            // The command base64 breaks lines, and the mapping allows both alphabets.
            String plain = text.replace("\n", "").replace("\r", "").replace('-', '+').replace('_', '/');
            return UnsafeByteOperations.unsafeWrap(Base64.getDecoder().decode(plain));
        } catch (IllegalArgumentException _) {
            throw new InvalidArgumentException(name, text, "bytes in Base64");
        }
    }

    private static Long number(JsonParser json, String name, Function<String, Long> parser) {
        try {
            return parser.apply(json.getString());
        } catch (NumberFormatException _) {
            throw new InvalidArgumentException(name, json.getString(), "a whole decimal number of 64 bits");
        }
    }

    private static boolean truth(String name, String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new InvalidArgumentException(name, text, "true or false");
        }
        return text.equals("true");
    }

    private static EnumValueDescriptor constant(FieldDescriptor field, String text) {
        List<EnumValueDescriptor> known = field.getEnumType().getValues();
        return known.stream()
                .filter(one -> one.getName().equals(text) || Integer.toString(one.getNumber()).equals(text))
                .findFirst().orElseThrow(() -> new InvalidArgumentException(field.getName(), text, "one of " + known));
    }

    private static void expect(JsonParser json, JsonToken token, String name, String expected) {
        if (json.currentToken() != token) {
            throw new InvalidArgumentException(name, json.getString(), expected);
        }
    }
}
