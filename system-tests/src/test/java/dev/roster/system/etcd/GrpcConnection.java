package dev.roster.system.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Plain gRPC to one server: unlike etcd's client libraries, it sends any message and repeats none. */
final class GrpcConnection implements AutoCloseable {

    private final Side side;
    private final ManagedChannel channel;

    GrpcConnection(Side side) {
        this.side = side;
        channel = Grpc.newChannelBuilderForAddress(side.endpoint().getHost(), side.endpoint().getPort(),
                InsecureChannelCredentials.create()).directExecutor().build();
    }

    /**
     * Opens a call.
     *
     * @param method such as {@code KV/Put}
     * @param answer any message of the type that it answers with
     */
    Call open(String method, Message answer) {
        MethodDescriptor.Marshaller<Message> messages = ProtoUtils.marshaller(answer);
        return new Call(channel.newCall(MethodDescriptor.newBuilder(messages, messages)
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING).setFullMethodName("etcdserverpb." + method)
                .build(),
                CallOptions.DEFAULT));
    }

    /** Opens a call with its only request. */
    Call ask(String method, Message request, Message answer) {
        Call call = open(method, answer);
        call.send(request);
        call.requests.onCompleted();
        return call;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /** A call under way. */
    final class Call {

        private final BlockingQueue<Message> answers = new LinkedBlockingQueue<>();
        private final StreamObserver<Message> requests;

        private Call(ClientCall<Message, Message> call) {
            requests = ClientCalls.asyncBidiStreamingCall(call, new StreamObserver<>() {
                @Override
                public void onNext(Message answer) {
                    answers.add(answer);
                }

                @Override
                public void onError(Throwable error) {
                    Status status = Status.fromThrowable(error);
                    answers.add(StringValue.of(status.getCode() + ": " + status.getDescription()));
                }

                @Override
                public void onCompleted() {
                    answers.add(StringValue.of("OK"));
                }
            });
        }

        void send(Message request) {
            requests.onNext(request);
        }

        /** Waits for the next answer. The last one is a {@link StringValue} with the status of the call. */
        Message next() throws InterruptedException {
            Message answer = answers.poll(Side.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (answer == null) {
                throw new AssertionError(side.name() + " does not answer");
            }
            return answer;
        }
    }
}
