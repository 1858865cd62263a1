package dev.roster.system.secretstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterProcess;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The HTTP API of one member, without retries. */
record MemberApi(RosterProcess member, String token) {

    HttpResponse<String> call(String method, String path, String json, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(member.address().resolve(path))
                .timeout(LocalService.PATIENCE)
                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.sendAsync((headers.length == 0 ? request : request.headers(headers)).build(),
                    BodyHandlers.ofString()).join();
        }
    }

    String require(String method, String path, String json, String... headers) {
        HttpResponse<String> response = call(method, path, json, headers);
        assertThat(response.statusCode()).as(response::body).isBetween(200, 299);
        return response.body();
    }

    /** @param base the current version, 0 for a new item */
    void publish(String item, int base, String properties) {
        require("PUT", "/api/v1/namespaces/default/configs/" + item,
                LocalService.JSON.writeValueAsString(Map.of("format", "properties", "content", properties)),
                base == 0 ? "If-None-Match" : "If-Match", base == 0 ? "*" : "\"" + base + "\"");
    }

    /** Returns the body of the response, which may be a problem. */
    String read(String item) {
        return call("GET", "/api/v1/namespaces/default/configs/" + item + "?secrets=plain", "").body();
    }

    /** Returns the id of the new master key. */
    String rotateMasterKey() {
        JsonNode result = LocalService.JSON.readTree(require("POST", "/api/v1/secret-master-key/rotation", ""));
        assertThat(result.path("rewrapped").asInt()).isPositive();
        assertThat(result.path("remaining").asInt()).isZero();
        return result.path("masterKey").asString();
    }

    /** Signs in with the right to read secrets. */
    static MemberApi of(RosterProcess member, String adminPassword) {
        try (RosterClient admin = RosterClient.builder().address(member.address().toString())
                .credentials(Credentials.user("admin", adminPassword)).build()) {
            return new MemberApi(member,
                    admin.security().issueToken(new TokenRequest("test", Role.ADMIN, null, true, null, null)).secret());
        }
    }

    /** Returns a client that isolates items, as the starter's does. */
    RosterClient client() {
        return RosterClient.builder().address(member.address().toString()).credentials(Credentials.token(token))
                .isolateDeniedItems(true).build();
    }
}
