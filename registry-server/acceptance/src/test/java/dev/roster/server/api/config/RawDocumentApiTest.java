package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Publishes and reads documents without the JSON request around them. */
class RawDocumentApiTest extends ServerTest {
    private static final String CONFIGS = "/api/v1/namespaces/raw-api/configs/";
    private static final String FORM = "application/x-www-form-urlencoded";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            yaml       | application/yaml       | a: 5% ü&b=+
            properties | text/x-java-properties | a=5% ü&b=+
            json       | application/json       | {"a": "5% ü"}
            toml       | application/toml       | a = "5% ü"
            xml        | application/xml        | <html>5% ü</html>
            text       | text/plain             | <html>5% ü
            """)
    void keepsEveryByteAndTheFormat(String format, String type, String line) {
        String text = line + "\r\n";
        String query = "?format=" + format;
        for (HttpRequest.Builder request : List.of(put(format + query, FORM, text),
                put(format, null, text).header("If-Match", "\"1\""),
                put("named." + format.replace("text", "txt"), null, text),
                put("typed-" + format + (List.of("json", "text").contains(format) ? query : ""), type, text))) {
            JsonNode item = published(request);
            assertThat(item.get("format").asString()).isEqualTo(format);
            assertThat(item.get("content").asString()).isEqualTo(text);
        }
        // A repeated request must not get the cached JSON response.
        for (String accept : List.of("*/*", "*/*", "text/html")) {
            HttpResponse<String> raw = send(withToken(get(CONFIGS + format + "?raw"), adminToken())
                    .header("Accept", accept));
            assertThat(raw.body()).isEqualTo(text);
            assertThat(raw.headers().firstValue("Content-Type").orElseThrow())
                    .isEqualToIgnoringCase("text/plain;charset=utf-8");
            assertThat(raw.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
            assertThat(raw.headers().firstValue("ETag")).contains("\"2\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"format\": \"yaml\", \"content\": \"a: 1\"}", "'{format:yaml,content:a}'",
            "\uFEFF {\"comment\": \"x\",\n\"content\": \"a: 1\nb: 2\"}", "{\"format\": \"yaml\", \"contnet\": \"\"}"})
    void rejectsAJsonRequestWithoutItsMediaType(String body) {
        for (String type : Arrays.asList(null, FORM, "text/plain", "application/yaml")) {
            assertRejected(put("forgotten", type, body), 415, "Content-Type: application/json");
        }
        assertRejected(put("forgotten?format=yaml", "application/json", body), 415, "no query");
    }

    @Test
    void publishesAmbiguousJsonOnlyWithItsFormat() {
        String body = "{\"title\": \"a\", \"content\": \"b\"}";
        assertRejected(put("page", "application/json", body), 400, "format=json");
        assertThat(published(put("page?format=json", FORM, body)).get("content").asString()).isEqualTo(body);
    }

    @Test
    void decodesOtherEncodingsOrNamesTheByte() {
        byte[] latin = "a: ü".getBytes(StandardCharsets.ISO_8859_1);
        assertRejected(put("latin", FORM, latin), 400, "byte FC at line 1, column 4");
        assertRejected(put("latin?encoding=none", FORM, latin), 400, "windows-1252");
        for (HttpRequest.Builder request : List.of(put("latin?encoding=windows-1252", FORM, latin),
                put("charset", "text/plain; charset=ISO-8859-1", latin), put("marked", FORM, "\uFEFFa: ü"),
                put("wide", null, "\uFEFFa: ü".getBytes(StandardCharsets.UTF_16LE)))) {
            assertThat(published(request).get("content").asString()).isEqualTo("a: ü");
        }
        String xml = "<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?><a>ü</a>";
        assertThat(published(put("latin.xml", null, xml.getBytes(StandardCharsets.ISO_8859_1))).get("content")
                .asString()).isEqualTo(xml.replace("ISO-8859-1", "UTF-8"));
    }

    @Test
    void rejectsBadInputAndUnmetPreconditions() {
        published(put("guarded", FORM, "a: 1"));
        assertRejected(put("guarded", FORM, "a: 2"), 428, "If-Match");
        assertRejected(put("guarded", FORM, "a: 2").header("If-Match", "\"7\""), 412, "currentVersion");
        assertRejected(put("guarded", FORM, "a: 2").header("If-None-Match", "*"), 412, "currentVersion");
        assertRejected(put("bad", FORM, ""), 400, "empty");
        assertRejected(put("bad", FORM, "a=1\nb=2"), 400, "yaml");
        assertRejected(put("bad?format=ini", FORM, "a=1"), 400, "toml");
        assertRejected(put("bad?coment=x", FORM, "a: 1"), 400, "the nearest is comment");
        assertRejected(put("bad", "nonsense", "a: 1"), 415, "unsupported-media-type");
        published(put("large.txt", FORM, "{" + " ".repeat((1 << 20) - 1)));
        assertRejected(put("bad.txt", FORM, "x".repeat((1 << 20) + 1)), 400, "1048576");
        assertRejected(put("bad.txt", FORM, "x".repeat((2 << 20) + 1)), 413, "large");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            yaml       | `# Shop~retries: 2~`       | color: '#fff'
            yaml       | a: 1 # one~b: 2~           | {a: 1, b: 2}
            yaml       | ---~a: 1~                  | url: http://localhost/#top
            yaml       | a:~  b: 1~                 | a: "b: c"
            properties | a=1~b=2~                   | url=http://localhost:80/
            properties | ! Shop~a=1~                | color=#fff
            toml       | `# Shop~a = 1~`            | a = {b = 1, c = 2}
            text       | first~second~              | only~
            """)
    void rejectsAFileThatHasLostItsLineBreaks(String format, String lines, String oneLine) {
        String item = "joined-" + Integer.toHexString(lines.hashCode()) + "?format=" + format;
        published(put(item, FORM, lines.replace('~', '\n')));

        for (String type : List.of(FORM, "text/plain")) {
            assertRejected(put(item, type, lines.replace("~", "")).header("If-Match", "\"1\""), 400, "--data-binary");
        }
        published(put(item, FORM, oneLine.replace('~', '\n')).header("If-Match", "\"1\""));
    }

    @Test
    void rejectsAPartOfAnUpload() {
        published(put("resumed", null, "pool: 10\ntimeout: 2s\n"));

        assertRejected(put("resumed", null, "timeout: 2s\n").header("If-Match", "\"1\"").header("Content-Range",
                "bytes 9-20/21"), 400, "Content-Range");
        assertRejected(asAdmin(CONFIGS.replace("configs", "keys") + "resumed").PUT(BodyPublishers.ofString("tail"))
                .header("Content-Range", "bytes 9-12/13"), 400, "Content-Range");
        assertThat(send(asAdmin(CONFIGS + "resumed?raw")).body()).isEqualTo("pool: 10\ntimeout: 2s\n");
    }

    @Test
    void rejectsCrossSiteAndAnonymousRequests() {
        HttpRequest.BodyPublisher body = BodyPublishers.ofString("a: 1");
        assertRejected(put("csrf", FORM, "a: 1").header("Sec-Fetch-Site", "cross-site"), 403, "cross-site-request");
        assertRejected(put("csrf", null, "a: 1").header("Origin", "null"), 403, "cross-site-request");
        assertRejected(put("csrf?_method=PUT", "text/plain", "").POST(body), 405, "method-not-allowed");
        assertRejected(asAdmin(CONFIGS + "csrf").POST(body), 415, "no Content-Type");
        assertRejected(get(CONFIGS + "csrf").PUT(body), 401, "unauthenticated");
    }

    @Test
    void keepsSecretsOnARoundTrip() {
        published(put("secret?format=properties", FORM, "password={secret}hunter2\n"));
        HttpResponse<String> masked = send(withToken(get(CONFIGS + "secret?raw"), adminToken()));
        assertThat(masked.body()).startsWith("password=").doesNotContain("hunter2");
        assertThat(masked.headers().firstValue("Cache-Control").orElseThrow()).contains("no-store");
        String cipher = send(asAdmin(CONFIGS + "secret?raw&secrets=cipher")).body();
        published(put("secret", null, cipher).header("If-Match", "*"));
        assertThat(send(asAdmin(CONFIGS + "secret?raw&secrets=cipher")).body()).isEqualTo(cipher);
    }

    @Test
    void requiresReviewAndIsAudited() {
        String namespace = "/api/v1/namespaces/raw-review";
        send(json(asAdmin(namespace + "/publish-rules"), "PUT", "{\"reviewRequired\":true}"));
        HttpRequest.BodyPublisher body = BodyPublishers.ofString("a: 1");
        assertThat(problem(send(asAdmin(namespace + "/configs/a").PUT(body))).code()).isEqualTo("review-required");
        assertThat(published(asAdmin(namespace + "/configs/a?emergency=Down&comment=f%C3%BCr+x").PUT(body))
                .get("comment").asString()).isEqualTo("für x");
        Awaitility.await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(send(asAdmin("/api/v1/audit?target=raw-review")).body())
                        .contains("\"config.publish\"", "\"config.publish-emergency\""));
    }

    private HttpRequest.Builder put(String item, String type, String body) {
        return put(item, type, body.getBytes(StandardCharsets.UTF_8));
    }

    private HttpRequest.Builder put(String item, String type, byte[] body) {
        HttpRequest.Builder request = asAdmin(CONFIGS + item).PUT(BodyPublishers.ofByteArray(body));
        return type == null ? request : request.header("Content-Type", type);
    }

    private JsonNode published(HttpRequest.Builder request) {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as(response::body).isIn(200, 201);
        return read(response, JsonNode.class);
    }

    private static void assertRejected(HttpRequest.Builder request, int status, String text) {
        HttpResponse<String> response = send(request);
        assertThat(response.body()).containsIgnoringCase(text);
        assertThat(response.statusCode()).isEqualTo(status);
    }
}
