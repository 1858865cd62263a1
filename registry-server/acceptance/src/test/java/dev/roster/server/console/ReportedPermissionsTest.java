package dev.roster.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Permissions;
import dev.roster.console.session.Rights;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** For random grants, patterns and token limits, the reported permissions predict which requests the API denies. */
class ReportedPermissionsTest extends ConsoleTest {
    private static final long SEED = Long.getLong("roster.permissions.seed", System.nanoTime());
    private static final int ROUNDS = Integer.getInteger("roster.permissions.rounds", 12);

    private static final List<String> SERVICES = List.of("orders", "orders-api", "ordersx", "stock");
    private static final List<String> ITEMS = List.of("orders", "orders-prod", "orders-api", "orders-api-prod",
            "orders-apix", "ordersx", "application", "application-prod", "roster.flags.orders", "roster.routing.orders",
            "roster.routing.stock", "stock");
    private static final List<String> KEYS = List.of("a/b", "a/", "ab", "é x/1");

    private final Random random = new Random(SEED);

    @Test
    void predictsWhatTheApiDenies() {
        register("orders-api", "one", "");
        String user = user(namespace + "-user", "none");
        List<String> wrong = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<String> named = grants();
            List<String> byPattern = round % 3 == 0 ? grants() : List.of();
            // The report names no application that the caller cannot see.
            named.add(grant("reader", "services", "orders-api"));
            call("PUT", "/grants/user:" + user, "{\"grants\":" + named + "}");
            send(json(asAdmin("/api/v1/namespaces/" + namespace + "*/grants/user:" + user), "PUT",
                    "{\"grants\":" + byPattern + "}"));
            String limit = round % 2 == 0
                    ? ""
                    : ",\"grants\":[{\"namespace\":\"" + namespace + "\",\"grants\":" + named.subList(1, named.size())
                            + "}]";
            HttpResponse<String> issued = send(json(as(get("/api/v1/tokens"), user, "correct horse battery"), "POST",
                    "{\"description\":\"test\"" + limit + "}"));
            assertThat(issued.statusCode()).as(issued.body()).isEqualTo(201);
            differences(read(issued, IssuedToken.class).secret())
                    .forEach(one -> wrong.add(one + " with " + named + ", by pattern " + byPattern + limit));
        }
        send(json(asAdmin("/api/v1/namespaces/" + namespace + "*/grants/user:" + user), "PUT", "{\"grants\":[]}"));

        assertThat(wrong).as("seed " + SEED).isEmpty();
    }

    /** Each request names a version or an instance that does not exist, so that it changes nothing. */
    private List<String> differences(String token) {
        Rights rights = new Rights(
                read(send(withToken(get("/api/v1/identity/permissions"), token)), Permissions.class));
        List<String> wrong = new ArrayList<>();
        Comparison compare = (permission, name, request) -> {
            boolean reported = name == null
                    ? rights.maySome(permission, namespace)
                    : rights.may(permission, namespace, name);
            HttpResponse<String> response = send(withToken(request, token));
            if (response.statusCode() == 400 || reported == (response.statusCode() == 403)) {
                wrong.add(permission + " on " + name + ": " + reported + ", but " + response.body());
            }
        };
        compare.of(Permission.READ_ITEMS, null, at("/configs"));
        compare.of(Permission.READ_SERVICES, null, at("/services"));
        for (String service : SERVICES) {
            String instance = "/services/" + service + "/instances/none";
            compare.of(Permission.READ_SERVICES, service, at(instance));
            compare.of(Permission.REGISTER_INSTANCES, service, json(at(instance + "/heartbeat"), "PUT", ""));
            compare.of(Permission.OPERATE_SERVICES, service, json(at(instance + "/override"), "PUT", "{\"weight\":1}"));
        }
        for (String item : ITEMS) {
            compare.of(Permission.READ_ITEMS, item, at("/configs/" + item));
            compare.of(Permission.EDIT_ITEMS, item, at("/configs/" + item).header("If-Match", "\"9\"").DELETE());
            compare.of(Permission.UNDO_IN_EMERGENCY, item,
                    json(at("/configs/" + item + "/rollback").header("If-Match", "\"9\""), "POST",
                            "{\"toVersion\":1,\"emergency\":\"test\"}"));
        }
        for (String key : KEYS) {
            String path = "/keys/"
                    + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
            compare.of(Permission.READ_KEYS, key, at(path));
            compare.of(Permission.WRITE_KEYS, key, at(path).DELETE());
        }
        return wrong;
    }

    private interface Comparison {
        void of(Permission permission, String name, HttpRequest.Builder request);
    }

    private HttpRequest.Builder at(String path) {
        return get("/api/v1/namespaces/" + namespace + path);
    }

    private List<String> grants() {
        return Stream.generate(this::randomGrant).limit(1 + random.nextInt(4)).collect(Collectors.toList());
    }

    private String randomGrant() {
        String role = any("reader", "application", "editor");
        return switch (random.nextInt(12)) {
            case 0 -> grant(any("reader", "application", "editor", "admin"), null, null);
            case 1, 2, 3 -> grant(role, "owner", any("orders", "orders", "orders-api", "stock"));
            case 4, 5 -> grant("editor", "on_call", any("orders", "orders", "stock", null));
            case 6, 7 -> grant(role, "services", any("orders", "orders*", "s*", null));
            case 8, 9 -> grant(role, "items", any("orders", "orders-*", "orders-api*", "roster.*", null));
            default -> grant(role, "kv", any("a/*", "a/", "a*", "%C3%A9%20x/*", null));
        };
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String grant(String role, String kind, String name) {
        return "{\"role\":\"" + role + (kind == null ? "" : "\",\"kind\":\"" + kind)
                + (name == null ? "" : "\",\"name\":\"" + name) + "\"}";
    }
}
