package dev.roster.cli.mcp;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.json.jackson3.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.jackson3.DefaultJsonSchemaValidator;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpSyncServer;
import io.modelcontextprotocol.server.transport.StdioServerTransportProvider;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Serves the revisions of the protocol before 2026-07-28, which begin with {@code initialize}. */
final class SessionServer {
    private SessionServer() {}

    static void serve(ToolRunner runner, String version, InputStream in, OutputStream out) throws InterruptedException {
        McpJsonMapper json = new JacksonMcpJsonMapper(JsonMapper.shared());
        CountDownLatch closed = new CountDownLatch(1);
        StdioServerTransportProvider stdio = new StdioServerTransportProvider(json, in, out) {
            @Override
            public void setSessionFactory(McpServerSession.Factory factory) {
                super.setSessionFactory(transport -> {
                    AtomicReference<McpServerSession> session = new AtomicReference<>();
                    session.set(factory.create(new ObservedTransport(transport, session, closed)));
                    return session.get();
                });
            }
        };
        var builder = McpServer.sync(stdio).jsonMapper(json)
                .jsonSchemaValidator(new DefaultJsonSchemaValidator()).serverInfo("roster", version)
                .instructions(CommandTool.INSTRUCTIONS);
        for (CommandTool tool : CommandTool.ALL) {
            builder.toolCall(json.convertValue(tool.definition(), McpSchema.Tool.class), (exchange, request) -> {
                ToolRunner.Output output = runner.call(tool, request.arguments());
                return McpSchema.CallToolResult.builder().addTextContent(output.text()).isError(output.failed())
                        .build();
            });
        }
        McpSyncServer server = builder.build();
        try {
            closed.await();
        } finally {
            server.close();
        }
    }

    /** The SDK has no other report of the end of a session, whether by end of input or by a malformed message. */
    private record ObservedTransport(McpServerTransport target, AtomicReference<McpServerSession> session,
            CountDownLatch closed) implements McpServerTransport {
        @Override
        public Mono<Void> sendMessage(McpSchema.JSONRPCMessage message) {
            if (message instanceof McpSchema.JSONRPCResponse response
                    && response.result() instanceof McpSchema.InitializeResult) {
                // A client may send requests once it has this response, but the SDK holds them until it is notified.
                return Objects.requireNonNull(session.get())
                        .handle(new McpSchema.JSONRPCNotification(McpSchema.JSONRPC_VERSION,
                                McpSchema.METHOD_NOTIFICATION_INITIALIZED, Map.of()))
                        .then(Mono.defer(() -> target.sendMessage(message)));
            }
            return target.sendMessage(message);
        }

        @Override
        public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
            return target.unmarshalFrom(data, type);
        }

        @Override
        public Mono<Void> closeGracefully() {
            return target.closeGracefully().doOnTerminate(closed::countDown);
        }
    }
}
