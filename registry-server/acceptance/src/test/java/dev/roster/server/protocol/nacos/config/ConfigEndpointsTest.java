package dev.roster.server.protocol.nacos.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.ServerTest;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.gray.GrayClient;
import dev.roster.server.config.nacos.NacosItems;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.config.transfer.NacosName;
import dev.roster.server.fixture.Callers;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.ProtocolAudit;
import dev.roster.server.security.Role;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Configuration by HTTP. The real clients are in the system tests. */
class ConfigEndpointsTest extends ServerTest {

    private static final String V1 = "/v1/cs/configs";
    private static final AtomicInteger TENANTS = new AtomicInteger();

    private final String tenant = "nacos-config-" + TENANTS.incrementAndGet();
    private final String item = "/api/v1/namespaces/" + tenant + "/configs/G.app";
    private String token = "";

    @BeforeEach
    void signIn() {
        token = adminToken();
    }

    @Test
    void allVersionsOfTheApiShowTheSame() {
        assertThat(publish("a: ö", "&desc=Shop").body()).isEqualTo("true");

        HttpResponse<String> raw = call("GET", V1, "");
        assertThat(raw.body()).isEqualTo("a: ö");
        assertThat(raw.headers().firstValue("Content-MD5")).contains("002a0c7a0d750b5aa3a05b0418888879");
        assertThat(raw.headers().firstValue("Config-Type")).contains("yaml");
        assertThat(at(call("GET", V1, "&show=all"), "/desc")).isEqualTo("Shop");
        assertThat(at(call("GET", "/v2/cs/config", ""), "/data")).isEqualTo("a: ö");
        assertThat(at(call("POST", "/v3/admin/cs/config", "&content=a:+2"), "/data")).isEqualTo("true");
        assertThat(at(call("GET", "/v3/client/cs/config", ""), "/data/content")).isEqualTo("a: 2");
        assertThat(at(send(withToken(get(item), token)), "/content")).isEqualTo("a: 2");

        assertThat(at(call("DELETE", "/v2/cs/config", ""), "/data")).isEqualTo("true");
        assertThat(call("DELETE", V1, "").body()).isEqualTo("true");
        assertThat(call("GET", V1, "").statusCode()).isEqualTo(404);
        assertThat(at(call("GET", "/v2/cs/config", ""), "/code")).isEqualTo("20004");
    }

    @ParameterizedTest
    @CsvSource({"betaIps=here,400,IP addresses", "tag=a,400,gray release", "encryptedDataKey=k,400,plugin",
            "casMd5=0,409,md5"})
    void aRefusalChangesNothing(String more, int status, String word) {
        publish("a: 1", "");

        HttpResponse<String> refusal = publish("a: 2", "&" + more);

        assertThat(refusal.statusCode()).isEqualTo(status);
        assertThat(refusal.body()).contains(word);
        assertThat(call("GET", V1, "").body()).isEqualTo("a: 1");
    }

    @Test
    void aMisspelledMarkerIsNotStoredAsPlainTextInstead() {
        HttpResponse<String> refusal = publish("a: {Secret}hunter2", "");

        assertThat(refusal.statusCode()).isEqualTo(400);
        assertThat(refusal.body()).contains("misspelled marker").doesNotContain("hunter2");
        assertThat(call("GET", V1, "").statusCode()).isEqualTo(404);
    }

    @Test
    void manyWhoPublishOneNameAtOnceAllSucceed() {
        List<CompletableFuture<String>> answers = IntStream.range(0, 60).mapToObj(
                i -> CompletableFuture.supplyAsync(() -> publish("a: " + i, "").body(), Thread::startVirtualThread))
                .toList();

        assertThat(answers.stream().map(CompletableFuture::join)).containsOnly("true");
        assertThat(at(send(withToken(get(item), token)), "/version")).isEqualTo("60");
    }

    @Test
    void searchesByPatternAndPage() {
        List.of("aba", "abba", "abcba", "b").forEach(id -> send(request("POST", V1, "content=x&dataId=" + id)));

        HttpResponse<String> page = send(
                request("GET", V1, "search=blur&dataId=ab*ba&group=*FAULT*&pageNo=2&pageSize=1"));

        assertThat(at(page, "/totalCount")).isEqualTo("2");
        assertThat(at(page, "/pageItems/0/dataId")).isEqualTo("abcba");
    }

    @Test
    void aLongPollEndsWithAChangeOrItsTime() {
        CompletableFuture<String> waiting = pollAside("");
        assertThat(poll("", 550)).isEmpty();

        publish("a: 1", "");

        assertThat(waiting.join()).isEqualTo("app.yaml%02G%02" + tenant + "%01\n");
        assertThat(poll(NacosItems.md5("a: 1"), 0)).isEmpty();
        assertThat(send(request("POST", V1 + "/listener", "Listening-Configs=a%01")).statusCode()).isEqualTo(400);
    }

