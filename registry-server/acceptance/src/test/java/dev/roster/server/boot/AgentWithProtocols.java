package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.sun.net.httpserver.HttpServer;
import dev.roster.etcd.PutRequest;
import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.settings.AgentProperties;
import dev.roster.server.store.raft.transport.FreePorts;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Agents within the test's process that serve Consul's and etcd's clients, by links to the shared server that can be
 * cut. In paths and bodies {@code $} stands for the test's own name, and apostrophes for quotes.
 */
abstract class AgentWithProtocols extends ServerTest {
    final String name = "standin" + UUID.randomUUID().toString().substring(0, 8);
    final AtomicInteger probes = new AtomicInteger();
    volatile int healthStatus = 200;
    CuttableLink consulLink;
    CuttableLink etcdLink;

    @TempDir
    Path directory;

    private final List<Agent> agents = new ArrayList<>();
    private HttpServer application;

    @BeforeEach
    void startLinksAndApplication() throws IOException {
        consulLink = new CuttableLink(port(Protocol.CONSUL));
        etcdLink = new CuttableLink(etcdPort());
        application = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        application.createContext("/health", exchange -> {
            probes.incrementAndGet();
            exchange.sendResponseHeaders(healthStatus, -1);
            exchange.close();
        });
        application.createContext("/redirect", exchange -> {
            String to = exchange.getRequestURI().getQuery();
            exchange.getResponseHeaders().add("Location", to == null ? "/redirect" : to);
            exchange.sendResponseHeaders(301, -1);
            exchange.close();
        });
        application.start();
    }

    @AfterEach
    void stopAll() throws IOException {
        agents.forEach(Agent::stop);
        for (JsonNode entry : instances()) {
            atServer("PUT", "catalog/deregister", "{'Node':'%s','ServiceID':'%s'}"
                    .formatted(entry.at("/Node/Node").asString(), entry.at("/Service/ID").asString()));
        }
        application.stop(0);
        consulLink.close();
        etcdLink.close();
    }

    /** Returns a check of the application, which listens only on loopback. */
    final String httpCheck() {
        return "'HTTP':'http://localhost:" + application.getAddress().getPort() + "/health','Interval':'1s'";
    }

    final String service() {
        return "{'Name':'$','Port':80,'Check':{" + httpCheck() + "}}";
    }

    final JsonNode issue(String role) {
        return tree(send(json(withToken(get("/api/v1/tokens"), adminToken()), "POST",
                expand("{'description':'$','role':'" + role + "'}"))));
    }

    final String token(String role) {
        return issue(role).required("secret").asString();
    }

    final String expand(String text) {
        return text.replace("$", name).replace('\'', '"');
    }

    final HttpResponse<String> atServer(String method, String path, String body) {
        return send(json(request(port(Protocol.CONSUL), "/v1/" + path).header("X-Consul-Token", adminToken()), method,
                expand(body)));
    }

    final HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + expand(path))).timeout(PATIENCE);
    }

    /** Returns the health entries of the test's service, as the server has them. */
    final JsonNode instances() {
        return tree(atServer("GET", "health/service/$?consistent", ""));
    }

    /** Returns node, check and status of all checks of the test's service. */
    final List<String> checks() {
        return instances().valueStream().flatMap(entry -> entry.required("Checks").valueStream())
                .map(check -> String.join(" ", check.path("Node").asString(), check.path("CheckID").asString(),
                        check.path("Status").asString()).replace(name, "$"))
                .toList();
    }

    static JsonNode tree(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return JsonMapper.shared().readTree(response.body());
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await().atMost(PATIENCE.multipliedBy(2)).untilAsserted(assertion);
    }

    /** @param host a loopback address */
    final Agent agent(String host) {
        Agent agent = new Agent(host);
        agents.add(agent);
        return agent;
    }

    final class Agent {
        final int port = FreePorts.next();
        final int consulPort = FreePorts.next();
        final int etcdPort = FreePorts.next();
        private final MockEnvironment settings = new MockEnvironment();
        private final ManagedChannel channel = Grpc
                .newChannelBuilderForAddress("127.0.0.1", etcdPort, InsecureChannelCredentials.create())
                .maxInboundMessageSize(Integer.MAX_VALUE).build();
        private AgentProgram program;

        private Agent(String host) {
            Map.of("servers", "http://127.0.0.1:" + port(), "port", port, "host", host, "cache.directory",
                    directory.resolve(host), "consul.enabled", true, "consul.port", consulPort, "consul.servers",
                    "http://127.0.0.1:" + consulLink.port(), "etcd.enabled", true, "etcd.port", etcdPort,
                    "etcd.servers", "http://127.0.0.1:" + etcdLink.port()).forEach(this::with);
        }

        Agent with(String setting, Object value) {
            settings.setProperty("roster.agent." + setting, value.toString());
            return this;
        }

        /** Starts it, or restarts it. */
        Agent start() {
            halt();
            program = new AgentProgram(Binder.get(settings).bindOrCreate("roster.agent", AgentProperties.class),
                    settings);
            program.run(new DefaultApplicationArguments());
            return this;
        }

        void halt() {
            if (program != null) {
                program.destroy();
            }
        }

        /** Stops it without a last report. */
        void kill() throws IOException {
            consulLink.cut();
            halt();
            consulLink.mend();
        }

        /** Stops it, and gives its next start an empty folder. */
        Agent withoutFolder() {
            halt();
            return with("cache.directory", directory.resolve(UUID.randomUUID().toString()));
        }

        private void stop() {
            channel.shutdownNow();
            halt();
        }

        HttpResponse<String> consul(String token, String method, String path, String body) {
            return send(json(request(consulPort, "/v1/" + path).header("X-Consul-Token", token), method, expand(body)));
        }

        HttpResponse<String> ask(String path) {
            return consul(adminToken(), "GET", path, "");
        }

        void put(String path, String body) {
            HttpResponse<String> response = consul(adminToken(), "PUT", path, body);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }

        String health() {
            return send(request(port, "/actuator/health")).body();
        }

        /** Starts a call of etcd's gRPC API, such as {@code KV/Put}, and sends one message. */
        Call call(String token, String method, Message request) {
            Metadata headers = new Metadata();
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
            Call call = new Call(channel.newCall(MethodDescriptor.newBuilder(new Bytes(), new Bytes())
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING).setFullMethodName("etcdserverpb." + method)
                    .build(), CallOptions.DEFAULT));
            call.grpc.start(call, headers);
            call.grpc.request(Integer.MAX_VALUE);
            call.grpc.sendMessage(request.toByteString());
            return call;
        }

        Status.Code putKey(String token, String key, ByteString value) {
            return call(token, "KV/Put",
                    PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(expand(key))).setValue(value).build())
                    .finish();
        }
    }

    static final class Call extends ClientCall.Listener<ByteString> {
        final ClientCall<ByteString, ByteString> grpc;
        final CompletableFuture<Status.Code> end = new CompletableFuture<>();
        private final BlockingQueue<ByteString> responses = new LinkedBlockingQueue<>();

        private Call(ClientCall<ByteString, ByteString> grpc) {
            this.grpc = grpc;
        }

        Status.Code finish() {
            grpc.halfClose();
            return end.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
        }

        ByteString next() throws InterruptedException {
            ByteString response = responses.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(response).as("a response, with the end %s", end.getNow(null)).isNotNull();
            return response;
        }

        @Override
        public void onMessage(ByteString response) {
            responses.add(response);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status.getCode());
        }
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<ByteString> {

        @Override
        public InputStream stream(ByteString value) {
            return value.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            try {
                return ByteString.readFrom(stream);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
