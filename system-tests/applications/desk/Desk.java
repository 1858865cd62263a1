package desk;

import com.google.protobuf.StringValue;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.grpc.client.ImportGrpcClients;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A web application that calls rates by gRPC, and serves a gRPC method that calls accounts by HTTP. */
@SpringBootApplication
@ImportGrpcClients(target = "rates", types = HealthGrpc.HealthBlockingStub.class)
public class Desk {

    public static void main(String[] arguments) {
        SpringApplication.run(Desk.class, arguments);
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClients() {
        return RestClient.builder();
    }

    @Bean
    BindableService debits(RestClient.Builder builder) {
        RestClient http = builder.build();
        return () -> ServerServiceDefinition.builder("shop.Desk")
                .addMethod(method("shop.Desk/Debit"), ServerCalls.asyncUnaryCall((request, response) -> {
                    response.onNext(StringValue.of(http.get().uri("http://accounts/accounts").retrieve().body(String.class)));
                    response.onCompleted();
                })).build();
    }

    @RestController
    static class Endpoints {
        private final Channel rates;
        private final HealthGrpc.HealthBlockingStub health;

        Endpoints(GrpcChannelFactory channels, HealthGrpc.HealthBlockingStub health) {
            this.rates = channels.createChannel("rates");
            this.health = health;
        }

        /** Returns one line for each call: its response, or "status" and its failure. */
        @GetMapping("/quotes")
        String quotes(@RequestParam int calls, @RequestParam String request) {
            StringJoiner lines = new StringJoiner("\n");
            for (int i = 0; i < calls; i++) {
                try {
                    lines.add(ClientCalls.blockingUnaryCall(rates, method("shop.Rates/Quote"),
                            CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS), StringValue.of(request)).getValue());
                } catch (StatusRuntimeException e) {
                    lines.add("status " + e.getMessage());
                }
            }
            return lines.toString();
        }

        @GetMapping("/rates-health")
        String health() {
            return health.check(HealthCheckRequest.getDefaultInstance()).getStatus().name();
        }
    }

    private static MethodDescriptor<StringValue, StringValue> method(String name) {
        MethodDescriptor.Marshaller<StringValue> text = ProtoUtils.marshaller(StringValue.getDefaultInstance());
        return MethodDescriptor.newBuilder(text, text).setFullMethodName(name).setType(MethodDescriptor.MethodType.UNARY).build();
    }
}
