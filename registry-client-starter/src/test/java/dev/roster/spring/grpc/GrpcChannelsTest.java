package dev.roster.spring.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.lane.Lane;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import dev.roster.spring.testing.SelfSigned;
import dev.roster.spring.testing.TextCalls;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.NameResolverRegistry;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.util.context.Context;

/**
 * Real channels and servers. The test applies the starter's customizer itself, as Spring gRPC's channel factory does;
 * {@code GrpcIT} runs whole applications.
 */
@ExtendWith(OutputCaptureExtension.class)
class GrpcChannelsTest {
    private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(60))
            .pollInterval(Duration.ofMillis(20)).pollInSameThread();
    private static final String TARGET = "roster:///stock";

    @RegisterExtension
    final Applications applications = new Applications().with("spring.cloud.gateway.server.webflux.enabled", "false");

    private final FakeRoster roster = applications.roster();
    private final Map<String, Server> servers = new HashMap<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private volatile String baggage;
    private ServerCredentials serverCredentials = InsecureServerCredentials.create();
    private ChannelCredentials channelCredentials = InsecureChannelCredentials.create();
    private ConfigurableApplicationContext application;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Caller {}

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.values().forEach(Server::shutdownNow);
    }

    @Test
    void callsTheInstancesInTurnAndFollowsChanges() throws IOException {
        add("a", "z1", "");
        roster.register("stock", "b", "localhost", serve("b", 0));
        ManagedChannel channel = channel();

        awaitOnly(channel, "a", "b");
        assertThat(count(channel, 10, "")).isEqualTo(Map.of("a", 5, "b", 5));

        roster.say("stock", "a", "draining");
        awaitOnly(channel, "b");
        roster.deregister("stock", "b");
        awaitOnly(channel, "UNAVAILABLE: Roster knows no healthy instance of stock");
        add("c", "z1", "");
        awaitOnly(channel, "c");

        channel.enterIdle();
        roster.leave();
        awaitOnly(channel, "c");
    }

    @Test
    void prefersItsZoneWhileAnInstanceThereIsReachable() throws Exception {
        add("near", "z1", "");
        add("far", "z2", "");
        add("drained", "z1", ", \"weight\": \"0\"");
        ManagedChannel channel = channel("--roster.discovery.zone=z1");
        assertThat(count(channel, 20, "")).containsOnlyKeys("near");

        int port = servers.get("near").getPort();
        servers.get("near").shutdownNow().awaitTermination();
        awaitOnly(channel, "far");

        roster.register("stock", "near", "127.0.0.1", serve("near", port));
        awaitOnly(channel, "near");
    }

    @Test
    void routesByMetadataFromTheFirstCall() throws Exception {
        add("old", "z1", ", \"version\": \"1\"");
        add("new", "z1", ", \"version\": \"2\"");
        roster.publish("roster.routing.stock", """
                rules:
                  - {when: {headers: {X-Beta: "yes"}}, to: {version: "2"}, fallback: false}
                  - {when: {headers: {X-Trace-Bin: "1"}}, to: {version: "2"}}
                  - to: {version: "1"}
                """);
        ManagedChannel channel = channel();

        assertThat(count(channel, 10, "")).containsOnlyKeys("old");
        assertThat(count(channel, 10, "", "x-beta", "yes")).containsOnlyKeys("new");

        servers.get("new").shutdownNow().awaitTermination();
        SOON.untilAsserted(() -> assertThat(TextCalls.call(channel, TextCalls.GET, "", "x-beta", "yes"))
                .startsWith("UNAVAILABLE: Cannot connect to 127.0.0.1:").contains("an instance of stock"));
        roster.deregister("stock", "new");
        SOON.until(() -> TextCalls.call(channel, TextCalls.GET, "", "x-beta", "yes"),
                "UNAVAILABLE: No instance of stock matches the routing rules and required tags"::equals);
    }

    @Test
    void ejectsAnInstanceForItsOwnFailuresOnly() throws IOException {
        add("a", "z1", "");
        add("b", "z1", "");
        ManagedChannel channel = channel("--roster.calls.ejection-time=1h");
        awaitOnly(channel, "a", "b");

        assertThat(count(channel, 30, "a NOT_FOUND")).isEqualTo(Map.of("NOT_FOUND", 15, "b", 15));
        assertThat(count(channel, 30, "a INTERNAL")).isEqualTo(Map.of("INTERNAL", 5, "b", 25));
    }

    @Test
    void keepsTheRetryPolicyAndRetriesAtAnotherInstance() throws IOException {
        add("a", "z1", ", \"weight\": \"1000\"");
        add("b", "z1", "");
        start("--roster.calls.ejection-failures=0");
        ManagedChannel channel = open("stock", TARGET, builder -> builder.defaultServiceConfig(Map.of("methodConfig",
                List.of(Map.of("name", List.of(Map.of()), "retryPolicy",
                        Map.of("maxAttempts", 2.0, "initialBackoff", "0.001s", "maxBackoff", "0.001s",
                                "backoffMultiplier", 1.0, "retryableStatusCodes", List.of("UNAVAILABLE")))))));

        assertThat(count(channel, 20, "a UNAVAILABLE")).containsOnlyKeys("b");
    }

    @Test
    void sendsAMarkedCallToItsLaneAndTheMarkOnlyThroughRoster() throws IOException {
        add("a", "z1", "");
        roster.register("stock.roster-lanes", "a", "127.0.0.1", serve("blue", 0), "z1", "\"lane\": \"blue\"");
        ManagedChannel channel = channel("--roster.lanes.enabled=true", "--spring.reactor.context-propagation=limited");
        String address = "127.0.0.1:" + servers.get("a").getPort();

        assertThat(callInLane("blue", channel)).isEqualTo("blue roster-lane=blue,tenant=7");
        assertThat(callInLane("green", channel)).isEqualTo("a roster-lane=green,tenant=7");
        assertThat(callInLane("blue", open(address, address, builder -> {}))).isEqualTo("a tenant=7");
        assertThat(count(channel, 10, "")).containsOnlyKeys("a");
        assertThat(baggage).isNull();

        roster.deregister("stock.roster-lanes", "a");
        SOON.until(() -> callInLane("blue", channel), "a roster-lane=blue,tenant=7"::equals);
    }

    @Test
    void anotherPolicyGetsTheAddressesAndAWarning(CapturedOutput output) throws IOException {
        roster.register("shelf", "a", "localhost", serve("a", 0));
        start();

        awaitOnly(open("roster:///shelf", "roster:///shelf", builder -> {}), "a");
        assertThat(output).doesNotContain("channel to shelf ignores");
        awaitOnly(open("roster:///shelf", "roster:///shelf", builder -> builder.defaultServiceConfig(
                Map.of("loadBalancingConfig", List.of(Map.of("round_robin", Map.of()))))), "a");
        SOON.untilAsserted(() -> assertThat(output).contains("The gRPC channel to shelf ignores routing rules"));
    }

    @Test
    void onlyResolvesWhenTheChoiceIsDisabled() throws IOException {
        add("a", "z1", "");
        roster.publish("roster.routing.stock", "rules: [{to: {version: '9'}, fallback: false}]");

        assertThat(count(channel("--roster.load-balancer.enabled=false"), 2, "")).containsOnlyKeys("a");
    }

    @Test
    void eachApplicationOfAJvmUsesItsOwnClient() throws IOException {
        add("a", "z1", "");
        ManagedChannel first = channel();
        try (FakeRoster other = new FakeRoster()) {
            other.register("stock", "b", "127.0.0.1", serve("b", 0));
            ManagedChannel second = channel("--roster.client.addresses=" + other.address(),
                    "--roster.client.last-good.enabled=false");

            assertThat(count(first, 4, "")).containsOnlyKeys("a");
            assertThat(count(second, 4, "")).containsOnlyKeys("b");
        }
    }

    @Test
    void withTlsTheCertificateMustNameTheService(@TempDir Path directory) throws Exception {
        KeyStore store = SelfSigned.create(directory.resolve("stock.p12"), "secret", "dns:stock,dns:old-stock");
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        serverCredentials = TlsServerCredentials.newBuilder().keyManager(keys.getKeyManagers()).build();
        channelCredentials = TlsChannelCredentials.newBuilder().trustManager(trust.getTrustManagers()).build();
        int port = serve("a", 0);
        List.of("stock", "Old_Stock", "shelf").forEach(service -> roster.register(service, "a", "127.0.0.1", port));
        String shelf = "roster:///shelf";

        assertThat(count(channel(), 1, "")).containsOnlyKeys("a");
        assertThat(count(open(shelf, shelf, builder -> builder.overrideAuthority("stock")), 1, ""))
                .containsOnlyKeys("a");
        assertThat(count(open("roster:///Old_Stock", "roster:///Old_Stock", builder -> {}), 1, ""))
                .containsOnlyKeys("a");
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(open(shelf, shelf, builder -> {}), TextCalls.GET,
                CallOptions.DEFAULT, "")).hasStackTraceContaining("No subject alternative DNS name matching shelf");
    }

    @Test
    void explainsWhatIsWrongWithAChannel() {
        ManagedChannel channel = channel("--roster.discovery.enabled=false");

        assertThat(TextCalls.call(channel, TextCalls.GET, "")).startsWith("UNAVAILABLE: Cannot resolve roster:///stock")
                .contains("roster.discovery.enabled");
        assertThatIllegalArgumentException().isThrownBy(() -> open("stock", "roster://stock", builder -> {}))
                .withMessageContaining("expected roster:///SERVICE");
        assertThatIllegalArgumentException().isThrownBy(() -> open("stock", TARGET + ":9090", builder -> {}))
                .withMessageContaining("no port");
        assertThat(NameResolverRegistry.getDefaultRegistry().getDefaultScheme()).isEqualTo("dns");
    }

    private String callInLane(String lane, ManagedChannel channel) {
        try (ContextSnapshot.Scope scope = ContextSnapshotFactory.builder().build()
                .setThreadLocalsFrom(Context.of(Lane.KEY, lane), Lane.KEY)) {
            return TextCalls.call(channel, TextCalls.GET, "", "baggage", "tenant=7") + " " + baggage;
        }
    }

    /** Registers an instance whose gRPC port is in its metadata. */
    private void add(String id, String zone, String metadata) throws IOException {
        int port = serve(id, 0);
        roster.register("stock", id, "127.0.0.1", servers.size(), zone, "\"gRPC_port\": \"" + port + "\"" + metadata);
    }

    /** Starts a server that returns its name, and fails a request such as "a INTERNAL" that has its name. */
    private int serve(String name, int port) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port), serverCredentials)
                .addService(TextCalls.service(TextCalls.GET, request -> {
                    if (request.startsWith(name + " ")) {
                        throw Status.Code.valueOf(request.substring(name.length() + 1)).toStatus().asRuntimeException();
                    }
                    return name;
                })).intercept(new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(ServerCall<Q, R> call, Metadata headers,
                            ServerCallHandler<Q, R> next) {
                        baggage = headers.get(TextCalls.key("baggage"));
                        return next.startCall(call, headers);
                    }
                }).build().start();
        servers.put(name, server);
        return server.getPort();
    }

    private void start(String... arguments) {
        application = applications.run(WebApplicationType.NONE, Caller.class,
                Stream.concat(Stream.of("--spring.grpc.client.channel.stock.target=" + TARGET,
                        "--roster.discovery.lookup-timeout=30s"), Stream.of(arguments)).toArray(String[]::new));
    }

    private ManagedChannel channel(String... arguments) {
        start(arguments);
        return open("stock", TARGET, builder -> {});
    }

    @SuppressWarnings("unchecked")
    private ManagedChannel open(String name, String target, Consumer<ManagedChannelBuilder<?>> settings) {
        ManagedChannelBuilder<?> builder = Grpc.newChannelBuilder(target, channelCredentials);
        application.getBean(ChannelSetup.class).customize(name, builder);
        settings.accept(builder);
        ManagedChannel channel = builder.build();
        channels.add(channel);
        return channel;
    }

    private static void awaitOnly(ManagedChannel channel, String... responses) {
        SOON.untilAsserted(() -> assertThat(count(channel, 10, "")).containsOnlyKeys(responses));
    }

    private static Map<String, Integer> count(ManagedChannel channel, int calls, String request, String... headers) {
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = 0; i < calls; i++) {
            counts.merge(TextCalls.call(channel, TextCalls.GET, request, headers), 1, Integer::sum);
        }
        return counts;
    }
}
