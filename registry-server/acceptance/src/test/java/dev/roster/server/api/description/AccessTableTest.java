package dev.roster.server.api.description;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.fixture.RawConnection;
import dev.roster.server.fixture.RawConnection.Answer;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Who may do what: {@code access.txt} has every operation of the description, with the status that each of eight callers is answered.
 * Each caller works in a namespace of its own that was furnished alike, in the order of the table, so that those who may do something
 * find what they do it to. After a change of access the answers are in {@code target/access.txt}; read them before they become the
 * table.
 */
class AccessTableTest extends ServerTest {
    private static final String TABLE = "dev/roster/server/api/description/access.txt";
    private static final List<String> CALLERS = List.of("nobody", "reader", "application", "editor", "admin",
            "revoked", "team", "stranger");
    private static final String PASSWORD = "correct horse battery";

    /** What requests say that are not just the example: variables, parameters and headers, then the body. */
    private static final String REQUESTS = """
            PUT /api/v1/namespaces/{namespace}/services/{service}/instances/{id} | | {"host":"127.0.0.1","port":1,"ttl":"P1D","checks":[{"id":"alive","ttl":"P1D"}]}
            GET /api/v1/namespaces/{namespace}/configs/{item}/comparison | to=1
            POST /api/v1/namespaces/{namespace}/configs/{item}/rollback | If-Match=* | {"toVersion":1}
            POST /api/v1/namespaces/{namespace}/configs/{item}/undelete | item=deleted If-Match="2" | {}
            POST /api/v1/namespaces/{namespace}/config-changes | | {"changes":[{"name":"new","action":"publish","format":"text","content":"x"}]}
            POST /api/v1/namespaces/{namespace}/config-changes/preview | | {"changes":[{"name":"new","action":"publish","format":"text","content":"x"}]}
            POST /api/v1/namespaces/{namespace}/config-files | | ZIP
            POST /api/v1/namespaces/{namespace}/config-reads | | {"reads":[{"method":"GET","target":"/configs/orders"}]}
            POST /api/v1/namespaces/{namespace}/config-labels | | {"items":{"labeled":{"team":"shop"}}}
            POST /api/v1/namespaces/{namespace}/config-imports | id=run-CALLER | ZIP
            GET /api/v1/config-imports/{id} | id=run-CALLER
            POST /api/v1/namespaces/{namespace}/config-copies | | {"from":"access-source","conflict":"skip"}
            POST /api/v1/namespaces/{namespace}/config-promotions | | {"from":"access-source","items":["orders"],"preview":true}
            POST /api/v1/namespaces/{namespace}/config-metadata/{application} | | {"properties":[{"name":"a"}]}
            POST /api/v1/namespaces/{namespace}/config-metadata/{application}/supplied/files | | {"properties":[{"name":"a"}]}
            PUT /api/v1/namespaces/{namespace}/configs/{item}/schema | item=checked If-Match=*
            DELETE /api/v1/environments/{environment} | preview=true
            GET /api/v1/config-search | text=Hello
            POST /api/v1/environments/{environment}/copy | | {"from":"access-source","ttl":"P1D"}
            GET /api/v1/namespaces/{namespace}/configs/{item}/gray-releases/{version} | item=gray version=2
            POST /api/v1/namespaces/{namespace}/configs/{item}/gray-releases/{version}/actions | item=gray version=2 If-Match=*
            POST /api/v1/namespaces/{namespace}/configs/{item}/gray-releases | item=canary If-Match=*
            POST /api/v1/namespaces/{namespace}/change-sets/{changeSet}/actions | If-Match=* | {"action":"abandon"}
            PUT /api/v1/namespaces/{namespace}/publish-rules | If-Match=* | {"reviewRequired":false}
            POST /api/v1/namespaces/{namespace}/git/commits/{commit}/fetch | commit=9fceb02d0ae598e95dc970b74767f19372d61af8
            POST /api/v1/namespaces/{namespace}/git/check | | ZIP
            POST /api/v1/namespaces/{namespace}/git/webhook | | {}
            PUT /api/v1/users/{user} | user=access-new
            PUT /api/v1/namespaces/{namespace}/grants/{holder} | holder=user:admin | {"grants":[{"role":"reader"}]}
            GET /api/v1/namespaces/{namespace}/grants/{holder} | holder=user:admin
            GET /api/v1/grants/{holder} | holder=user:admin
            DELETE /api/v1/namespaces/{namespace}/grants/{holder} | holder=user:admin
            GET /api/v1/namespaces/{namespace}/access | role=reader
            PUT /api/v1/groups/{group} | group=access-new | {}
            DELETE /api/v1/groups/{group} | group=access-new
            POST /api/v1/namespaces/{namespace}/applications/{application}/tokens | | {"description":"x"}
            POST /api/v1/applications/{application}/retire | preview=true
            DELETE /api/v1/users/{user} | user=access-new
            POST /api/v1/tokens | | {"description":"own","ttl":"PT1H"}
            GET /api/v1/namespaces/{namespace}/barriers/{name} | name=standing
            PUT /api/v1/namespaces/{namespace}/counters/{name} | | {"value":7}
            DELETE /api/v1/namespaces/{namespace}/queues/{name}/items/{id} | id=1
            DELETE /api/v1/namespaces/{namespace}/queues/{name}/items/{id}/taking | id=2
            DELETE /api/v1/namespaces/{namespace}/keys | prefix=-
            PUT /api/v1/namespaces/{namespace}/keys/{path} | lease=keep
            DELETE /api/v1/cluster/members/{member} | member=nobody
            POST /api/v1/cluster/members/{member}/promote | member=nobody
            POST /api/v1/cluster/members | | {"id":"MEMBER"}
            PUT /api/v1/cluster/leader | | {"id":"MEMBER"}
            POST /api/v1/cluster/restore | confirm=replace-everything | no backup
            """;

