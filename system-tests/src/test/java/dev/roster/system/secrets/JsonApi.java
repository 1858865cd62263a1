package dev.roster.system.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls a server's API as one user, with nothing but JSON, so that a test also runs against other releases. */
record JsonApi(URI server, String authorization) {

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** A response. */
    @SuppressWarnings("ArrayRecordComponent")
    record Reply(int status, byte[] body) {

        boolean isOk() {
            return status < 300;
        }

        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        JsonNode json() {
            return JsonMapper.shared().readTree(body);
        }

        JsonNode required() {
            assertThat(status).as(this::text).isLessThan(300);
            return json();
        }
    }

    static JsonApi of(URI server, String user, String password) {
        return new JsonApi(server,
                "Basic " + Base64.getEncoder()
                        .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8)));
    }

    /** Creates a user, and returns calls with a token of that user. */
    JsonApi newUser(String name, String password, String role, boolean secrets) {
        call("PUT", "/users/" + name, Map.of("role", role, "password", password, "secrets", secrets)).required();
        return new JsonApi(server, "Bearer " + of(server, name, password)
                .call("POST", "/tokens", Map.of("description", "test", "secrets", secrets)).required().get("secret")
                .asString());
    }

    Reply get(String path) {
        return call("GET", path, new byte[0]);
    }

    /** Sends bytes as they are, and anything else as JSON. It replaces whichever version is current. */
    Reply call(String method, String path, Object body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.resolve("/api/v1" + path))
                .timeout(Duration.ofMinutes(1))
                .header("Authorization", authorization)
                .header("Content-Type", body instanceof byte[] ? "application/octet-stream" : "application/json")
                .method(method, HttpRequest.BodyPublishers
                        .ofByteArray(
                                body instanceof byte[] bytes ? bytes : JsonMapper.shared().writeValueAsBytes(body)));
        Reply reply = send(request);
        return reply.status == 428 ? send(request.header("If-Match", "*")) : reply;
    }

    private static Reply send(HttpRequest.Builder request) {
        HttpResponse<byte[]> response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
        return new Reply(response.statusCode(), response.body());
    }
}
