package dev.roster.server.protocol.nacos.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.nacos.WireClient;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class NamingServerTest extends ServerTest {
    private static final String SERVICES = "/api/v1/namespaces/nacos-naming/services/";

    @Autowired
    private Registrants registrants;
    @Autowired
    private Store store;

    @Test
    void subscribersHearOfAnInstanceThatComesAndGoesWithItsConnection() throws InterruptedException {
        try (WireClient provider = connect(adminToken()); WireClient consumer = connect(adminToken())) {
            rpc(consumer, "SubscribeServiceRequest", "pay@@coming", "'subscribe': true");

            register(provider, "pay@@coming", 1);
            JsonNode host = consumer.awaitPush(push -> push.at("/serviceInfo/hosts").size() == 1)
                    .at("/serviceInfo/hosts/0");
            assertThat(host.path("instanceId").asString()).isEqualTo("127.0.0.1#1#DEFAULT#pay@@coming");
            assertThat(host.path("weight").asDouble()).isEqualTo(0.25);
            assertThat(send(withToken(get(SERVICES + "pay--coming"), adminToken())).body())
                    .contains("127.0.0.1:1:DEFAULT");

            provider.vanish();
            consumer.awaitPush(push -> push.at("/serviceInfo/hosts").isEmpty());
        }
    }

    @Test
    void aFuzzyWatchTellsOfServicesThatFit() throws InterruptedException {
        try (WireClient provider = connect(adminToken()); WireClient watcher = connect(adminToken())) {
            register(provider, "fuzzy@@order", 1);
            register(provider, "fuzzy@@billing", 1);

            watcher.call("NamingFuzzyWatchRequest",
                    "{'groupKeyPattern': 'nacos-naming>>fuzzy>>or*', 'initializing': true}");
            assertThat(watcher.awaitPush(_ -> true).findValuesAsString("serviceKey"))
                    .containsExactly("nacos-naming@@fuzzy@@order");
            assertThat(watcher.awaitPush(_ -> true).path("syncType").asString()).startsWith("FINISH");

            provider.vanish();
            assertThat(watcher.awaitPush(_ -> true).toString()).contains("DELETE_SERVICE", "@@order");
        }
    }

    @Test
    void aConnectionRemovesOnlyItsOwnRecordAndRestoresOneThatIsGone() throws InterruptedException {
        try (WireClient old = connect(adminToken()); WireClient young = connect(adminToken())) {
            register(old, "owned", 1);
            register(young, "owned", 1);
            register(old, "owned", 2);
            assertThat(ports("owned")).containsExactly(1, 2);

            ok("DELETE", "/v1/ns/instance?serviceName=owned&ip=127.0.0.1&port=1");
            register(old, "owned", 3);
            registrants.renew();

            assertThat(ports("owned")).containsExactly(1, 3);
        }
    }

    @Test
    void theInstancesOfAConnectionShareALeaseThatKeepsNoLeftoverAndEndsWithIt() throws InterruptedException {
        try (WireClient client = connect(adminToken())) {
            register(client, "sharing-a", 1);
            KeyValue first = store.view().read(KeyRange.prefix(Key.of("registry/nacos-naming/sharing-a")), 1).keys()
                    .getFirst();
            register(client, "sharing-a", 2);
            register(client, "sharing-b", 3);
            assertThat(store.instanceCount(first.lease())).isEqualTo(2);

            // As if its removal had failed.
            AuditContext
                    .outside(() -> store.commit(Txn.of(new PutKey(first.key(), first.value(), first.lease()))).join());
            registrants.renew();
            assertThat(ports("sharing-a")).containsExactly(2);
            assertThat(ports("sharing-b")).containsExactly(3);

            client.vanish();
            Awaitility.await().atMost(PATIENCE).until(() -> store.findLease(first.lease()).isEmpty());
        }
    }

    @Test
    void aDisabledInstanceStaysSoWhenItsClientReconnects() throws InterruptedException {
        try (WireClient before = connect(adminToken()); WireClient after = connect(adminToken())) {
            register(before, "disabled", 1);
            ok("PUT", "/v2/ns/instance?serviceName=disabled&ip=127.0.0.1&port=1&enabled=false");

            register(after, "disabled", 1);

            assertThat(ports("disabled")).isEmpty();
            assertThat(ok("GET", "/v3/admin/ns/instance/list?serviceName=disabled")).contains("\"enabled\":false",
                    "0.25");
        }
    }

    @Test
    void aRevokedTokenEndsItsConnectionAndLeavesTheRecordToLapse() throws InterruptedException {
        JsonNode issued = issue("application");
        try (WireClient client = connect(issued.path("secret").asString())) {
            register(client, "revoked", 1);

            send(withToken(get("/api/v1/tokens/" + issued.findValue("id").asString()), adminToken()).DELETE());

            client.awaitEnd();
            assertThat(client.call("HealthCheckRequest", "{}").path("errorCode").asInt()).isEqualTo(301);
            assertThat(ports("revoked")).containsExactly(1);
        }
    }

    @Test
    void refusedRequestsChangeNothing() throws InterruptedException {
        String batch = "'instances': [{'ip': '127.0.0.1', 'port': 1}, {'ip': '127.0.0.1', 'port': 70000}]";
        try (WireClient admin = connect(adminToken());
                WireClient reader = connect(issue("reader").path("secret").asString());
                WireClient stranger = connect("")) {
            assertThat(rpc(admin, "BatchInstanceRequest", "refused", batch)).isEqualTo(400);
            assertThat(rpc(reader, "BatchInstanceRequest", "refused", batch.replace("70000", "2"))).isEqualTo(403);
            assertThat(rpc(stranger, "SubscribeServiceRequest", "refused", "'subscribe': true")).isEqualTo(403);
            assertThat(rpc(admin, "ServiceQueryRequest", "refused", "no json")).isEqualTo(400);
            assertThat(rpc(admin, "LockOperationRequest", "refused", batch)).isEqualTo(302);
            assertThat(ports("refused")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST | /v1/ns/instance?serviceName=bad&ip=127.0.0.1                    | 400 | port
            POST | /v1/ns/instance?serviceName=bad&ip=127.0.0.1&port=1&weight=NaN  | 400 | 0 to 10000 (given: NaN)
            POST | /v2/ns/instance?serviceName=a@@b@@c&ip=127.0.0.1&port=1         | 400 | "code":20002
            POST | /v1/ns/instance?serviceName=bad&ip=127.0.0.1&port=1&metadata=x  | 400 | a=1,b=2
            PUT  | /v2/ns/instance?serviceName=bad&ip=127.0.0.1&port=1             | 404 | "code":21003
            PUT  | /v1/ns/instance/beat?serviceName=bad&ip=127.0.0.1&port=1        | 200 | "code":20404
            POST | /v3/client/ns/instance?serviceName=bad&ip=127.0.0.1&port=1&heartBeat=true | 200 | "code":21003
            GET  | /v2/ns/service?serviceName=bad                                  | 404 | "code":21008
            GET  | /v1/ns/instance/list?serviceName=bad&namespaceId=a/b            | 400 | namespaceId
            POST | /v1/console/namespaces?customNamespaceId=a!b                    | 400 | namespaceId
            POST | /v1/ns/instance/list?                                           | 405 | GET
            GET  | /v1/ns/raft/leader?                                             | 404 | does not serve
            """)
    void mistakesAreToldInTheWordsOfTheirGeneration(String method, String path, int status, String words) {
        HttpResponse<String> answer = http(method, path, adminToken());

        assertThat(answer.body()).contains(words);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @Test
    void aLoginGivesWhatOpensOtherCalls() {
        for (String password : List.of(adminPassword(), adminToken())) {
            String token = tree(http("POST", "/v3/auth/user/login?username=admin&password=" + password, "").body())
                    .path("accessToken").asString();
            assertThat(http("GET", "/v1/console/namespaces?", token).body())
                    .contains("\"namespaceShowName\":\"public\"");
        }
        assertThat(http("GET", "/v1/console/namespaces?", "").statusCode()).isEqualTo(403);
        assertThat(http("GET", "/v1/ns/operator/metrics?", "").body()).contains("UP");
    }

    @Test
    void anInstanceWithoutBeatsBecomesUnhealthyAndStays() {
        ok("POST",
                "/v1/ns/instance?serviceName=silent&ip=127.0.0.1&port=1&metadata=preserved.heart.beat.timeout=1000,preserved.ip.delete.timeout=90000");

        Awaitility.await().atMost(PATIENCE).until(() -> ports("silent&healthyOnly=true").isEmpty());

        assertThat(ports("silent")).containsExactly(1);
    }

    @Test
    void atItsThresholdAServiceShowsAllInstancesAsHealthy() {
        ok("POST",
                "/v3/client/ns/instance?serviceName=G@@a:b&ip=127.0.0.1&port=1&metadata=preserved.heart.beat.timeout=90000");
        ok("POST", "/v2/ns/instance?serviceName=a:b&groupName=G&ip=127.0.0.1&port=2&healthy=false&clusterName=east");
        assertThat(ports("G@@a:b&healthyOnly=true")).containsExactly(1);
        assertThat(ports("G@@a:b&clusters=east,west")).containsExactly(2);

        ok("PUT", "/v1/ns/service?serviceName=G@@a:b&protectThreshold=0.5");

        assertThat(ports("G@@a:b&healthyOnly=true")).containsExactly(1, 2);
        assertThat(ok("GET", "/v1/ns/service/list?groupName=G")).isEqualTo("{\"count\":1,\"doms\":[\"a:b\"]}");
        assertThat(http("DELETE", "/v1/ns/service?serviceName=G@@a:b", adminToken()).body()).contains("has instances");
        assertThat(http("DELETE", "/v2/console/namespace?", adminToken()).statusCode()).isEqualTo(409);
    }

    @Test
    void aDatagramGoesToTheAddressThatHasPolledWhateverItClaims() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"))) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            assertThat(ports("polled&clientIP=no+address&udpPort=" + socket.getLocalPort())).isEmpty();

            ok("POST", "/v1/ns/instance?serviceName=polled&ip=127.0.0.1&port=1");

            DatagramPacket packet = new DatagramPacket(new byte[2048], 2048);
            socket.receive(packet);
            assertThat(new String(packet.getData(), StandardCharsets.UTF_8))
                    .contains("127.0.0.1#1#DEFAULT#DEFAULT_GROUP@@polled");
        }
    }

    @Test
    void anUpdateOfAnAbsentInstanceHoldsForItsNextRegistration() throws InterruptedException {
        String second = "/v1/ns/instance?serviceName=early&ip=127.0.0.1&port=2";
        ok("POST", "/v1/ns/instance?serviceName=early&ip=127.0.0.1&port=1");

        ok("PUT", second + "&enabled=false");
        try (WireClient client = connect(adminToken())) {
            register(client, "early", 2);
            assertThat(ports("early")).containsExactly(1);

            ok("DELETE", second);
            register(client, "early", 2);
            assertThat(ports("early")).containsExactly(1, 2);
        }
    }

    @Test
    void servesTargetsForPrometheusAndTheListOfServices() {
        ok("POST", "/v1/ns/instance?serviceName=scraped&ip=127.0.0.1&port=7&metadata=a.b-c=1,9/x=2");
        ok("PUT", "/v3/admin/ns/instance/partial?serviceName=scraped&ip=127.0.0.1&port=7&weight=3");

        assertThat(tree(ok("GET", "/prometheus/namespaceId/nacos-naming/service/scraped?"))).isEqualTo(
                tree("""
                [{"targets": ["127.0.0.1:7"], "labels": {"__meta_clusterName": "DEFAULT", "a_b_c": "1", "_9_x": "2"}}]"""));
        assertThat(http("GET", "/prometheus?", "").statusCode()).isEqualTo(403);
        String list = "/v3/admin/ns/service/list?serviceNameParam=crape";
        assertThat(tree(ok("GET", list)).at("/data/pageItems/0/healthyInstanceCount").asInt()).isOne();
        assertThat(tree(ok("GET", list + "&withInstances=true"))
                .at("/data/pageItems/0/clusterMap/DEFAULT/hosts/0/weight").asInt()).isEqualTo(3);
    }

    @Test
    void aCreatedNamespaceExistsUntilItIsDeleted() {
        String namespace = "/v3/admin/core/namespace?namespaceId=Made_1";
        ok("POST", namespace + "&namespaceName=First");
        ok("PUT", namespace + "&namespaceName=Second");
        assertThat(ok("GET", namespace)).contains("\"namespace\":\"Made_1\"", "Second");

        ok("DELETE", namespace);

        assertThat(ok("GET", "/v3/admin/core/namespace/check?namespaceId=Made_1")).contains("\"data\":0");
    }

    @Test
    void aNamespaceWithoutAnIdGetsOne() {
        ok("POST", "/v3/admin/core/namespace?namespaceId=&namespaceName=Generated");

        String id = tree(ok("GET", "/v3/admin/core/namespace/list?")).path("data").valueStream()
                .filter(one -> one.path("namespaceShowName").asString().equals("Generated")).findFirst().orElseThrow()
                .path("namespace").asString();
        assertThat(id).matches("[0-9a-f-]{36}");
        ok("DELETE", "/v3/admin/core/namespace?namespaceId=" + id);
    }

    private WireClient connect(String token) throws InterruptedException {
        return new WireClient(port(Protocol.NACOS), token).setUp();
    }

    private static void register(WireClient client, String service, int port) throws InterruptedException {
        assertThat(rpc(client, "InstanceRequest", service,
                "'type': 'registerInstance', 'instance': {'ip': '127.0.0.1', 'weight': 0.25, 'port': " + port + "}"))
                .isZero();
    }

    /** Returns the error code. */
    private static int rpc(WireClient client, String type, String service, String more) throws InterruptedException {
        return client.call(type, "{'namespace': 'nacos-naming', 'serviceName': '" + service + "', " + more + "}")
                .required("errorCode").asInt();
    }

    private JsonNode issue(String role) {
        return tree(send(
                json(asAdmin("/api/v1/tokens"), "POST", "{\"description\": \"nacos\", \"role\": \"" + role + "\"}"))
                .body());
    }

    private List<Integer> ports(String service) {
        return tree(ok("GET", "/v1/ns/instance/list?serviceName=" + service)).required("hosts").valueStream()
                .map(host -> host.path("port").asInt()).toList();
    }

    private String ok(String method, String path) {
        HttpResponse<String> answer = http(method, path, adminToken());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }

    private HttpResponse<String> http(String method, String path, String token) {
        URI uri = URI.create("http://127.0.0.1:" + port(Protocol.NACOS) + "/nacos" + path
                + "&namespaceId=nacos-naming&accessToken=" + token);
        return send(HttpRequest.newBuilder(uri).timeout(PATIENCE).method(method, HttpRequest.BodyPublishers.noBody()));
    }

    private static JsonNode tree(String json) {
        return JsonMapper.shared().readTree(json);
    }
}
