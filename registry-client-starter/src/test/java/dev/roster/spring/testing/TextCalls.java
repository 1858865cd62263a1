package dev.roster.spring.testing;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** gRPC methods whose messages are plain text, so that tests need no generated code. */
public final class TextCalls {
    public static final MethodDescriptor<String, String> GET = method("test.Stock/Get",
            MethodDescriptor.MethodType.UNARY);

    private TextCalls() {}

    public static MethodDescriptor<String, String> method(String name, MethodDescriptor.MethodType type) {
        MethodDescriptor.Marshaller<String> text = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(String value) {
                return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
            }

            @Override
            public String parse(InputStream stream) {
                try {
                    return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        return MethodDescriptor.newBuilder(text, text).setFullMethodName(name).setType(type).build();
    }

    /** Returns a service with one method. Exceptions other than a status are left to gRPC. */
    public static ServerServiceDefinition service(MethodDescriptor<String, String> method, UnaryOperator<String> work) {
        return ServerServiceDefinition.builder(method.getServiceName())
                .addMethod(method, ServerCalls.asyncUnaryCall((request, response) -> {
                    try {
                        response.onNext(work.apply(request));
                        response.onCompleted();
                    } catch (StatusRuntimeException e) {
                        response.onError(e);
                    }
                })).build();
    }

    /** Returns the response, or the status with its description; {@code headers} alternates names and values. */
    public static String call(Channel channel, MethodDescriptor<String, String> method, String request,
            String... headers) {
        Metadata metadata = new Metadata();
        for (int i = 0; i < headers.length; i += 2) {
            metadata.put(key(headers[i]), headers[i + 1]);
        }
        try {
            return ClientCalls.blockingUnaryCall(
                    ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(metadata)), method,
                    CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS), request);
        } catch (StatusRuntimeException e) {
            return e.getMessage();
        }
    }

    public static Metadata.Key<String> key(String header) {
        return Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER);
    }
}
