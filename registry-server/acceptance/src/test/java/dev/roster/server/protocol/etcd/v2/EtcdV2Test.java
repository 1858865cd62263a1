package dev.roster.server.protocol.etcd.v2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.ServerTest;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.Tokens;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.json.JsonMapper;

/** What has no counterpart in etcd: Roster's credentials, limits and audit log. The system tests compare the rest. */
@Timeout(60)
class EtcdV2Test extends ServerTest {

    private static final Caller ADMIN = new Caller("admin", Role.ADMIN, Caller.Means.PASSWORD, "127.0.0.1", null);

    private final NodeTree tree;
    private final Tokens tokens;

    @Autowired
    EtcdV2Test(NodeTree tree, Tokens tokens) {
        this.tree = tree;
        this.tokens = tokens;
    }

    @ParameterizedTest
    @CsvSource({"/health, 200", "/version, 200", "/metrics, 200", "/v2/members, 200", "/v2/members/leader, 200",
            "/v2/machines, 200", "/v2/auth/enable, 200",
            "/v2/keys, 401", "/v2/keys/a?wait=true, 401", "/v2/stats/self, 401", "/v2/auth/users, 401",
            "/v2/auth/roles/root, 401"})
    void showsStrangersOnlyHowToReachIt(String path, int status) {
        assertThat(send(request("GET", path, "")).statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /version                                   | 200 | {"etcdserver":"3.6.5","etcdcluster":"3.6.0","storage":"3.6.0"}
            /health?serializable=true&exclude=NOSPACE  | 200 | {"health":"true"}
            /livez                                     | 200 | ok
            /readyz                                    | 200 | ok
            /readyz?verbose&exclude=linearizable_read  | 200 | [+]non_learner ok [+]serializable_read ok ok
            /readyz/linearizable_read?verbose          | 200 | [+]linearizable_read ok ok
            /livez/non_learner                         | 404 | 404 page not found
            """)
    void servesTheProbesOfEtcd36(String path, int status, String body) {
        HttpResponse<String> response = send(request("GET", path, ""));

        assertThat(response.body()).isEqualToNormalizingWhitespace(body);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    @Test
    void leavesAdministrationToAdmins() {
        String editor = issue(Role.EDITOR).secret();

        assertThat(List.of("GET auth/users", "GET auth/roles", "PUT auth/users/x", "DELETE auth/users/x",
                "PUT auth/roles/x", "DELETE auth/roles/x",
                "PUT auth/enable", "DELETE auth/enable", "POST members", "PUT members/1", "DELETE members/1"))
                .allSatisfy(line -> {
                    String[] words = line.split(" ", 2);
                    var request = request(words[0], "/v2/" + words[1], "{}").setHeader("Content-Type",
                            "application/json");
                    assertThat(send(withToken(request, editor)).body())
                            .isEqualTo("{\"message\":\"Insufficient credentials\"}");
                });
    }

    @Test
    void takesTheLargestValueTwiceAtTheLongestKey() {
        String key = "/v2/keys" + ("/" + "k".repeat(31)).repeat(64);

        assertThat(ask("PUT", key, "value=" + "a".repeat(512 * 1024)).statusCode()).isEqualTo(201);
        assertThat(ask("PUT", key, "value=" + "b".repeat(512 * 1024)).statusCode()).isEqualTo(200);
        assertThat(ask("DELETE", "/v2/keys/" + "k".repeat(31) + "?recursive=true", "").statusCode()).isEqualTo(200);
    }

    @Test
    void namesTheLimitThatIsExceeded() {
        assertInvalid("/a", "value=" + "a".repeat(512 * 1024 + 1),
                "value: 524289 bytes, expected at most 524288 bytes");
        assertInvalid("/" + "k".repeat(2048), "", "key: 2049 bytes, expected at most 2048 bytes");
        assertInvalid("/k".repeat(65), "", "key: 65 levels, expected at most 64 levels");
        assertInvalid("/a", "ttl=18446744073709551615", "ttl: 18446744073709551615, expected 0 to 5000000000 seconds");
        assertInvalid("/%FF", "", "expected text in UTF-8");
        assertInvalid("/a", "value=%zz", "\"errorCode\":210");
        assertThat(ask("PUT", "/v2/auth/roles/x", " ".repeat(65 * 1024)).statusCode()).isEqualTo(413);
    }

    @Test
    void endsAWatchWhoseTokenIsRevoked() throws Exception {
        Tokens.Issued reader = issue(Role.READER);
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines = watch(client, "/revoked?", reader.secret())) {
            Iterator<String> events = lines.iterator();
            ask("PUT", "/v2/keys/revoked", "value=1");
            assertThat(events.next()).contains("\"value\":\"1\"");

            AuditContext.outside(() -> tokens.revoke(ADMIN, reader.token().id()));

            assertThat(events).isExhausted();
        }
    }

    @Test
    void streamsMoreThanItBuffersAndForgetsAClientThatHasGone() throws Exception {
        List<String> indexes = IntStream.range(0, 10)
                .mapToObj(_ -> ask("PUT", "/v2/keys/streamed", "value=" + "x".repeat(50_000))
                        .headers().firstValue("X-Etcd-Index").orElseThrow())
                .toList();

        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> events = watch(client, "/streamed?waitIndex=" + indexes.getFirst(), adminToken())) {
            assertThat(events.limit(10)
                    .map(event -> JsonMapper.shared().readTree(event).at("/node/modifiedIndex").asString()).toList())
                    .isEqualTo(indexes);
        }

        await("the end of the watch").atMost(PATIENCE).until(() -> tree.watches() == 0);
    }

    @Test
    void tellsTheAuditLogOfRecursiveDeletions() {
        ask("PUT", "/v2/keys/audited-v2/a", "value=1");
        ask("DELETE", "/v2/keys/audited-v2?recursive=true", "");
        ask("DELETE", "/v2/keys/audited-v2?recursive=true", "");

        await("both entries").atMost(PATIENCE).untilAsserted(() -> assertThat(
                send(withToken(get("/api/v1/audit?action=key.delete-range&target=/audited-v2"), adminToken())).body())
                .containsOnlyOnce("\"done\"").containsOnlyOnce("\"not-found\"").contains("etcd-v2"));
    }

    @Test
    void showsItsKeysToRostersOwnApi() {
        ask("PUT", "/v2/keys/shown/a", "value=written-by-v2");

        assertThat(send(withToken(get("/api/v1/namespaces/default/keys?tree=etcd-v2&prefix=/shown/"), adminToken()))
                .body()).contains("\"/shown/a\"", "written-by-v2");
    }

    private Tokens.Issued issue(Role role) {
        return AuditContext.outside(() -> tokens.issue(ADMIN, "etcd v2", role, null));
    }

    private Stream<String> watch(HttpClient client, String target, String token)
            throws IOException, InterruptedException {
        return client.send(withToken(request("GET", "/v2/keys" + target + "&wait=true&stream=true", ""), token).build(),
                HttpResponse.BodyHandlers.ofLines()).body();
    }

    private void assertInvalid(String key, String form, String cause) {
        HttpResponse<String> answer = ask("PUT", "/v2/keys" + key, form);
        assertThat(answer.body()).contains(cause);
        assertThat(answer.statusCode()).isEqualTo(400);
    }

    private HttpResponse<String> ask(String method, String path, String form) {
        return send(withToken(request(method, path, form), adminToken()));
    }

    private HttpRequest.Builder request(String method, String path, String form) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcdPort() + path)).timeout(PATIENCE)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(method, HttpRequest.BodyPublishers.ofString(form));
    }
}