    private final Description description = Description.read();
    private final JsonMapper json = new JsonMapper();

    @Test
    void answersEveryCallerAsTheTableSays() throws IOException {
        List<String> expected = new ClassPathResource(TABLE).getContentAsString(StandardCharsets.UTF_8).lines()
                .filter(line -> !line.startsWith("#") && !line.isBlank()).toList();
        List<String> operations = expected.stream().map(line -> line.replaceAll("\\s+[\\d ]+$", ""))
                .map(line -> line.replaceAll("\\s+", " ").replace(" /", " /api/v1/")).toList();
        assertThat(operations).as("operations of the table")
                .containsExactlyInAnyOrderElementsOf(description.operations().keySet());

        make("PUT", "/api/v1/namespaces/access-source/configs/copied", "{\"format\":\"text\",\"content\":\"x\"}");
        Map<String, StringBuilder> answers = new LinkedHashMap<>();
        operations.forEach(operation -> answers.put(operation, new StringBuilder(
                "%-6s %-86s".formatted(operation.split(" ")[0], operation.split(" ")[1].replace("/api/v1", "")))));
        List<String> refusals = new ArrayList<>();
        for (String name : CALLERS) {
            Map<String, String> values = furnish(name, "access-" + name);
            for (String operation : operations) {
                Answer answer = ask(operation, values);
                answers.get(operation).append(' ').append(answer.status());
                if (answer.status() >= 400 && answer.status() != 401 && answer.status() != 403) {
                    refusals.add(name + ": " + operation + " => " + answer.body());
                }
            }
        }

        List<String> actual = answers.values().stream().map(StringBuilder::toString).toList();
        Files.writeString(Path.of("target", "access.txt"),
                String.join("\n", actual) + "\n\n" + String.join("\n", refusals) + "\n");
        assertThat(actual).isEqualTo(expected);
    }

    /** A pattern gives as much in a production environment as no grant at all, whatever the environment is called. */
    @Test
    void deniesAPipelineEverythingInProduction() throws IOException {
        make("PUT", "/api/v1/namespaces/access-source/configs/copied-too", "{\"format\":\"text\",\"content\":\"x\"}");
        List<String> rows = new ClassPathResource(TABLE).getContentAsString(StandardCharsets.UTF_8).lines()
                .filter(line -> !line.startsWith("#") && !line.isBlank()).toList();
        for (String namespace : List.of("pr-main", "production")) {
            Map<String, String> values = furnish(namespace, namespace);
            make("PUT", "/api/v1/environments/" + namespace, "{\"production\":true}");
            JsonNode issued = make("POST", "/api/v1/tokens", """
                    {"description":"ci","pipeline":"ci-%s","grants":[{"namespace":"pr-*","grants":[{"role":"admin"}]},
                      {"namespace":"pro*","grants":[{"role":"admin"}]}]}""".formatted(namespace));
            values.put("credentials", "Bearer " + issued.get("secret").asString());
            assertThat(send(withToken(get("/api/v1/namespaces/pr-other/grants"), issued.get("secret").asString()))
                    .statusCode()).isEqualTo(200);
            List<String> allowed = new ArrayList<>();
            for (String row : rows) {
                String operation = row.replaceAll("\\s+[\\d ]+$", "").replaceAll("\\s+", " ").replace(" /",
                        " /api/v1/");
                Answer answer = ask(operation, values);
                boolean mayAsk = !row.endsWith(" 403") && !operation.contains("{namespace}")
                        && !operation.contains("{environment}");
                // The last column is the admin of another namespace; 401 there is the check of a webhook's signature.
                boolean denied = answer.status() == 403
                        || (answer.status() >= 400 && row.endsWith(" " + answer.status()));
                if (mayAsk ? answer.status() < 300 && answer.body().contains("\"" + namespace + "\"") : !denied) {
                    allowed.add(operation + " => " + answer.status() + " " + answer.body());
                }
            }
            assertThat(allowed).as(namespace).isEmpty();
            for (String path : List.of("/applications/orders/retire?namespace=",
                    "/applications/orders/undelete?namespace=")) {
                assertThat(send(
                        withToken(json(get("/api/v1" + path + namespace), "POST", ""), issued.get("secret").asString()))
                        .statusCode()).as(path).isEqualTo(403);
            }
        }
    }

