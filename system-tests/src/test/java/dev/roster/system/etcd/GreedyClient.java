package dev.roster.system.etcd;

import com.google.protobuf.Int32Value;
import com.google.protobuf.Message;
import dev.roster.etcd.EmptyRequest;
import dev.roster.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** One connection of gRPC that opens any number of calls, and reads only as many responses as it is told to. */
final class GreedyClient implements AutoCloseable {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** What is not read waits here up to this size, for each call, and beyond it at the server. */
    private static final int WINDOW_BYTES = 65_535;

    private final ManagedChannel channel;
    private final String token;

    GreedyClient(int port, String token) {
        this(port, token, WINDOW_BYTES);
    }

    GreedyClient(int port, String token, int windowBytes) {
        this.channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().directExecutor().disableRetry()
                .flowControlWindow(windowBytes).maxInboundMessageSize(Integer.MAX_VALUE).build();
        this.token = token;
    }

    /** Opens a call, of which nothing is read yet. */
    Call open(String method) {
        Marshaller<Message> any = ProtoUtils.<Message>marshaller(EmptyRequest.getDefaultInstance());
        Marshaller<Message> responses = method.endsWith("/Watch")
                ? ProtoUtils.<Message>marshaller(WatchResponse.getDefaultInstance())
                : new Sizes();
        Call opened = new Call(
                channel.newCall(MethodDescriptor.newBuilder(any, responses).setType(MethodType.BIDI_STREAMING)
                        .setFullMethodName(method).build(), CallOptions.DEFAULT));
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        opened.call.start(opened, headers);
        return opened;
    }

    /** Opens a call with its only request. */
    Call ask(String method, Message.Builder request) {
        Call opened = open(method).send(request);
        opened.call.halfClose();
        return opened;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /** Reads only the size of a response: parsing large ones would take more CPU time than serving them. */
    private static final class Sizes implements Marshaller<Message> {
        @Override
        public InputStream stream(Message message) {
            return message.toByteString().newInput();
        }

        @Override
        public Message parse(InputStream stream) {
            try {
                return Int32Value.of(stream.available());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A call under way. Of responses it keeps numbers only. */
    static final class Call extends ClientCall.Listener<Message> {
        final AtomicInteger responses = new AtomicInteger();
        final AtomicInteger events = new AtomicInteger();
        final AtomicLong bytes = new AtomicLong();
        private final CompletableFuture<Status> end = new CompletableFuture<>();
        private final ClientCall<Message, Message> call;

        private Call(ClientCall<Message, Message> call) {
            this.call = call;
        }

        Call send(Message.Builder request) {
            call.sendMessage(request.build());
            return this;
        }

        Call read(int count) {
            call.request(count);
            return this;
        }

        Call readOn() {
            return read(Integer.MAX_VALUE);
        }

        boolean isOver() {
            return end.isDone();
        }

        /** Reads to the end, and returns code and description. */
        String status() {
            Status status = readOn().end.orTimeout(Side.PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
            return status.isOk() ? "OK" : status.getCode() + " " + status.getDescription();
        }

        @Override
        public void onMessage(Message response) {
            events.addAndGet(response instanceof WatchResponse watched ? watched.getEventsCount() : 0);
            bytes.addAndGet(response instanceof Int32Value size ? size.getValue() : 0);
            responses.incrementAndGet();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status);
        }
    }
}
