package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From an old server that gives prepared answers, to Roster. */
class TakeOverCommandTest extends ServerTest {

    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private HttpServer old;
    private Path token;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        token = Files.writeString(directory.resolve("token"), adminToken());
        old = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            String answer = answers.getOrDefault(exchange.getRequestURI().getPath(), "");
            exchange.sendResponseHeaders(answer.isEmpty() ? 404 : 200, 0);
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        old.start();
    }

    @AfterEach
    void stop() {
        old.stop(0);
    }

    @Test
    void copiesAnInstanceOfEurekaWhileItIsUp() {
        String registry = """
                {"applications": {"application": [{"name": "TAKEN", "instance": [{"instanceId": "h:taken:80", "app": "TAKEN", "hostName": "h",
                 "ipAddr": "10.0.0.1", "status": "%s", "port": {"$": %d, "@enabled": "true"}, "vipAddress": "taken",
                 "dataCenterInfo": {"@class": "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo", "name": "MyOwn"},
                 "metadata": {"@class": "java.util.Collections$EmptyMap"}}]}]}}""";
        answers.put("/apps/", registry.formatted("UP", 80));
        assertThat(run(0, "eureka", "--preview")).contains("add TAKEN/h:taken:80", "Nothing was changed");
        assertThat(run(0, "eureka")).contains("1 changed");
        assertThat(run(0, "eureka")).startsWith("0 changed");

        answers.put("/apps/", registry.formatted("UP", 8181));
        assertThat(run(0, "eureka")).startsWith("update");
        assertThat(instances("taken")).contains("h:taken:80-roster-copy", "\"port\":8181");

        answers.put("/apps/", registry.formatted("DOWN", 8181));
        assertThat(run(0, "eureka")).startsWith("remove");
        assertThat(instances("taken")).doesNotContain("roster-copy");
    }

    @Test
    void copiesInstancesOfConsulThatShareAnIdAndRemovesThem() {
        String instance = """
                {"Node": {"Node": "taken-%d", "Address": "10.7.0.%<d"}, "Checks": [{"Status": "%s"}],
                 "Service": {"ID": "web-80", "Service": "taken-web", "Address": "", "Port": 80, "Tags": ["v1"], "Meta": null}}""";
        answers.put("/v1/catalog/services", "{\"consul\": [], \"taken-web\": []}");
        answers.put("/v1/health/service/taken-web", List.of(instance.formatted(1, "passing"),
                instance.formatted(2, "warning"), instance.formatted(3, "critical")).toString());

        assertThat(run(0, "consul-services")).contains("2 changed");
        assertThat(run(0, "consul-services")).startsWith("0 changed");
        assertThat(instances("taken-web")).contains("10.7.0.1", "10.7.0.2").doesNotContain("10.7.0.3");

        answers.clear();
        assertThat(run(0, "consul-services", "--remove")).contains("2 changed");
        assertThat(instances("taken-web")).doesNotContain("roster-copy");
    }

    @Test
    void replacesAndDeletesKeysOnlyIfTold() {
        answers.put("/v1/kv/taken/", """
                [{"Key": "taken/a b+ü?", "Value": "AP8=", "Flags": 18446744073709551615}, {"Key": "taken/folder/", "Value": null, "Flags": 0},
                 {"Key": "taken/lock", "Value": null, "Flags": 0, "Session": "s"}]""");
        assertThat(run(0, "consul-kv", "--prefix=taken/")).contains("skip taken/lock", "2 changed, 1 skipped");
        assertThat(keys()).contains("taken/a b+ü?", "AP8=", "18446744073709551615", "taken/folder/");

        answers.put("/v1/kv/taken/", "[{\"Key\": \"taken/folder/\", \"Value\": \"bmV3\", \"Flags\": 0}]");
        assertThat(run(0, "consul-kv", "--prefix=taken/")).contains("0 changed, 1 skipped");
        assertThat(run(0, "consul-kv", "--prefix=taken/", "--overwrite", "--delete")).contains("2 changed");

        answers.clear();
        assertThat(run(1, "consul-kv", "--prefix=taken/", "--delete")).contains("shows no keys");
        assertThat(keys()).contains("bmV3").doesNotContain("AP8=");
    }

    @Test
    void goesOnAfterAKeyThatIsRefusedAndFailsInTheEnd() {
        answers.put("/v1/kv/taken-long/",
                "[{\"Key\": \"taken-long/%s\"}, {\"Key\": \"taken-long/b\"}]".formatted("a".repeat(2000)));

        assertThat(run(1, "consul-kv", "--prefix=taken-long/")).contains("failed to add taken-long/aaa",
                "1 changed, 0 skipped, 1 failed");
    }

    @Test
    void saysWhichOptionIsWrong() throws IOException {
        assertThat(run(1, "eureka")).contains("answered 404", "check --from");
        assertThat(run(1, "eureka", "--from=http://me:hush@127.0.0.1:" + old.getAddress().getPort()))
                .contains("--from-credentials").doesNotContain("hush");
        answers.put("/apps/", "<html>");
        assertThat(run(1, "eureka")).contains("does not respond in this protocol");
        Files.writeString(token, "unknown");
        assertThat(run(1, "eureka", "--remove")).contains("check --to-credentials");
    }

    private String run(int expected, String what, String... options) {
        String to = what.equals("eureka")
                ? port(Protocol.EUREKA) + "/eureka/"
                : Integer.toString(port(Protocol.CONSUL));
        List<String> all = new ArrayList<>(
                List.of("take-over", what, "--from=http://127.0.0.1:" + old.getAddress().getPort(),
                        "--to=http://127.0.0.1:" + to, "--to-credentials=" + token));
        all.addAll(List.of(options));
        said.reset();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        int code = new OperatorCommand(out, out).run(all.toArray(String[]::new));
        String text = said.toString(StandardCharsets.UTF_8);
        assertThat(code).as("%s", text).isEqualTo(expected);
        return text;
    }

    private String instances(String service) {
        return send(asAdmin("/api/v1/namespaces/default/services/" + service + "/instances")).body();
    }

    private String keys() {
        return send(withToken(
                HttpRequest
                        .newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.CONSUL) + "/v1/kv/taken/?recurse")),
                adminToken())).body();
    }
}