    private Answer ask(String operation, Map<String, String> values) throws IOException {
        String[] special = REQUESTS.lines().filter(line -> line.startsWith(operation + " |")).findFirst()
                .orElse(operation + " |").split(" *\\| *", 3);
        Map<String, String> said = new HashMap<>(values);
        for (String pair : special[1].strip().split(" ")) {
            said.put(pair.split("=", 2)[0],
                    pair.substring(pair.indexOf('=') + 1).replace("CALLER", values.get("caller")));
        }
        ExampleRequest example = ExampleRequest.of(description, operation);
        String path = example.path();
        for (Map.Entry<String, String> variable : example.variables().entrySet()) {
            path = path.replace("{" + variable.getKey() + "}",
                    encode(said.getOrDefault(variable.getKey(), variable.getValue())));
        }
        Map<String, Map<String, Object>> parameters = description.parameters(description.operations().get(operation));
        String query = example.query().entrySet().stream()
                .filter(one -> said.containsKey(one.getKey())
                        || parameters.get("query " + one.getKey()).get("required") != null)
                .map(one -> one.getKey() + "=" + encode(said.getOrDefault(one.getKey(), one.getValue())))
                .collect(Collectors.joining("&"));
        byte[] body = body(example, special.length < 3 ? null : special[2], values);
        StringBuilder head = new StringBuilder(example.method()).append(' ').append(path)
                .append(query.isEmpty() ? "" : "?" + query).append(" HTTP/1.1\r\nHost: localhost\r\nContent-Length: ")
                .append(body.length).append("\r\n");
        if (example.mediaType() != null) {
            head.append("Content-Type: ").append(example.mediaType()).append("\r\n");
        }
        if (example.headers().containsKey("If-Match")) {
            head.append("If-Match: ").append(said.getOrDefault("If-Match", "*")).append("\r\n");
        }
        if (example.headers().containsKey("Roster-Session")) {
            head.append("Roster-Session: ").append(example.headers().get("Roster-Session")).append("\r\n");
        }
        if (values.containsKey("credentials")) {
            head.append("Authorization: ").append(values.get("credentials")).append("\r\n");
        }
        byte[] start = head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
        byte[] request = new byte[start.length + body.length];
        System.arraycopy(start, 0, request, 0, start.length);
        System.arraycopy(body, 0, request, start.length, body.length);
        try (RawConnection connection = new RawConnection(port(), PATIENCE)) {
            return connection.send(request);
        }
    }

