package dev.roster.server.protocol.consul.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.kv.consul.Entry;
import dev.roster.server.protocol.Protocol;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.json.JsonMapper;

class ConsulKeysTest extends ServerTest {

    private static final Pattern MODIFY_INDEX = Pattern.compile("\"ModifyIndex\":(\\d+)");

    @Test
    void answersAsConsulDid() throws IOException {
        Iterator<String> lines = new ClassPathResource("answers.txt", getClass()).getContentAsString(UTF_8).lines()
                .filter(line -> !line.startsWith("#")).iterator();
        String first = session("{\"Name\":\"first\",\"TTL\":\"600s\",\"LockDelay\":60}");
        String second = session("{\"behavior\":\"delete\",\"LockDelay\":\"0s\",\"Checks\":[]}");
        String index = "0";
        assertThat(lines).hasNext();
        while (lines.hasNext()) {
            String line = lines.next();
            String[] parts = (line + " ").replace("FIRST", first).replace("SECOND", second).replace("INDEX", index)
                    .split(" ", 3);

            HttpResponse<String> answer = call(parts[0], parts[1], parts[2].strip());

            index = MODIFY_INDEX.matcher(answer.body()).results().findFirst().map(found -> found.group(1))
                    .orElse(index);
            assertThat(told(answer).replace(first, "FIRST").replace(second, "SECOND")
                    .replaceAll(",\"CreateIndex\":\\d+,\"ModifyIndex\":\\d+", "").strip()).as(line)
                    .isEqualTo(lines.next().strip());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            GET    | kv/a?index=x          | ``                      | 400 Invalid index 'x'
            GET    | kv/a?index=1&wait=5   | ``                      | 400 Invalid wait time '5'
            GET    | kv/a?dc=dc2           | ``                      | 500 No path to datacenter
            GET    | kv/a?token=wrong      | ``                      | 403 ACL not found
            PUT    | kv/a?flags=-1         | ``                      | 400 Invalid flags '-1'
            PUT    | kv/a?cas=             | ``                      | 400 Invalid cas ''
            PUT    | kv/a?cas=1&release=x  | ``                      | 400 Conflicting flags
            PUT    | kv/%ff                | ``                      | 400 key: expected at most 1024 bytes of UTF-8
            DELETE | kv/a//?recurse        | ``                      | 400 Invalid key 'a//'
            PUT    | txn                   | [{                      | 400 Request decode failed
            PUT    | txn                   | [{"Node":{}}]           | 400 Invalid operation 'Node'
            PUT    | txn                   | [{"KV":{"Verb":"x"}}]   | 400 Invalid Verb 'x'
            PUT    | txn                   | [{"KV":{"Verb":"set"}}] | 400 key: expected
            PUT    | txn                   | [{"KV":{"Value":"?"}}]  | 400 Invalid Value
            PUT    | session/create        | {"TTL":"9s"}            | 400 Invalid Session TTL '9s'
            PUT    | session/create        | {"Behavior":"keep"}     | 400 Invalid Behavior
            PUT    | session/create        | {"LockDelay":-1}        | 400 Invalid LockDelay '-1'
            PUT    | session/create        | {"Checks":["none"]}     | 500 Check 'none'
            """)
    void refuses(String method, String path, String body, String refusal) {
        assertThat(told(call(method, path, body))).startsWith(refusal);
    }

    @Test
    void takesATokenInEachFormAndNobodyWithout() {
        assertThat(Stream.of(at("kv/none?token=" + adminToken()), withToken(at("kv/none"), adminToken()), at("kv/none"))
                .map(request -> send(request).statusCode())).containsExactly(404, 404, 403);
    }

    @Test
    void aQueryWaitsForItsOwnPrefix() {
        String path = "kv/waiting/a/?recurse&index=";
        long index = index(call("GET", path + "-1", ""));
        var waiting = CompletableFuture.supplyAsync(() -> call("GET", path + index, ""), Thread::startVirtualThread);

        call("PUT", "kv/waiting/b", "1");
        assertThat(index(call("GET", path + index + "&wait=50ms", ""))).isEqualTo(index).isPositive();
        assertThat(waiting).isNotDone();
        call("PUT", "kv/waiting/a/1", "1");

        assertThat(waiting.join().body()).contains("waiting/a/1");
        assertThat(send(asAdmin("/api/v1/namespaces/default/keys?tree=consul&prefix=waiting/").DELETE()).body())
                .contains("\"deleted\":2");
        assertThat(call("GET", path + index(waiting.join()), "").statusCode()).isEqualTo(404);
    }

    @Test
    void aSessionEndsWhenItsCheckFails() {
        call("PUT", "agent/service/register", """
                {"Name": "lock-holder", "Port": 80, "Check": {"TTL": "10m", "Status": "passing"}}""");
        String id = session("{\"ServiceChecks\":[{\"ID\":\"service:lock-holder\"}]}");
        call("PUT", "kv/checked?acquire=" + id, "");
        long index = index(call("GET", "session/info/" + id, ""));
        assertThat(send(asAdmin("/api/v1/namespaces/default/keys/checked?tree=consul")).body()).contains(id);
        assertThat(call("GET", "session/node/127-0-0-1", "").body()).contains(id);

        call("PUT", "agent/check/fail/service:lock-holder", "");

        assertThat(call("GET", "session/info/" + id + "?index=" + index, "").body()).isEqualTo("[]");
        assertThat(call("GET", "kv/checked", "").body()).contains("\"LockIndex\":1").doesNotContain(id);
        call("PUT", "agent/service/deregister/lock-holder", "");
    }

    @Test
    void aSessionAtAllItsLimitsCanEnd() {
        String id = session("{\"Behavior\":\"delete\",\"LockDelay\":1}");

        assertThat(lockLongKeys(id, 0, 129).statusCode()).isEqualTo(413);
        assertThat(lockLongKeys(id, 0, 128).statusCode()).isEqualTo(200);
        assertThat(lockLongKeys(id, 128, 201).body()).contains("at most 200 locks");
        assertThat(lockLongKeys(id, 128, 200).statusCode()).isEqualTo(200);
        assertThat(call("PUT", "kv/long/value", "x".repeat(Entry.MAX_VALUE_BYTES + 1)).statusCode()).isEqualTo(413);

        assertThat(call("PUT", "session/destroy/" + id, "").body()).isEqualTo("true");
        assertThat(told(call("GET", "kv/long/?keys", ""))).startsWith("404");
    }

    @ParameterizedTest
    @ValueSource(strings = {"default/keys/a?tree=etcd-v2", "shop/keys/a?tree=consul",
            "default/keys/a?tree=consul&ttl=5",
            "default/keys/a?tree=consul&lease=1"})
    void theApiWritesNothingThatClientsWouldNotSeeAsItWasMeant(String path) {
        assertThat(problem(send(asAdmin("/api/v1/namespaces/" + path).PUT(BodyPublishers.ofString("1")))).code())
                .isEqualTo("invalid-argument");
    }

    private HttpResponse<String> lockLongKeys(String session, int from, int to) {
        return call("PUT", "txn", IntStream.range(from, to).mapToObj(i -> """
                {"KV": {"Verb": "lock", "Key": "long/%01019d", "Session": "%s"}}""".formatted(i, session))
                .collect(Collectors.joining(",", "[", "]")));
    }

    private String session(String body) {
        HttpResponse<String> answer = call("PUT", "session/create", body);
        assertThat(told(answer)).startsWith("200");
        return JsonMapper.shared().readTree(answer.body()).path("ID").asString();
    }

    private HttpRequest.Builder at(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.CONSUL) + "/v1/" + path))
                .timeout(PATIENCE);
    }

    private HttpResponse<String> call(String method, String path, String body) {
        return send(at(path).header("X-Consul-Token", adminToken()).method(method, BodyPublishers.ofString(body)));
    }

    private static String told(HttpResponse<String> answer) {
        return answer.statusCode() + " " + answer.body();
    }

    private static long index(HttpResponse<String> answer) {
        return answer.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }
}
