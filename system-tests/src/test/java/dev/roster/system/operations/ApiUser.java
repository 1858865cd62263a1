package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A user's calls to one member. Paths are below {@code /api/v1/}, and bodies are written with ' for ". */
record ApiUser(URI server, String authorization) {
    static final String INSTANCE = "{'host': '127.0.0.1', 'port': 9, 'ttl': 'PT1H'}";

    private static final String PASSWORD = "correct horse battery";
    private static final Pattern CSRF = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]*)\"");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static ApiUser withToken(URI server, String token) {
        return new ApiUser(server, "Bearer " + token);
    }

    ApiUser at(URI member) {
        return new ApiUser(member, authorization);
    }

    /** Creates an editor who can {@link #signIn}. */
    ApiUser newEditor(String name) {
        ok("PUT", "users/" + name, "{'role': 'editor', 'password': '" + PASSWORD + "'}", 0);
        return new ApiUser(server,
                "Basic " + Base64.getEncoder()
                        .encodeToString((name + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8)));
    }

    /** Creates an application, and returns its token. */
    String newApplication(String namespace, String name) {
        String path = "namespaces/" + namespace + "/applications/" + name;
        ok("PUT", path, "{}", 0);
        return ok("POST", path + "/tokens", "{'description': 'test'}", 0).path("secret").asString();
    }

    /** Signs an editor in to the console, in a new browser. */
    boolean signIn(String name) {
        try (HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
            URI page = server.resolve("/console/sign-in");
            String csrf = CSRF.matcher(send(browser, HttpRequest.newBuilder(page)).body()).results().findFirst()
                    .orElseThrow().group(1);
            String form = "username=" + name + "&password=" + URLEncoder.encode(PASSWORD, StandardCharsets.UTF_8)
                    + "&_csrf=" + csrf;
            return send(browser,
                    HttpRequest.newBuilder(page).header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(BodyPublishers.ofString(form)))
                    .headers().firstValue("Location")
                    .filter(target -> !target.contains("sign-in")).isPresent();
        }
    }

    /** @param item such as {@code prod/configs/orders} */
    HttpResponse<String> publish(String item, String format, String content, long seen) {
        return send("PUT", "namespaces/" + item, "{'format': '" + format + "', 'content': '" + content + "'}", seen);
    }

    void publishFlag(String namespace) {
        assertThat(publish(namespace + "/configs/roster.flags.orders", "json",
                "{'flags': {'f': {'state': 'ENABLED', 'variants': {'on': true, 'off': false}, 'defaultVariant': 'on'}}}"
                        .replace("'", "\\\""),
                0).statusCode()).isEqualTo(201);
    }

    void switchFlag(String namespace, boolean enabled) {
        ok("PUT", "namespaces/" + namespace + "/flag-sets/orders/flags/f/state", "{'enabled': " + enabled + "}", 0);
    }

    /** Applies a history policy of two versions, as the manual says, and checks that the preview was true. */
    void purge(String namespace) {
        String path = "namespaces/" + namespace + "/history-";
        ok("PUT", path + "policy", "{'maxVersions': 2}", 0);
        JsonNode preview = ok("GET", path + "purge", "", 0);
        assertThat(ok("POST", path + "purge", preview.toString(), 0).path("items")).isEqualTo(preview.path("items"));
    }

    /** Restores a backup of this user's server into another. */
    HttpResponse<String> restoreInto(ApiUser other) throws IOException, InterruptedException {
        byte[] backup = HTTP.send(HttpRequest.newBuilder(server.resolve("/api/v1/cluster/backup"))
                .header("Authorization", authorization).build(), BodyHandlers.ofByteArray()).body();
        return send(HTTP,
                HttpRequest.newBuilder(other.server.resolve("/api/v1/cluster/restore?confirm=replace-everything"))
                        .header("Authorization", other.authorization).header("Content-Type", "application/octet-stream")
                        .POST(BodyPublishers.ofByteArray(backup)));
    }

    JsonNode ok(String method, String path, String body, long seen) {
        HttpResponse<String> response = send(method, path, body, seen);
        assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isLessThan(300);
        return JsonMapper.shared().readTree(response.body());
    }

    /** @param seen the version for If-Match, 0 for none */
    HttpResponse<String> send(String method, String path, String body, long seen) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.resolve("/api/v1/" + path))
                .header("Authorization", authorization).header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
        return send(HTTP, seen > 0 ? request.header("If-Match", "\"" + seen + "\"") : request);
    }

    private static HttpResponse<String> send(HttpClient client, HttpRequest.Builder request) {
        try {
            return client.send(request.timeout(Duration.ofSeconds(60)).build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
