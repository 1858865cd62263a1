package dev.roster.benchmarks.company;

import dev.roster.benchmarks.measure.HttpCalls;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls the API. Any response but a success throws.
 *
 * @param isOwnBuild whether the server is this build, which lacks no operation
 */
record Client(HttpCalls http, String authorization, boolean isOwnBuild) {
    static final JsonMapper JSON = JsonMapper.shared();

    Client withToken(String token) {
        return new Client(http, "Bearer " + token, isOwnBuild);
    }

    /** Returns a client with a new token of this user. */
    Client asUser(String name, String password) {
        Client user = new Client(http, "Basic "
                + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8)),
                isOwnBuild);
        return withToken(user.call("POST", "/tokens", Map.of("description", "laptop", "secrets", name.equals("admin")))
                .get("secret").asString());
    }

    /**
     * Prepares a request.
     *
     * @param method ends with {@code *} to replace whichever version is current
     * @param path below {@code /api/v1}, unless it begins with two slashes
     */
    HttpRequest.Builder request(String method, String path, @Nullable Object body) {
        HttpRequest.Builder request = http.request(path.startsWith("//") ? path.substring(1) : "/api/v1" + path)
                .header("Authorization", authorization);
        if (method.endsWith("*")) {
            request.header("If-Match", "*");
        }
        if (body != null) {
            request.header("Content-Type", body instanceof byte[] ? "application/octet-stream" : "application/json");
        }
        return request.method(method.replace("*", ""), switch (body) {
            case null -> BodyPublishers.noBody();
            case byte[] bytes -> BodyPublishers.ofByteArray(bytes);
            case String text -> BodyPublishers.ofString(text);
            default -> BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body));
        });
    }

    byte[] bytes(String method, String path, @Nullable Object body) {
        return http.send(request(method, path, body)).join().body();
    }

    JsonNode call(String method, String path, @Nullable Object body) {
        return json(bytes(method, path, body));
    }

    static JsonNode json(byte[] body) {
        return body.length > 0 && body[0] == '{' ? JSON.readTree(body) : JSON.missingNode();
    }

    /** Makes a call that an earlier release may lack. */
    void ifSupported(String method, String path, Object body) {
        try {
            call(method, path, body);
        } catch (CompletionException e) {
            if (isOwnBuild) {
                throw e;
            }
        }
    }

    /** Returns the current version of each item. */
    Map<String, Long> versions(String environment) {
        Map<String, Long> versions = new HashMap<>();
        String cursor = "";
        do {
            JsonNode page = call("GET",
                    "/namespaces/" + environment + "/configs?limit=1000"
                            + (cursor.isEmpty() ? "" : "&cursor=" + cursor),
                    null);
            page.path("items").forEach(item -> versions.put(item.get("name").asString(), item.get("version").asLong()));
            cursor = page.path("nextCursor").asString("");
        } while (!cursor.isEmpty());
        return versions;
    }

    /** Concurrent writes share a disk sync. */
    static <T> void inParallel(List<T> all, Consumer<T> work) {
        all.stream().gather(Gatherers.mapConcurrent(16, one -> {
            work.accept(one);
            return one;
        })).forEach(_ -> {});
    }

    static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
