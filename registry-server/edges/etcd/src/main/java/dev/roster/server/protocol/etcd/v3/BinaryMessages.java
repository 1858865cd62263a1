package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.grpc.Status;
import java.io.IOException;

/** Reads requests as gRPC carries them, within {@link RequestLimits}. */
final class BinaryMessages {

    private BinaryMessages() {}

    /**
     * Returns a request whose keys and values are views of the bytes, which must not change from now on.
     *
     * @throws EtcdException if it is too large, or damaged
     */
    @SuppressWarnings("unchecked") // A message's parser makes messages of its class.
    static <Q extends Message> Q read(byte[] bytes, Q prototype) {
        RequestLimits.check(bytes.length, RequestLimits.MAX_BYTES);
        try {
            // A field has two bytes at least.
            if (bytes.length > 2 * RequestLimits.MAX_FIELDS) {
                countFields(CodedInputStream.newInstance(bytes), prototype.getDescriptorForType(), 1);
            }
            CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
            input.enableAliasing(true);
            input.setRecursionLimit(RequestLimits.MAX_DEPTH);
            return (Q) prototype.getParserForType().parseFrom(input);
        } catch (IOException _) {
            throw new EtcdException(Status.Code.INTERNAL,
                    "roster: the request is damaged or nested too deeply, expected a "
                            + prototype.getDescriptorForType().getName());
        }
    }

    private static int countFields(CodedInputStream input, Descriptor type, int depth) throws IOException {
        RequestLimits.check(depth, RequestLimits.MAX_DEPTH);
        int count = 0;
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int form = WireFormat.getTagWireType(tag);
            if (form == WireFormat.WIRETYPE_START_GROUP) {
                throw new InvalidProtocolBufferException("no message of etcd has groups");
            }
            if (form == WireFormat.WIRETYPE_LENGTH_DELIMITED && field != null
                    && field.getType() == FieldDescriptor.Type.MESSAGE) {
                int outer = input.pushLimit(input.readRawVarint32());
                count += countFields(input, field.getMessageType(), depth + 1);
                input.popLimit(outer);
            } else {
                input.skipField(tag);
            }
            RequestLimits.check(++count, RequestLimits.MAX_FIELDS);
        }
        return count;
    }
}