    @Test
    void anImpossibleNameDoesNotSpoilALongPoll() {
        publish("a: 1", "");
        String rest = "%02G%02%02" + tenant + "%01";

        assertThat(send(request("POST", V1 + "/listener", "Listening-Configs=a:*" + rest + "app.yaml" + rest)).body())
                .startsWith("app.yaml%02");
    }

    @Test
    void aGrayReleaseReachesThoseItNames() {
        publish("a: 1", "");
        CompletableFuture<String> waiting = pollAside(NacosItems.md5("a: 1"));

        HttpResponse<String> begun = send(
                json(withToken(get(item + "/gray-releases"), token).header("If-Match", "\"1\""), "POST",
                        """
                {"format": "yaml", "content": "a: 2", "steps": [{"labels": {"AppName": "canary"}, "addresses": ["127.0.0.0/8"]}]}"""));

        assertThat(begun.statusCode()).as(begun.body()).isEqualTo(201);
        assertThat(waiting.join()).startsWith("app.yaml");
        assertThat(send(request("GET", V1, "group=G&dataId=app.yaml").header("Client-AppName", "canary")).body())
                .isEqualTo("a: 2");
        assertThat(call("GET", V1, "").body()).isEqualTo("a: 1");
        assertThat(publish("a: 3", "").statusCode()).isEqualTo(409);
    }

    @Test
    void secretsNeedTheirRightAndNeverComeBackInTheClear() {
        publish("a: \"{secret}hidden\"", "");
        useToken("\"role\": \"editor\", \"secrets\": true");
        String plain = call("GET", V1, "").body();
        assertThat(plain).isEqualTo("a: \"hidden\"");
        assertThat(poll(NacosItems.md5(plain), 0)).isEmpty();
        assertThat(at(call("GET", "/v2/cs/config", ""), "/data")).isEqualTo(plain);
        assertThat(publish(plain + "\nb: 1", "").body()).isEqualTo("true");
        assertThat(call("GET", V1, "").body()).isEqualTo(plain + "\nb: 1");

        useToken("\"role\": \"editor\"");
        assertThat(call("GET", V1, "").statusCode()).isEqualTo(403);
        assertThat(call("GET", V1, "&search=accurate").body()).contains("app.yaml").doesNotContain("hidden", "md5");
        assertThat(poll("guess", 0)).isEmpty();
        assertThat(call("GET", "/v2/cs/config", "").statusCode()).isEqualTo(403);
        assertThat(publish("a: 1", "&casMd5=guess").statusCode()).isEqualTo(403);
    }

    @Test
    void clientsShareTheEncodedContentOfAVersion(@Autowired NacosItems items) {
        ConfigContents contents = new ConfigContents();
        NacosName name = new NacosName("G", "app.yaml");
        for (String content : List.of("a: 1", "a: \"订单 😀\"\n")) {
            publish(content, "");
            Reading first = items.read(Callers.of(Role.READER), new NamespaceName(tenant), GrayClient.UNKNOWN).join();
            Reading second = first.again();

            assertThat(contents.text(first, first.find(name).orElseThrow()))
                    .isSameAs(contents.text(second, second.find(name).orElseThrow()));
            assertThat(contents.json(first, first.find(name).orElseThrow()).rawValue())
                    .isSameAs(contents.json(second, second.find(name).orElseThrow()).rawValue());
            assertThat(call("GET", V1, "").body()).isEqualTo(content);
            assertThat(at(call("GET", "/v3/client/cs/config", ""), "/data/content")).isEqualTo(content);
        }
    }

    @Test
    void grantsOnNamesHold() {
        publish("a: 1", "");
        useToken("""
                "grants": [{"namespace": "%s", "grants": [{"role": "editor", "kind": "items", "name": "own"}]}]"""
                .formatted(tenant));

        assertThat(List.of(call("GET", V1, ""), publish("a: 2", ""), call("DELETE", V1, "")))
                .map(HttpResponse::statusCode).containsOnly(403);
        assertThat(at(call("GET", V1, "&search=blur"), "/totalCount")).isEqualTo("0");
        assertThat(poll("", 0)).isEmpty();
        assertThat(send(request("POST", V1, "dataId=own.txt&content=x")).body()).isEqualTo("true");
    }