    private byte[] body(ExampleRequest example, String special, Map<String, String> values) throws IOException {
        if ("ZIP".equals(special)) {
            return zip();
        }
        String text = special != null ? special : example.body() == null ? "" : json.writeValueAsString(example.body());
        return text.replace("MEMBER", values.get("member")).replace("5f1d0c7b9a3e2d44", values.get("session"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] zip() throws IOException {
        java.io.ByteArrayOutputStream archive = new java.io.ByteArrayOutputStream();
        try (java.util.zip.ZipOutputStream zip = new java.util.zip.ZipOutputStream(archive)) {
            zip.putNextEntry(new java.util.zip.ZipEntry("imported.yaml"));
            zip.write("a: 1\n".getBytes(StandardCharsets.UTF_8));
        }
        return archive.toByteArray();
    }

    /** Makes a caller, and what it finds in its namespace; returns what its requests say. */
    private Map<String, String> furnish(String name, String namespace) {
        Map<String, String> values = new HashMap<>(
                Map.of("caller", name, "namespace", namespace, "environment", namespace, "changeSet", "1"));
        String here = "/api/v1/namespaces/" + namespace;
        boolean granted = name.equals("team") || name.equals("stranger");
        String role = granted ? "none" : List.of("reader", "application", "editor").contains(name) ? name : "admin";
        make("PUT", "/api/v1/users/access-" + name, "{\"role\":\"" + role + "\",\"password\":\"" + PASSWORD + "\"}");
        if (granted) {
            String where = name.equals("team") ? here : "/api/v1/namespaces/access-elsewhere";
            make("PUT", where + "/grants/user:access-" + name, "{\"grants\":[{\"role\":\"admin\"}]}");
        }
        make("PUT", here + "/applications/orders", "{}");
        String caller = "Basic " + Base64.getEncoder()
                .encodeToString(("access-" + name + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));

        make("PUT", here + "/services/inventory/instances/inventory-0:8081",
                "{\"host\":\"127.0.0.1\",\"port\":1,\"ttl\":\"P1D\",\"checks\":[{\"id\":\"alive\",\"ttl\":\"P1D\"}]}");
        make("PUT", here + "/services/inventory/definition", "{\"owner\":\"team-a\"}");
        for (String item : List.of("orders", "deleted", "gray", "canary")) {
            make("PUT", here + "/configs/" + item, "{\"format\":\"yaml\",\"content\":\"greeting: Hello\\n\"}");
        }
        change("PUT", here + "/configs/orders", "{\"format\":\"yaml\",\"content\":\"greeting: Hey\\n\"}");
        change("DELETE", here + "/configs/deleted", "");
        change("POST", here + "/configs/gray/gray-releases",
                "{\"format\":\"yaml\",\"content\":\"a: 2\\n\",\"steps\":[{\"percentage\":1,\"bake\":\"PT1H\"}]}");
        make("PUT", here + "/configs/sealed", "{\"format\":\"properties\",\"content\":\"a={secret}b\\n\"}");
        make("POST", here + "/change-sets", "{\"title\":\"set\"}");
        change("PUT", here + "/change-sets/1/drafts/orders",
                "{\"action\":\"publish\",\"format\":\"text\",\"content\":\"x\"}");
        make("PUT", here + "/semaphores/nightly", "{\"limit\":3}");
        String other = make("POST", here + "/sessions", "{\"ttl\":\"PT1H\"}").get("id").asString();
        make("PUT", here + "/barriers/standing/arrivals/other", "{\"session\":\"" + other + "\",\"parties\":2}");

        values.put("lease", make("PUT", here + "/keys/leased?ttl=PT1H", "x").get("lease").asString());
        make("PUT", here + "/keys/-", "x");
        values.put("session", other);
        values.put("member", read(send(asAdmin("/api/v1/cluster")), JsonNode.class).get("member").asString());
        JsonNode token = read(send(json(get("/api/v1/tokens").header("Authorization", caller), "POST",
                "{\"description\":\"own\",\"ttl\":\"PT1H\"}")), JsonNode.class);
        values.put("token", token.at("/token/id").asString());
        if (!name.equals("reader") && !name.equals("stranger")) {
            values.put("session", read(send(json(get(here + "/sessions").header("Authorization", caller), "POST",
                    "{\"ttl\":\"PT1H\"}")), JsonNode.class).get("id").asString());
            for (int i = 0; i < 2; i++) {
                make("POST", here + "/queues/nightly/items", "{\"value\":\"x\"}");
                send(json(get(here + "/queues/nightly/take").header("Authorization", caller), "POST",
                        "{\"session\":\"" + values.get("session") + "\"}"));
            }
        }
        if (name.equals("revoked")) {
            send(asAdmin("/api/v1/tokens/" + values.get("token")).DELETE());
            values.put("credentials", "Bearer " + token.get("secret").asString());
        } else if (!name.equals("nobody")) {
            values.put("credentials", caller);
        }
        return values;
    }

    private JsonNode make(String method, String path, String body) {
        return done(path, send(json(asAdmin(path), method, body)));
    }

    private JsonNode change(String method, String path, String body) {
        return done(path, send(json(asAdmin(path).header("If-Match", "*"), method, body)));
    }

    private JsonNode done(String path, java.net.http.HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(path + ": " + answer.body()).isBetween(200, 299);
        return answer.body().isEmpty() ? json.createObjectNode() : read(answer, JsonNode.class);
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
