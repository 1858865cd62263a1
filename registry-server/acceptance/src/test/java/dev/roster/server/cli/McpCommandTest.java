package dev.roster.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.api.security.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The official TypeScript client calls the tools, with a token that may publish and read secrets. */
class McpCommandTest extends CommandTest {
    private static final Path CLIENT = Path.of("../../system-tests/mcp");

    private @Nullable Process client;
    private int requestId = 1;

    @AfterEach
    void stop() {
        Optional.ofNullable(client).ifPresent(CommandProcess::stop);
    }

    @ParameterizedTest
    @ValueSource(strings = {"legacy", "2026-07-28"})
    void findsWhyAnInstanceIsDownAndDraftsTheFix(String revision) throws Exception {
        User editor = user("ada", "editor", true);
        editor.publish("orders", "properties", "pool.size=20\npassword={secret}hunter2-old\n");
        admin().ok("PUT", "/services/orders/instances/a", "{'host': '127.0.0.1', 'port': 1, 'ttl': 'PT5M',"
                + " 'checks': [{'id': 'db', 'ttl': 'PT5M', 'status': 'passing'}]}");
        editor.publish("orders", "properties", "pool.size=1\npassword={secret}hunter2-new\n");
        admin().ok("PUT", "/services/orders/instances/a/checks/db", "{'status': 'critical', 'output': 'pool empty'}");
        editor.publish("large", "text", "订".repeat(50_000));
        become(editor);
        connect(revision);

        assertThat(call("service_list", "{}")).containsPattern("orders +0/1");
        assertThat(call("service_show", "{'service': 'orders'}")).contains("down", "check db: pool empty");
        await().pollInSameThread().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(call("activity", "{'application': 'orders', 'since': '1h'}"))
                        .containsSubsequence("a status down", "orders@2", editor.name, "pool.size: 20 -> 1"));

        String id = call("config_draft", "{'item': 'orders', 'set': ['pool.size=20'], 'title': '--help'}")
                .replaceFirst("(?s).*/changes/", "").strip();
        assertThat(call("change_show", "{'id': " + id + "}")).contains("Title: --help", "+pool.size=20",
                " password={cipher}***");
        assertThat(editor.read("/change-sets/" + id).path("status").asString()).isEqualTo("open");
        assertThat(call("config_get", "{'item': 'orders'}")).isEqualTo("pool.size=1\npassword={cipher}***\n");

