package rates;

import com.google.protobuf.StringValue;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelFactory;

/** A gRPC server and client without a web stack, Spring Cloud LoadBalancer or Actuator. */
@SpringBootApplication
public class Rates {

    public static void main(String[] arguments) {
        SpringApplication.run(Rates.class, arguments);
    }

    /** Returns its version. The request "slow" takes a moment, and "chain" calls desk. With rates.broken it throws. */
    @Bean
    BindableService quotes(Environment environment, GrpcChannelFactory channels) {
        Channel desk = channels.createChannel("roster:///desk");
        return () -> ServerServiceDefinition.builder("shop.Rates")
                .addMethod(method("shop.Rates/Quote"), ServerCalls.asyncUnaryCall((request, response) -> {
                    if (environment.getProperty("rates.broken", Boolean.class, false)) {
                        throw new IllegalStateException("broken");
                    }
                    String text = "rates:" + environment.getProperty("version");
                    if (request.getValue().equals("slow")) {
                        LockSupport.parkNanos(50_000_000);
                    } else if (request.getValue().equals("chain")) {
                        text += " " + ClientCalls.blockingUnaryCall(desk, method("shop.Desk/Debit"), CallOptions.DEFAULT, request).getValue();
                    }
                    response.onNext(StringValue.of(text));
                    response.onCompleted();
                })).build();
    }

    private static MethodDescriptor<StringValue, StringValue> method(String name) {
        MethodDescriptor.Marshaller<StringValue> text = ProtoUtils.marshaller(StringValue.getDefaultInstance());
        return MethodDescriptor.newBuilder(text, text).setFullMethodName(name).setType(MethodDescriptor.MethodType.UNARY).build();
    }
}