    @Test
    void aPublicationIsInTheAuditLog(@Autowired ProtocolAudit audit) {
        // Begins a new period: after 60 publications of other tests, further ones are only counted.
        audit.sumUp();
        publish("a: 1", "");

        await().atMost(PATIENCE).untilAsserted(
                () -> assertThat(send(withToken(get("/api/v1/audit?action=config.publish"), token)).body())
                        .contains("item " + tenant + "/G.app"));
    }

    @Test
    void aBetaIsAGrayReleaseThatCanBeReplacedStoppedAndPublished() {
        publish("a: 1", "");
        assertThat(publish("a: 2", "&betaIps=127.0.0.2").body()).isEqualTo("true");
        assertThat(call("GET", V1, "").body()).isEqualTo("a: 1");

        publish("a: 3", "&betaIps=127.0.0.2,127.0.0.1");
        assertThat(publish("a: [", "").statusCode()).isGreaterThanOrEqualTo(400);
        assertThat(call("GET", V1, "").body()).isEqualTo("a: 3");
        assertThat(at(call("GET", V1, "&beta=true"), "/data/betaIps")).isEqualTo("127.0.0.2,127.0.0.1");
        assertThat(at(call("DELETE", V1, "&beta=true"), "/data")).isEqualTo("true");
        assertThat(call("GET", V1, "").body()).isEqualTo("a: 1");

        publish("a: 4", "&betaIps=127.0.0.2");
        publish("a: 4", "");
        assertThat(call("GET", V1, "").body()).isEqualTo("a: 4");
        assertThat(send(withToken(get(item + "/gray-releases"), token)).body()).contains("promoted");
        assertThat(call("GET", "/v3/admin/cs/config/beta", "").statusCode()).isEqualTo(404);
    }

    @Test
    void theHistoryHasWhatEachChangeReplaced() {
        publish("a: 1", "");
        publish("a: 2", "");
        call("DELETE", V1, "");

        assertThat(read(call("GET", "/v3/admin/cs/history/list", ""), JsonNode.class).findValuesAsString("opType"))
                .containsExactly("D", "U", "I");
        assertThat(IntStream.of(1, 2, 3).mapToObj(id -> at(call("GET", "/v1/cs/history", "&nid=" + id), "/content")))
                .containsExactly("a: 1", "a: 1", "a: 2");
        assertThat(at(call("GET", "/v2/cs/history/previous", "&id=1"), "/data/content")).isEqualTo("a: 2");
        assertThat(call("GET", "/v2/cs/history", "&nid=4").statusCode()).isEqualTo(404);
    }

