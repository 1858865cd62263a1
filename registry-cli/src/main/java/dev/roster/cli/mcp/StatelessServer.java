package dev.roster.cli.mcp;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.jackson3.JacksonMcpJsonMapper;
import io.modelcontextprotocol.json.schema.jackson3.DefaultJsonSchemaValidator;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.server.HmacRequestStateCodec;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import io.modelcontextprotocol.modern.server.transport.StdioMcpTransport;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Serves revision 2026-07-28 of the protocol, which has no sessions. */
final class StatelessServer implements McpSyncToolRepository {
    private static final McpJsonMapper JSON = new JacksonMcpJsonMapper(JsonMapper.shared());
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Map<String, McpSyncTool> tools = new LinkedHashMap<>();

    private StatelessServer(ToolRunner runner) {
        for (CommandTool tool : CommandTool.ALL) {
            McpSchema.Tool definition = JSON.convertValue(tool.definition(), McpSchema.Tool.class);
            tools.put(tool.name(), McpSyncTool.of(definition, (context, request) -> {
                ToolRunner.Output output = runner.call(tool, request.arguments());
                return McpSyncResponse.result(McpSchema.CallToolResult.builder().isError(output.failed())
                        .addContent(McpSchema.TextContent.builder(output.text()).build()).build());
            }));
        }
    }

    static void serve(ToolRunner runner, String version, InputStream in, OutputStream out) {
        // No tool has request state, but without a key the SDK logs a warning at every start.
        byte[] key = new byte[32];
        RANDOM.nextBytes(key);
        McpServer server = McpServer.builder().jsonMapper(JSON).instructions(CommandTool.INSTRUCTIONS)
                .serverInfo(McpSchema.Implementation.builder("roster", version).build())
                .requestStateCodec(HmacRequestStateCodec.builder().key(key).jsonMapper(JSON).build())
                .feature(ToolsFeature.ofSync(new StatelessServer(runner), JSON, new DefaultJsonSchemaValidator(), 0,
                        McpSchema.CacheScope.PRIVATE))
                .build();
        new StdioMcpTransport(server, JSON, in, out).start().block();
    }

    @Override
    public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
        return ToolsPage.of(tools.values().stream().map(McpSyncTool::definition).toList());
    }

    @Override
    public @Nullable McpSyncTool find(McpRequestContext context, String name) {
        return tools.get(name);
    }
}
