package dev.roster.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What is Roster's own about the port. System tests compare the rest with the real server. */
class EurekaTest extends ServerTest {
    private static final String SERVICES = "/api/v1/namespaces/default/services/";

    @Test
    void itsInstancesHaveZoneWeightAndDrainLikeAnyOther() {
        String path = SERVICES + "Eureka-Own/instances/a";
        register("Eureka-Own", "a", ", 'metadata': {'zone': 'east', 'weight': '3', 'tags': 'blue'}");
        JsonNode instance = api("GET", path, "");
        assertThat(instance.path("zone").asString()).isEqualTo("east");
        assertThat(instance.path("weight").asDouble()).isEqualTo(3);
        assertThat(instance.at("/tags/0").asString()).isEqualTo("blue");

        api("PUT", path + "/override", "{'status': 'draining', 'weight': 1.5}");
        register("Eureka-Own", "a", "");
        assertThat(call("PUT", "apps/EUREKA-OWN/a/status?value=UP", "").statusCode()).isEqualTo(200);
        assertThat(call("DELETE", "apps/eureka-own/a/status?value=UP", "").statusCode()).isEqualTo(200);

        assertThat(call("GET", "v2/apps/eureka-own/a/", "").body()).contains("<status>OUT_OF_SERVICE<", "<weight>2<");
        api("DELETE", path + "/override", "");
        assertThat(call("GET", "apps/EUREKA-OWN", "").body()).contains("<status>UP<");
    }

    @Test
    void showsInstancesOfOtherOriginsAndLeavesTheirStatusToThem() {
        api("PUT", SERVICES + "eureka-native/instances/a",
                "{'host': '10.0.0.2', 'port': 8443, 'secure': true, 'zone': 'west', 'weight': 4}");

        assertThat(call("GET", "svips/EUREKA-native", "").body()).contains("<app>EUREKA-NATIVE<",
                "<vipAddress>eureka-native<",
                "<securePort enabled=\"true\">8443<", "<zone>west<", "<weight>4<",
                "https://10.0.0.2:8443/actuator/health");
        assertThat(call("PUT", "apps/EUREKA-NATIVE/a/status?value=DOWN", "").statusCode()).isEqualTo(409);
        assertThat(call("PUT", "apps/EUREKA-NATIVE/a", "").statusCode()).isEqualTo(404);
        assertThat(call("DELETE", "apps/EUREKA-NATIVE/a", "").statusCode()).isEqualTo(200);
    }

    @Test
    void keepsNamesThatRosterWouldNotTake() {
        String path = "apps/EUREKA%20ODD/a%2Fb+c%20%C3%A4";
        assertThat(call("POST", "apps/EUREKA%20ODD", Samples.body("eureka odd", "a/b+c ä", "")).statusCode())
                .isEqualTo(204);

        assertThat(call("PUT", path, "").statusCode()).isEqualTo(200);
        assertThat(call("GET", path, "").body()).contains("<instanceId>a/b+c ä<", "<app>EUREKA ODD<");
        assertThat(call("DELETE", path, "").statusCode()).isEqualTo(200);
        assertThat(call("PUT", path, "")).extracting(HttpResponse::statusCode, HttpResponse::body).containsExactly(404,
                "");
    }

    @Test
    void needsARightOnEveryNameThatBringsTraffic() {
        String token = api("POST", "/api/v1/tokens", """
                {'description': 'one service', 'role': 'application', 'grants': [{'namespace': 'default',
                 'grants': [{'role': 'application', 'kind': 'services', 'name': 'eureka-mine'}]}]}""")
                .required("secret").asString();
        register("eureka-theirs", "a", "");

        assertThat(call(token, "POST", "apps/EUREKA-MINE", Samples.body("eureka-mine", "a", "")).statusCode())
                .isEqualTo(204);
        assertThat(call(token, "POST", "apps/EUREKA-MINE",
                Samples.body("eureka-mine", "b", ", 'vipAddress': 'eureka-theirs'")).statusCode()).isEqualTo(403);
        assertThat(call(token, "POST", "apps/EUREKA-THEIRS", Samples.body("eureka-theirs", "b", "")).statusCode())
                .isEqualTo(403);
        assertThat(call(token, "DELETE", "apps/EUREKA-THEIRS/a", "").statusCode()).isEqualTo(404);
        assertThat(call(token, "GET", "apps", "").body()).contains(">UP_1_<").doesNotContain("THEIRS");
        assertThat(send(request("apps")).headers().firstValue("WWW-Authenticate")).get().asString().startsWith("Basic");
    }

    @Test
    void theAuditLogTellsOfAnOverride() {
        register("eureka-audited", "a", "");

        call("PUT", "apps/EUREKA-AUDITED/a/status?value=OUT_OF_SERVICE", "");

        Awaitility.await("entries are written apart from the answer").atMost(PATIENCE).untilAsserted(
                () -> assertThat(api("GET", "/api/v1/audit?action=instance.override", "").toString())
                        .contains("eureka-audited"));
    }