    @Test
    void aJsonArrayReplacesAnObject() {
        for (String content : List.of("%7B%7D", "%5B%5D", "%7B%7D")) {
            assertThat(send(request("POST", V1, "dataId=rules.json&content=" + content)).body()).isEqualTo("true");
        }
        assertThat(send(request("POST", V1, "dataId=rules.json&content=%5B")).statusCode()).isGreaterThanOrEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({"GBK,200", "UTF-8,200", "no-such-charset,400"})
    void aFormIsReadInItsCharset(String charset, int status) {
        String form = "content=" + URLEncoder.encode("a: 订单", Charset.forName(charset, StandardCharsets.UTF_8));

        assertThat(send(request("POST", V1, "group=G&dataId=app.yaml").POST(BodyPublishers.ofString(form))
                .header("Content-Type", "application/x-www-form-urlencoded; charset=" + charset)).statusCode())
                .isEqualTo(status);
        assertThat(call("GET", V1, "").body()).isEqualTo(status == 200 ? "a: 订单" : "config data not exist");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mapping | com.shop.Orders | orders,billing | 200
            dubbo | com.shop.Orders:2.0.0::provider:orders | {} | 200
            0123456789abcdef0123456789abcdef | orders | {} | 200
            dubbo | com.shop.Orders:2.0.0:.condition-router | {} | 403
            dubbo | com.shop.Orders:2.0.0::provider:x.configurators | {} | 403
            dubbo | dubbo.properties | a | 403
            mapping | orders.yaml | a | 403
            DEFAULT_GROUP | orders | a | 403
            """)
    void dubbosGrantCoversItsMetadataAndNoRules(String group, String dataId, String content, int status) {
        String query = "group=%s&dataId=%s&content=%s".formatted(group, dataId,
                URLEncoder.encode(content, StandardCharsets.UTF_8));
        useToken("\"role\": \"application\"");
        HttpResponse<String> denied = send(request("POST", V1, query));
        assertThat(denied.statusCode()).isEqualTo(403);
        assertThat(denied.body().contains("items/dubbo:metadata")).isEqualTo(status == 200);

        useToken("""
                "grants": [{"namespace": "%s", "grants": [{"role": "application"},
                  {"role": "editor", "kind": "items", "name": "dubbo:metadata"}]}]""".formatted(tenant));

        assertThat(send(request("POST", V1, query)).statusCode()).isEqualTo(status);
    }

    @Test
    void dubbosGrantWritesNoProperties() {
        String mapping = "group=mapping&dataId=com.shop.Orders&content=orders";
        String admin = token;
        useToken("""
                "grants": [{"namespace": "%s", "grants": [{"role": "application"},
                  {"role": "editor", "kind": "items", "name": "dubbo:metadata"}]}]""".formatted(tenant));
        assertThat(send(request("POST", V1, mapping + "&type=properties")).statusCode()).isEqualTo(403);

        assertThat(send(request("POST", V1, mapping + "&type=properties").setHeader("accessToken", admin)).body())
                .isEqualTo("true");

        assertThat(send(request("POST", V1, mapping + "&type=text")).statusCode()).isEqualTo(403);
    }

    @Test
    void anEditorOfSomeItemsCannotRenameOrDeleteTheNamespace() {
        String path = "/v3/admin/core/namespace";
        String id = "&namespaceId=" + tenant;
        useToken("""
                "grants": [{"namespace": "%s", "grants": [{"role": "editor", "kind": "items", "name": "a"}]}]"""
                .formatted(tenant));

        assertThat(call("POST", path, id).statusCode()).isEqualTo(200);
        assertThat(call("POST", path, id).statusCode()).isEqualTo(200);
        assertThat(call("PUT", path, id + "&namespaceName=Other").statusCode()).isEqualTo(403);
        assertThat(call("DELETE", path, id).statusCode()).isEqualTo(403);
    }

    /** As curl and Python encode it: the second byte of this character is a letter, and is not escaped. */
    @Test
    void aCharacterOfAFormMayBePartlyEscaped() {
        send(request("POST", V1, "group=G&dataId=app.yaml").POST(BodyPublishers.ofString("content=a:+%96%7C%E9T"))
                .header("Content-Type", "application/x-www-form-urlencoded; charset=GBK"));

        assertThat(call("GET", V1, "").body()).isEqualTo("a: 東門");
    }

    @Test
    void listsListenersWithTheirDigestsUnlessTheseAreOfSecrets() {
        String v3 = "/v3/admin/cs/config/listener";
        assertThat(call("GET", v3, "").body()).contains("\"listenersStatus\":{}");
        useToken("\"role\": \"editor\"");
        publish("a: 1", "");
        String md5 = call("GET", V1, "").headers().firstValue("Content-MD5").orElseThrow();
        publish("b: '{secret}2'", "");
        assertThat(at(call("GET", V1 + "/listener", ""), "/lisentersGroupkeyStatus/127.0.0.1")).isEqualTo(md5);

        useToken("\"role\": \"reader\", \"secrets\": true");
        poll("0123", 30_000);
        assertThat(at(call("GET", v3, ""), "/data/listenersStatus/127.0.0.1")).isEqualTo("0123");
        assertThat(call("GET", V1, "").statusCode()).isEqualTo(200);

        useToken("\"role\": \"reader\"");
        assertThat(at(call("GET", v3, ""), "/data/listenersStatus/127.0.0.1")).isEmpty();
    }

    private void useToken(String rights) {
        HttpResponse<String> issued = send(
                json(asAdmin("/api/v1/tokens"), "POST", "{\"description\": \"nacos\", " + rights + "}"));
        assertThat(issued.statusCode()).as(issued.body()).isEqualTo(201);
        token = at(issued, "/secret");
    }

    private CompletableFuture<String> pollAside(String md5) {
        return CompletableFuture.supplyAsync(() -> poll(md5, 30_000), Thread::startVirtualThread);
    }

    private String poll(String md5, int millis) {
        return send(
                request("POST", V1 + "/listener", "Listening-Configs=app.yaml%02G%02" + md5 + "%02" + tenant + "%01")
                        .header("Long-Pulling-Timeout", Integer.toString(millis)).header("Client-AppName", "canary"))
                .body();
    }

    private HttpResponse<String> publish(String content, String more) {
        return call("POST", V1, "&content=" + URLEncoder.encode(content, StandardCharsets.UTF_8) + more);
    }

    private HttpResponse<String> call(String method, String path, String more) {
        return send(request(method, path, "group=G&dataId=app.yaml" + more));
    }

    private HttpRequest.Builder request(String method, String path, String query) {
        return HttpRequest
                .newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.NACOS) + "/nacos" + path + "?tenant="
                        + tenant + "&" + query))
                .timeout(PATIENCE).header("accessToken", token).method(method, BodyPublishers.noBody());
    }

    private String at(HttpResponse<String> response, String pointer) {
        return read(response, JsonNode.class).requiredAt(pointer).asString();
    }
}
