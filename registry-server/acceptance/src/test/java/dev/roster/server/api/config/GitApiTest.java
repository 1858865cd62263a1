package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.GitRemark;
import dev.roster.api.config.GitStatus;
import dev.roster.server.ServerTest;
import dev.roster.server.fixture.git.GitHost;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitApiTest extends ServerTest {
    private static final String SECRET = "It's a Secret to Everybody";
    private static final String EVENT = "Hello, World!";
    private static final String SIGNATURE = "757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17";
    private static final AtomicInteger COUNTER = new AtomicInteger();

    private final String namespace = "git-api-" + COUNTER.incrementAndGet();
    private final String here = "/api/v1/namespaces/" + namespace;
    private final GitHost host = new GitHost();

    @BeforeEach
    void follow() {
        host.requirePassword("reader", "the-token");
        host.commit(Map.of("orders.yml", "a: 1"));
        HttpResponse<String> set = send(json(admin("/git"), "PUT",
                """
                {"url": "%s", "username": "reader", "password": "the-token", "webhookSecret": "%s", "pollInterval": "P1D"}"""
                        .formatted(host.httpUrl(), SECRET)));
        assertThat(set.body()).contains("\"hasPassword\":true").doesNotContain("the-token", SECRET);
        assertThat(fetch().failure()).isNull();
    }

    @AfterEach
    void stop() {
        assertThat(send(admin("/git").DELETE()).statusCode()).isEqualTo(204);
        host.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"X-Hub-Signature-256|sha256=" + SIGNATURE,
            "X-Gitea-Signature|" + SIGNATURE,
            "X-Hub-Signature|sha256=" + SIGNATURE, "X-Gitlab-Token|" + SECRET})
    void publishesAPushThatAWebhookProves(String header, String proof) {
        String pushed = host.commit(Map.of("orders.yml", "a: 2"));

        assertThat(callWebhook(header, proof + "0")).isEqualTo(401);
        assertThat(status().pending()).isFalse();
        assertThat(callWebhook(header, proof)).isEqualTo(204);

        await("the leader fetches by itself").atMost(PATIENCE).until(() -> status().commit().id().equals(pushed));
        assertThat(send(admin("/configs/orders")).body()).contains("a: 2", pushed);
    }

    @Test
    void refusesEditsAndSettingsThatHaveNotSeenTheLast() {
        String settings = "{\"url\": \"" + host.httpUrl() + "\"}";

        assertThat(problem(send(admin("/configs/orders").header("If-Match", "*").DELETE())).code())
                .isEqualTo("follows-git");
        assertThat(problem(send(json(admin("/git"), "PUT", settings))).currentVersion()).isOne();
        assertThat(
                read(send(json(admin("/git").header("If-Match", "\"1\""), "PUT", settings)), GitStatus.class).number())
                .isEqualTo(2);
    }

    @Test
    void keepsAllOrNothingUnlessAnUpdateNamesIt() {
        assertThat(status().allOrNothing()).isFalse();

        for (String more : List.of(", \"allOrNothing\": true}", "}")) {
            HttpResponse<String> set = send(
                    json(admin("/git").header("If-Match", "*"), "PUT", "{\"url\": \"" + host.httpUrl() + "\"" + more));
            assertThat(read(set, GitStatus.class).allOrNothing()).isTrue();
        }
    }

    @Test
    void holdsCommitsToTheSchemaOfAnItem() {
        HttpResponse<String> schema = send(json(admin("/configs/orders/schema"), "PUT", """
                {"schema": "{\\"properties\\": {\\"a\\": {\\"maximum\\": 5}}}"}"""));
        assertThat(schema.statusCode()).as(schema.body()).isLessThan(300);

        host.commit(Map.of("orders.yml", "b: 1\na: 9\n"));

        assertThat(fetch().failure().faults()).extracting(GitRemark::file, GitRemark::line)
                .containsExactly(tuple("orders.yml", 2));
    }

    @Test
    void theOverviewHasAFailedFetchOfANamespaceWithoutItems() {
        String empty = here + "-empty/git";
        send(json(asAdmin(empty), "PUT", "{\"url\": \"" + host.httpUrl() + "\"}"));
        try {
            send(asAdmin(empty + "/fetch").POST(BodyPublishers.noBody()));

            assertThat(send(asAdmin("/api/v1/overview?contains=" + namespace + "-empty")).body())
                    .contains("\"inNeed\":1", "\"cause\":\"unreachable\"");
        } finally {
            send(asAdmin(empty).DELETE());
        }
    }

    @ParameterizedTest
    @CsvSource({"items, null, true, true", "items, \"cart\", true, false", "services, null, false, false"})
    void theOverviewHasARejectedCommitWithinTheCallersGrants(String kind, String name, boolean listed, boolean named) {
        send(json(asAdmin("/api/v1/users/" + namespace), "PUT",
                "{\"role\": \"none\", \"password\": \"" + SECRET + "\"}"));
        send(json(admin("/grants/user:" + namespace), "PUT", """
                {"grants": [{"role": "reader", "kind": "%s", "name": %s}]}""".formatted(kind, name)));
        host.commit(Map.of("orders.yml", "b: c: d"));
        fetch();

        String overview = send(as(get("/api/v1/overview"), namespace, SECRET)).body();

        assertThat(overview).contains("\"inNeed\":" + (listed ? 1 : 0));
        assertThat(overview.contains("orders.yml")).as(overview).isEqualTo(named);
    }

    @Test
    void tellsTheAuditLogOfEachCommit() {
        String pushed = host.commit(Map.of("audited.yml", "a: 1"));

        fetch();

        await("entries are sealed in the background").atMost(PATIENCE).untilAsserted(() -> assertThat(
                send(withToken(get("/api/v1/audit?action=config.publish-commit"), adminToken())).body())
                .contains(pushed));
    }

    @Test
    void tellsTheAuditLogOfACallOfTheWebhook() {
        assertThat(callWebhook("X-Gitlab-Token", SECRET)).isEqualTo(204);

        await("entries are sealed in the background").atMost(PATIENCE).untilAsserted(() -> assertThat(
                send(withToken(get("/api/v1/audit?action=config.fetch-git&namespace=" + namespace), adminToken()))
                        .body())
                .containsOnlyOnce("(webhook)").doesNotContain(SECRET));
    }

    private int callWebhook(String header, String proof) {
        return send(json(get(here + "/git/webhook").header(header, proof), "POST", EVENT)).statusCode();
    }

    private GitStatus fetch() {
        return read(send(admin("/git/fetch").POST(BodyPublishers.noBody())), GitStatus.class);
    }

    private GitStatus status() {
        return read(send(admin("/git")), GitStatus.class);
    }

    private HttpRequest.Builder admin(String path) {
        return withToken(get(here + path), adminToken());
    }
}