        assertThat(call("config_explain", "{'application': 'orders'}")).contains("orders:1", "{cipher}***");
        assertThat(call("config_history", "{'item': 'orders', 'limit': 1}")).hasLineCount(2);
        assertThat(call("config_list", "{'namespace': '" + namespace + "-other'}")).doesNotContain("orders");
        assertThat(call("config_check", "{'item': 'new', 'format': 'yaml', 'content': 'a: ['}"))
                .startsWith("failed: -:1:");
        assertThat(call("flag_list", "{}") + call("rollout_status", "{}")).doesNotContain("failed: ");
        assertThat(call("config_get", "{'item': 'large'}")).hasSizeLessThan(41_000).contains("订\n[Truncated");
        write("local", "orders");
        for (String item : List.of("--help", "@" + folder.resolve("local"), "orders?secrets=plain&", "", "..")) {
            assertThat(call("config_get", "{'item': '" + item + "'}")).startsWith("failed: ");
        }
        assertThat(call("config_get", "{'item': 'orders', 'secrets': 'plain'}")).startsWith("failed: ");
    }

    @Test
    @Timeout(30)
    void endsWithItsInput() {
        for (String text : List.of("", "{'jsonrpc': '2.0', 'id': 1, 'method': 'ping'}\n")) {
            input = text.replace('\'', '"').getBytes(UTF_8);
            roster(0, "mcp");
        }
        assertThat(roster(2, "mcp --token-file=-")).contains("not a regular file");
    }

    /** The SDK brings Reactor into the server's jar, at which Spring Boot always creates this registry. */
    @Test
    void addsOnlyAnEmptyHealthRegistryToTheServer(@Autowired ApplicationContext context) {
        assertThat(context.getBeanDefinitionNames()).filteredOn(name -> name.matches("(?i).*react(ive|or).*"))
                .allMatch(name -> name.matches("(?i).*reactiveHealthContributorRegistry.*"));
    }

    private void connect(String revision) throws IOException {
        assumeTrue(Files.isDirectory(CLIENT.resolve("node_modules")),
                "SKIPPED: the MCP client is missing: 'bin/install-tools' installs it");
        ProcessBuilder builder = CommandProcess.of(variables, "mcp", "--namespace=" + namespace);
        builder.environment().remove("ROSTER_CLI_NAMESPACE");
        builder.command().addAll(0, List.of("node", CLIENT.resolve("client.js").toString(), revision));
        client = builder.redirectError(folder.resolve("errors").toFile()).start();
        assertThat(next()).hasSize(12).filteredOn(tool -> !tool.at("/annotations/readOnlyHint").asBoolean())
                .map(tool -> tool.path("name").asString()).containsExactly("config_draft");
    }

    private String call(String tool, String arguments) throws IOException {
        client.outputWriter(UTF_8)
                .append("{'name': '%s', 'arguments': %s}\n".formatted(tool, arguments).replace('\'', '"')).flush();
        JsonNode result = next();
        assertThat(result.toString()).doesNotContain("hunter2", "{cipher}rs1");
        return (result.path("isError").asBoolean() ? "failed: " : "") + result.at("/content/0/text").asString();
    }

    /** The client ends if a request times out. */
    private JsonNode next() throws IOException {
        String line = client.inputReader(UTF_8).readLine();
        assertThat(line).as(Files.readString(folder.resolve("errors"))).isNotNull();
        return JsonMapper.shared().readTree(line);
    }

    @Test
    @Timeout(120)
    void noToolConfirmsAGuessedSecret() throws Exception {
        User editor = user("ada", "editor", true);
        editor.publish("orders", "properties", "password={secret}hunter2-old\n");
        become(editor);
        initialize();
        send("{'jsonrpc': '2.0', 'method': 'notifications/initialized'}");

        for (String text : List.of("other=GUESS", "# GUESS", "password=GUESS")) {
            String check = "{'item': 'orders', 'content': '" + text + "\\n'}";
            assertThat(callDirectly("config_check", check.replace("GUESS", "hunter2-old"))).contains("1 checked")
                    .isEqualTo(callDirectly("config_check", check.replace("GUESS", "hunter2-bad")));
        }
        String draft = callDirectly("config_draft", "{'item': 'orders', 'set': ['a=hunter2-old'], 'title': 'x'}");
        assertThat(draft).startsWith("Saved as a draft in change set 1.");
        assertThat(callDirectly("change_show", "{'id': 1}")).contains("+a=hunter2-old");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void respondsToAClientThatDoesNotConfirmTheInitialization() throws Exception {
        admin().publish("orders", "yaml", "a: 1");
        initialize();

        assertThat(callDirectly("config_list", "{}")).contains("orders");
    }

    private void initialize() throws IOException {
        client = CommandProcess.of(variables, "mcp").redirectError(folder.resolve("errors").toFile()).start();
        send("{'jsonrpc': '2.0', 'id': 1, 'method': 'initialize', 'params': {'protocolVersion': '2025-06-18',"
                + " 'capabilities': {}, 'clientInfo': {'name': 'test', 'version': '1'}}}");
        assertThat(next().at("/result/serverInfo/name").asString()).isEqualTo("roster");
    }

    private String callDirectly(String tool, String arguments) throws IOException {
        send("{'jsonrpc': '2.0', 'id': %d, 'method': 'tools/call', 'params': {'name': '%s', 'arguments': %s}}"
                .formatted(++requestId, tool, arguments));
        return next().at("/result/content/0/text").asString();
    }

    private void send(String message) throws IOException {
        client.outputWriter(UTF_8).append(message.replace('\'', '"')).append('\n').flush();
    }
}
