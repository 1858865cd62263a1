package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A test in a namespace of its own, by users of its own. Bodies are written with ' for ". */
public abstract class NamespaceTest extends ServerTest {

    private static final String PASSWORD = "correct horse battery";
    private static final AtomicInteger COUNTER = new AtomicInteger();

    public final String namespace = "changes-" + COUNTER.incrementAndGet();

    /** A user's calls. A path is in the namespace, unless it begins with {@code /api}. */
    public final class User {
        public final String name;
        private final String token;
        private final String namespace;

        User(String name, String token, String namespace) {
            this.name = name;
            this.token = token;
            this.namespace = namespace;
        }

        public User in(String other) {
            return new User(name, token, other);
        }

        public String token() {
            return token;
        }

        public HttpResponse<String> call(String method, String path, String body) {
            HttpRequest.Builder request = withToken(
                    get(path.startsWith("/api") ? path : "/api/v1/namespaces/" + namespace + path), token);
            HttpResponse<String> response = send(json(request, method, body.replace('\'', '"')));
            return response.statusCode() == 428 ? send(request.header("If-Match", "*")) : response;
        }

        public JsonNode ok(String method, String path, String body) {
            HttpResponse<String> response = call(method, path, body);
            assertThat(response.statusCode()).as(response.body()).isLessThan(300);
            return JsonMapper.shared().readTree(response.body());
        }

        public JsonNode read(String path) {
            return ok("GET", path, "");
        }

        public int status(String method, String path, String body) {
            return call(method, path, body).statusCode();
        }

        public long publish(String item, String format, String content) {
            return ok("PUT", "/configs/" + item, "{" + document(format, content) + "}").get("version").asLong();
        }

        public String content(String item) {
            return read("/configs/" + item).get("content").asString();
        }

        public String masked(String item) {
            return read("/configs/" + item + "?secrets=masked").get("content").asString();
        }

        public long startGray(String item, String format, String content) {
            return ok("POST", "/configs/" + item + "/gray-releases",
                    "{" + document(format, content) + ", 'steps': [{'percentage': 10, 'bake': 'PT1H'}]}").get("version")
                    .asLong();
        }

        public long createSet() {
            return ok("POST", "/change-sets", "{'title': 'A change'}").get("id").asLong();
        }

        public void draft(long set, String item, String format, String content) {
            long base = JsonMapper.shared().readTree(call("GET", "/configs/" + item, "").body()).path("version")
                    .asLong(0);
            ok("PUT", "/change-sets/" + set + "/drafts/" + item,
                    "{'action': 'publish', 'baseVersion': " + base + ", " + document(format, content) + "}");
        }

        public HttpResponse<String> act(long set, String action) {
            return call("POST", "/change-sets/" + set + "/actions", "{'action': '" + action + "'}");
        }
    }

    public static String document(String format, String content) {
        return "'format': '" + format + "', 'content': "
                + JsonMapper.shared().writeValueAsString(content.replace('\'', '"'));
    }

    public static String flags(String first, String second) {
        String flag = "{'state': '%s', 'variants': {'on': true}, 'defaultVariant': 'on'}";
        return "{'flags': {'a': " + flag.formatted(first) + ", 'b': " + flag.formatted(second) + "}}";
    }

    public final User admin() {
        return new User("admin", adminToken(), namespace);
    }

    public final User user(String name, String role, boolean secrets, String... grants) {
        String full = name + "-" + namespace;
        admin().ok("PUT", "/api/v1/users/" + full,
                "{'role': '" + role + "', 'password': '" + PASSWORD + "', 'secrets': " + secrets + "}");
        if (grants.length > 0) {
            admin().ok("PUT", "/grants/user:" + full, "{'grants': [" + String.join(", ", grants) + "]}");
        }
        HttpResponse<String> token = send(json(as(get("/api/v1/tokens"), full, PASSWORD), "POST",
                "{\"description\": \"test\", \"secrets\": " + secrets + "}"));
        return new User(full, read(token, JsonNode.class).required("secret").asString(), namespace);
    }

    public final void requireReview() {
        admin().ok("PUT", "/publish-rules", "{'reviewRequired': true}");
    }

    /** Returns the state of a flag of the set {@code orders}, as OFREP evaluates it. */
    public final String evaluated(String flag) {
        JsonNode result = read(
                admin().call("POST", "/api/flags/" + namespace + "/orders/ofrep/v1/evaluate/flags/" + flag, "{}"),
                JsonNode.class);
        return result.path("errorCode").asString(result.path("reason").asString());
    }
}
