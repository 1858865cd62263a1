package dev.roster.system.released;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads from a server, path by path, what people have stored there and what does not depend on the time. */
final class StoredState implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String ALL = "?limit=1000";

    private final HttpClient http = HttpClient.newHttpClient();
    private final URI server;
    private final String token;
    private final Map<String, JsonNode> answers = new TreeMap<>();

    private StoredState(URI server, String token) {
        this.server = server;
        this.token = token;
    }

    /** Returns the answers by path; those that were refused have the status of the refusal. */
    static Map<String, JsonNode> read(URI server, String token) throws IOException, InterruptedException {
        try (StoredState state = new StoredState(server, token)) {
            state.get("/users" + ALL);
            for (JsonNode namespace : state.get("/namespaces").path("items")) {
                state.readNamespace("/namespaces/" + segment(namespace));
            }
            state.get("/namespaces/default/counters/visits");
            state.get("/namespaces/default/queues/work");
            return state.answers;
        }
    }

    /**
     * Returns the answers about a namespace's keys, grants and applications, for which the oldest release has no
     * routes.
     */
    static Map<String, JsonNode> readKeysAndGrants(URI server, String token, String namespace)
            throws IOException, InterruptedException {
        try (StoredState state = new StoredState(server, token)) {
            String path = "/namespaces/" + namespace;
            for (String tree : List.of("keys", "etcd-v2", "consul", "zookeeper")) {
                state.get(path + "/keys" + ALL + "&tree=" + tree);
            }
            state.get(path + "/grants");
            state.get(path + "/applications");
            return state.answers;
        }
    }

    /** Returns the answers about the flags, the canary, the promotion marks and the manifests in the sample of 0.2.0. */
    static Map<String, JsonNode> readRolloutsAndManifests(URI server, String token)
            throws IOException, InterruptedException {
        try (StoredState state = new StoredState(server, token)) {
            for (String of : List.of("/flags", "/services/stock/canary", "/configs/orders/environment-specific")) {
                state.get("/namespaces/shop" + of);
            }
            // Only a preview shows which objects a set of manifests owns.
            String files = state.get("/manifests?namespace=team").toString();
            state.send("/manifests/preview", HttpRequest.newBuilder().header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(files)));
            return state.answers;
        }
    }

    /** Returns the answers about the blocks and the namespace {@code safe} in the sample of 0.3.0. */
    static Map<String, JsonNode> readSafeguards(URI server, String token) throws IOException, InterruptedException {
        try (StoredState state = new StoredState(server, token)) {
            state.get("/blocks");
            for (String of : List.of("/rollout-policy", "/secret-stores", "/secret-references", "/grants")) {
                state.get("/namespaces/safe" + of);
            }
            return state.answers;
        }
    }

    /** Returns one answer of what goes on by itself, such as the audit log. */
    static JsonNode ask(URI server, String token, String path) throws IOException, InterruptedException {
        try (StoredState state = new StoredState(server, token)) {
            return state.get(path);
        }
    }

    private void readNamespace(String namespace) throws IOException, InterruptedException {
        for (String of : List.of("/maintenance", "/history-policy", "/publish-rules", "/secret-keys")) {
            get(namespace + of);
        }
        for (JsonNode set : get(namespace + "/change-sets" + ALL).path("items")) {
            get(namespace + "/change-sets/" + segment(set.path("id")));
        }
        for (JsonNode service : get(namespace + "/services" + ALL).path("items")) {
            String path = namespace + "/services/" + segment(service.path("name"));
            get(path);
            get(path + "/definition");
        }
        for (JsonNode item : get(namespace + "/configs" + ALL).path("items")) {
            String path = namespace + "/configs/" + segment(item.path("name"));
            for (String of : List.of("", "/details", "/schema", "/gray-releases")) {
                get(path + of);
            }
            for (JsonNode version : get(path + "/versions" + ALL).path("items")) {
                get(path + "/versions/" + version.path("version").asString());
            }
        }
    }

    private static String segment(JsonNode name) {
        return URLEncoder.encode(name.asString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        return send(path, HttpRequest.newBuilder());
    }

    private JsonNode send(String path, HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.uri(server.resolve("/api/v1" + path))
                .header("Authorization", "Bearer " + token).build(), BodyHandlers.ofString());
        JsonNode answer = response.statusCode() == 200
                ? JSON.readTree(response.body())
                : JSON.createObjectNode().put("status", response.statusCode());
        if (answer instanceof ObjectNode object) {
            // The present one, which goes on with every write.
            object.remove("revision");
        }
        answers.put(path, answer);
        return answer;
    }

    /** Returns what the answers before have and those of now have not: what is new there does not count. */
    static List<String> missing(Map<String, JsonNode> before, Map<String, JsonNode> now) {
        List<String> missing = new ArrayList<>();
        before.forEach((path, answer) -> missing
                .addAll(missing(path, answer, now.getOrDefault(path, JSON.missingNode()))));
        return missing;
    }

    private static List<String> missing(String path, JsonNode before, JsonNode now) {
        List<String> missing = new ArrayList<>();
        if (before.isObject()) {
            before.properties().forEach(field -> missing
                    .addAll(missing(path + " " + field.getKey(), field.getValue(), now.path(field.getKey()))));
        } else if (before.isArray() && now.size() == before.size()) {
            for (int i = 0; i < before.size(); i++) {
                missing.addAll(missing(path + " " + i, before.get(i), now.get(i)));
            }
        } else if (!before.equals(now)) {
            missing.add(path + " was " + before + " and is " + now);
        }
        return missing;
    }

    @Override
    public void close() {
        http.close();
    }
}
