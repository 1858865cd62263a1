package dev.roster.server.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.api.security.User;
import dev.roster.server.ServerTest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class SecurityApiTest extends ServerTest {
    private static final String PASSWORD = "a password of eve";

    @Test
    void tellsTheAdminWhoItIs() {
        HttpResponse<String> response = send(asAdmin("/api/v1/identity"));

        // Others may have granted something to the admin here.
        assertThat(response.body())
                .startsWith("{\"name\":\"admin\",\"role\":\"admin\",\"everywhere\":\"admin\",\"grants\":[");
        assertThat(read(response, Identity.class).role()).isEqualTo(Role.ADMIN);
    }

    @Test
    void makesChangesAndDeletesAUser() {
        HttpResponse<String> made = put("/api/v1/users/maria",
                "{\"role\":\"reader\",\"password\":\"" + PASSWORD + "\"}");
        HttpResponse<String> changed = put("/api/v1/users/maria", "{\"role\":\"editor\"}");
        HttpResponse<String> listed = send(asAdmin("/api/v1/users?limit=1000"));
        HttpResponse<String> deleted = send(asAdmin("/api/v1/users/maria").DELETE());
        HttpResponse<String> again = send(asAdmin("/api/v1/users/maria").DELETE());

        assertThat(made.statusCode()).isEqualTo(201);
        assertThat(made.body()).doesNotContain("password");
        assertThat(changed.statusCode()).isEqualTo(200);
        assertThat(read(changed, User.class).role()).isEqualTo(Role.EDITOR);
        assertThat(listed.body()).contains("\"name\":\"maria\"");
        assertThat(deleted.statusCode()).isEqualTo(204);
        assertThat(deleted.body()).isEmpty();
        assertThat(revision(deleted)).isGreaterThan(revision(changed));
        assertThat(again.statusCode()).isEqualTo(404);
        assertThat(problem(again).code()).isEqualTo("user-not-found");
    }

    @Test
    void listsUsersInPages() {
        makeUser("page-a", "reader");
        makeUser("page-b", "reader");

        HttpResponse<String> first = send(asAdmin("/api/v1/users?limit=1"));
        String cursor = first.body().replaceAll(".*\"nextCursor\":\"([^\"]+)\".*", "$1");
        HttpResponse<String> second = send(asAdmin("/api/v1/users?limit=1&cursor=" + cursor));

        assertThat(second.statusCode()).as(second.body()).isEqualTo(200);
        assertThat(revision(second)).isEqualTo(revision(first));
        assertThat(second.body()).isNotEqualTo(first.body());
    }

    @Test
    void keepsTheLastAdmin() {
        // Others have made admins here as well.
        read(send(asAdmin("/api/v1/users?limit=1000")), JsonNode.class).get("items").forEach(user -> {
            String name = user.get("name").asString();
            if (user.path("role").asString("").equals("admin") && !name.equals("admin")) {
                // The response has a body if they have issued tokens for applications.
                assertThat(send(asAdmin("/api/v1/users/" + name).DELETE()).statusCode()).isIn(200, 204);
            }
        });

        Problem problem = problem(send(asAdmin("/api/v1/users/admin").DELETE()));

        assertThat(problem.status()).isEqualTo(409);
        assertThat(problem.code()).isEqualTo("conflict");
    }

    @Test
    void namesABadPasswordWithoutRepeatingIt() {
        HttpResponse<String> response = put("/api/v1/users/shorty", "{\"role\":\"reader\",\"password\":\"tooshort1\"}");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("\"field\":\"password\"", "12 to 200").doesNotContain("tooshort1");
    }

    @Test
    void saysWhichRoleIsNeeded() {
        makeUser("low", "reader");

        Problem problem = problem(send(as(get("/api/v1/users"), "low", PASSWORD)));

        assertThat(problem.status()).isEqualTo(403);
        assertThat(problem.code()).isEqualTo("forbidden");
        assertThat(problem.detail()).contains("admin").contains("reader");
    }

    @Test
    void makesUsesAndRevokesATokenAtOnce() {
        makeUser("tina", "editor");
        HttpResponse<String> made = send(json(as(get("/api/v1/tokens"), "tina", PASSWORD), "POST",
                "{\"description\":\"laptop\",\"role\":\"application\",\"ttl\":\"PT1H\"}"));
        IssuedToken issued = read(made, IssuedToken.class);
        HttpResponse<String> used = send(withToken(get("/api/v1/identity"), issued.secret()));
        HttpResponse<String> listed = send(withToken(get("/api/v1/tokens"), issued.secret()));
        HttpResponse<String> revoked = send(withToken(get("/api/v1/tokens/current"), issued.secret()).DELETE());
        HttpResponse<String> after = send(withToken(get("/api/v1/identity"), issued.secret()));

        assertThat(made.statusCode()).isEqualTo(201);
        assertThat(read(used, Identity.class))
                .isEqualTo(new Identity("tina", Role.APPLICATION, Role.APPLICATION, List.of()));
        assertThat(listed.body()).contains(issued.token().id(), "laptop").doesNotContain(issued.secret());
        assertThat(revoked.statusCode()).isEqualTo(204);
        assertThat(after.statusCode()).isEqualTo(401);
    }

    @Test
    void revokesByIdAsAnAdmin() {
        makeUser("otto", "reader");
        IssuedToken issued = read(send(
                json(as(get("/api/v1/tokens"), "otto", PASSWORD), "POST", "{\"description\":\"x\"}")),
                IssuedToken.class);

        HttpResponse<String> revoked = send(asAdmin("/api/v1/tokens/" + issued.token().id()).DELETE());

        assertThat(revoked.statusCode()).isEqualTo(204);
        assertThat(send(withToken(get("/api/v1/identity"), issued.secret())).statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({"/api/v1/tokens/nonsense, 400, invalid-argument", "/api/v1/tokens/current, 404, token-not-found",
            "/api/v1/tokens/0123456789abcdef, 404, token-not-found", "/api/v1/users/No%20Name, 400, invalid-argument"})
    void saysWhatItCannotDelete(String path, int status, String code) {
        HttpResponse<String> response = send(asAdmin(path).DELETE());

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(problem(response).code()).isEqualTo(code);
    }

    @Test
    void givesNoTokenARoleAboveItsMakers() {
        makeUser("nora", "reader");

        HttpResponse<String> response = send(json(as(get("/api/v1/tokens"), "nora", PASSWORD), "POST",
                "{\"description\":\"x\",\"role\":\"admin\"}"));

        assertThat(response.statusCode()).isEqualTo(403);
    }

    @Test
    void slowsDownGuessing() {
        makeUser("victim", "reader");
        ExecutorService guessers = Executors.newVirtualThreadPerTaskExecutor();
        for (int i = 0; i < 10; i++) {
            assertThat(send(as(get("/api/v1/identity"), "victim", "guess number " + i)).statusCode()).isEqualTo(401);
        }

        List<HttpResponse<String>> answers = Stream.generate(
                () -> CompletableFuture.supplyAsync(() -> send(as(get("/api/v1/identity"), "victim", "a guess")),
                        guessers))
                .limit(4).toList().stream().map(CompletableFuture::join).toList();

        assertThat(answers).filteredOn(answer -> answer.statusCode() == 429).isNotEmpty().allSatisfy(answer -> {
            assertThat(problem(answer).code()).isEqualTo("too-many-requests");
            assertThat(answer.headers().firstValue("Retry-After").map(Integer::parseInt))
                    .hasValueSatisfying(seconds -> assertThat(seconds).isBetween(1, 60));
        });
        guessers.close();
    }

    private void makeUser(String name, String role) {
        assertThat(put("/api/v1/users/" + name, "{\"role\":\"" + role + "\",\"password\":\"" + PASSWORD + "\"}")
                .statusCode()).isLessThan(300);
    }

    private HttpResponse<String> put(String path, String body) {
        return send(json(asAdmin(path), "PUT", body));
    }

    private static long revision(HttpResponse<String> response) {
        return Long.parseLong(response.headers().firstValue("Roster-Revision").orElseThrow());
    }

    @Test
    void refusesAPageOfAnotherSiteThatRidesOnAPasswordOfTheBrowser() {
        String path = "/api/v1/users/ridden";
        String body = "{\"role\":\"reader\",\"password\":\"" + PASSWORD + "\"}";

        HttpResponse<String> refused = send(json(asAdmin(path), "PUT", body).header("Sec-Fetch-Site", "cross-site"));

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(problem(refused).code()).isEqualTo("cross-site-request");
        assertThat(send(asAdmin("/api/v1/identity").header("Sec-Fetch-Site", "cross-site")).statusCode())
                .as("the page cannot read what comes").isEqualTo(200);
        assertThat(send(json(asAdmin(path), "PUT", body).header("Sec-Fetch-Site", "same-origin")).statusCode())
                .isEqualTo(201);
        IssuedToken token = read(send(json(as(get("/api/v1/tokens"), "ridden", PASSWORD), "POST",
                "{\"description\":\"x\"}")), IssuedToken.class);
        assertThat(send(withToken(get("/api/v1/tokens/current"), token.secret()).header("Sec-Fetch-Site", "cross-site")
                .DELETE()).statusCode()).as("no browser adds a token by itself").isEqualTo(204);
    }

    @Test
    void tellsWhatSomebodyWasGranted() {
        makeUser("grace", "none");
        put("/api/v1/groups/graces", "{\"members\":[\"grace\"]}");
        HttpResponse<String> made = put("/api/v1/namespaces/grants-a/grants/user:grace",
                "{\"grants\":[{\"role\":\"editor\",\"kind\":\"items\",\"name\":\"orders-*\"}]}");
        put("/api/v1/namespaces/grants-b/grants/group:graces", "{\"grants\":[{\"role\":\"reader\"}]}");

        HttpResponse<String> one = send(asAdmin("/api/v1/namespaces/grants-a/grants/user:grace"));
        HttpResponse<String> none = send(asAdmin("/api/v1/namespaces/grants-b/grants/user:grace"));
        HttpResponse<String> all = send(asAdmin("/api/v1/grants/user:grace"));
        HttpResponse<String> part = send(asAdmin("/api/v1/grants/user:grace?limit=1"));

        assertThat(one.body()).isEqualTo(made.body());
        assertThat(none.statusCode()).isEqualTo(404);
        assertThat(problem(none).code()).isEqualTo("holder-not-found");
        assertThat(all.body()).contains("\"holder\":\"user:grace\"", "\"holder\":\"group:graces\"");
        assertThat(part.body()).contains("\"holder\":\"user:grace\"").doesNotContain("group:graces");
        String cursor = part.body().replaceAll(".*\"nextCursor\":\"([^\"]+)\".*", "$1");
        assertThat(send(asAdmin("/api/v1/grants/user:grace?limit=1&cursor=" + cursor)).body())
                .contains("\"holder\":\"group:graces\"").doesNotContain("user:grace", "nextCursor");
    }

    @Test
    void storesAGrantOnAllKindsAsOnePerKind() {
        put("/api/v1/namespaces/grants-all/applications/orders", "{\"profiles\":[]}");
        String namespace = "/api/v1/namespaces/grants-all";
        String grants = namespace + "/grants/application:grants-all:orders";
        String all = "{\"role\":\"editor\",\"kind\":\"all\",\"name\":\"team-*\"}";

        assertThat(put(grants, "{\"grants\":[" + all + "]}").body()).doesNotContain("\"all\"");

        for (String kind : List.of("services", "items", "keys", "kv")) {
            String access = namespace + "/access?role=editor&kind=" + kind;
            assertThat(send(asAdmin(access + "&name=team-a")).body()).contains("editor " + kind + "/team-*");
            assertThat(send(asAdmin(access + "&name=other")).body()).contains("admin").doesNotContain(":orders");
        }
        for (String wrong : List.of(all.replace("team-*", "/team"), all.replace("team-*", "*"),
                "{\"role\":\"editor\",\"kind\":\"all\"}", "{\"role\":\"editor\",\"name\":\"team-*\"}")) {
            HttpResponse<String> rejected = put(grants, "{\"grants\":[" + all + "," + wrong + "]}");
            assertThat(rejected.statusCode()).as(wrong).isEqualTo(400);
            assertThat(rejected.body()).as(wrong).contains("grants[1].name");
        }
        assertThat(put(grants, "{\"grants\":[" + all.replace("editor", "admin") + "]}").body())
                .contains("grants[0].role");
    }

    @Test
    void changesOnlyGrantsAndGroupsThatWereSeen() {
        makeUser("gina", "none");
        String grants = "/api/v1/namespaces/grants-c/grants/user:gina";
        HttpResponse<String> first = put(grants, "{\"grants\":[{\"role\":\"reader\"}]}");
        HttpResponse<String> second = put(grants, "{\"grants\":[{\"role\":\"editor\"}]}");

        assertThat(problem(send(asAdmin(grants + "?revision=" + revision(first)).DELETE())).code())
                .isEqualTo("conflict");
        assertThat(send(asAdmin(grants + "?revision=" + revision(second)).DELETE()).statusCode()).isEqualTo(204);
        assertThat(put("/api/v1/groups/ginas", "{\"members\":[\"gina\"],\"revision\":0}").statusCode())
                .isEqualTo(200);
        assertThat(problem(put("/api/v1/groups/ginas", "{\"members\":[],\"revision\":0}")).code())
                .isEqualTo("conflict");
        assertThat(put("/api/v1/groups/ginas", "{\"members\":[\"gina@sso\"]}").body()).contains("members",
                "at the identity provider");
        assertThat(send(asAdmin("/api/v1/groups?limit=1000")).body()).contains("\"members\":[\"gina\"]");
    }
}