    @Test
    void sendsALargeAnswerInPiecesToAClientWithoutGzip() {
        int instances = 20;
        IntStream.range(0, instances).forEach(
                i -> register("eureka-large", "i" + i, ", 'metadata': {'long': '" + "x".repeat(60_000) + "'}"));

        HttpResponse<String> answer = send(
                withToken(request("apps/EUREKA-LARGE"), adminToken()).header("Accept", "application/json")
                        .header("Accept-Encoding", "gzip;q=0"));

        assertThat(answer.headers().firstValue("Transfer-Encoding")).hasValue("chunked");
        assertThat(read(answer, JsonNode.class).at("/application/instance").size()).isEqualTo(instances);
        IntStream.range(0, instances).forEach(i -> call("DELETE", "apps/EUREKA-LARGE/i" + i, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST   | apps/A                            | {  | 400 | expected JSON
            POST   | apps/A                            | '' | 400 | instance
            POST   | apps/A                            | [] | 400 | instance
            PUT    | apps/A/a?lastDirtyTimestamp=never | '' | 400 | got never
            PUT    | apps/A/a/status                   | '' | 400 | OUT_OF_SERVICE
            DELETE | apps                              | '' | 405 | GET
            GET    | ''                                | '' | 404 | Roster serves
            GET    | apps%2F*                          | '' | 404 | Roster serves
            POST   | peerreplication/batch/            | {} | 404 | Roster serves
            """)
    void saysWhatIsWrong(String method, String path, String body, int status, String words) {
        HttpResponse<String> answer = call(method, path, body);

        assertThat(answer.body()).contains(words);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @Test
    void listsAGroupWithAnUnderscoreByAHostNameUnlessThatIsTaken() {
        api("PUT", SERVICES + "EU_GROUP--orders/instances/a", "{'host': '127.0.0.1', 'port': 1}");

        for (String path : List.of("apps", "apps/EU-GROUP--ORDERS", "apps/EU_GROUP--ORDERS/a", "vips/eu-group--orders",
                "vips/EU_GROUP--orders")) {
            assertThat(call("GET", path, "").body()).as(path).contains("<app>EU-GROUP--ORDERS<",
                    "<vipAddress>EU-GROUP--orders,EU_GROUP--orders<");
        }

        api("PUT", SERVICES + "eu-group--orders/instances/b", "{'host': '127.0.0.1', 'port': 2}");
        assertThat(call("GET", "apps/EU-GROUP--ORDERS", "").body()).contains("<instanceId>b<")
                .doesNotContain("<instanceId>a<");
        assertThat(call("GET", "apps/EU_GROUP--ORDERS", "").body()).contains("<vipAddress>EU_GROUP--orders<");
    }

    @Test
    void removesTheFormerAddressOfAnInstanceForTheJavaScriptClient() throws IOException {
        register("eureka-js", "a", ", 'hostName': 'js-before'");
        register("eureka-js", "a", ", 'hostName': 'js-after'");

        try (HttpClient client = HttpClient.newHttpClient()) {
            var response = client.sendAsync(as(request("apps/delta"), "token", adminToken()).header("User-Agent", "")
                    .header("Accept", "application/json").header("Accept-Encoding", "gzip, deflate").build(),
                    BodyHandlers.ofInputStream()).join();
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(JsonMapper.shared().readTree(new GZIPInputStream(response.body())).findParents("hostName"))
                    .map(one -> one.path("actionType").asString() + " " + one.path("hostName").asString())
                    .containsSubsequence("DELETED js-before", "ADDED js-after").doesNotContain("ADDED js-before");
        }
    }

    @Test
    void refusesMoreThanAnInstanceCanHold() {
        assertThat(call("POST", "apps/A", " ".repeat(300_000)).statusCode()).isEqualTo(413);
        assertThat(call("POST", "apps/A", Samples.body("a", "a", ", 'homePageUrl': '" + "x".repeat(70_000) + "'"))
                .statusCode()).isEqualTo(400);
    }

    private void register(String app, String id, String more) {
        HttpResponse<String> answer = call("POST", "apps/" + app, Samples.body(app, id, more));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
    }

    private JsonNode api(String method, String path, String body) {
        HttpResponse<String> answer = send(json(withToken(get(path), adminToken()), method, body.replace('\'', '"')));
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201);
        return read(answer, JsonNode.class);
    }

    private HttpResponse<String> call(String method, String path, String body) {
        return call(adminToken(), method, path, body);
    }

    private HttpResponse<String> call(String token, String method, String path, String body) {
        return send(json(as(request(path), "token", token), method, body));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.EUREKA) + "/eureka/" + path))
                .timeout(PATIENCE);
    }
}
