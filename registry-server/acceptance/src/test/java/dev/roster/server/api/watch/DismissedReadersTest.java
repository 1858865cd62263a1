package dev.roster.server.api.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.IssuedToken;
import dev.roster.server.ServerTest;
import dev.roster.server.api.watch.EventReader.Event;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever goes on for somebody ends when they may no longer do what they might when it began. */
class DismissedReadersTest extends ServerTest {
    private static final String ROOT = "/api/v1/namespaces/dismissed";
    private static final String PASSWORD = "correct horse battery";

    /** Far less than requests wait by themselves. */
    private static final Duration SOON = Duration.ofSeconds(15);

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void endsTheStreamBeforeAnotherSecretIsTold(String name, boolean byToken, String method, String path, String body)
            throws Exception {
        user(name, "application", true);
        IssuedToken token = token(name);
        publish(name, null, "before");

        HttpRequest.Builder request = byToken
                ? withToken(get("/api/v1/watch"), token.secret())
                : as(get("/api/v1/watch"), name, PASSWORD);
        try (EventReader events = watch(request, name)) {
            assertThat(events.next(PATIENCE).data()).contains("pw=before");

            HttpResponse<String> dismissed = send(
                    json(asAdmin(path.replace("TOKEN", token.token().id())), method, body));
            assertThat(dismissed.statusCode()).isBetween(200, 204);
            publish(name, "\"1\"", "after");

            Event event = events.next(SOON);
            while (event != Event.END) {
                assertThat(event.data()).doesNotContain("pw=after");
                event = events.next(SOON);
            }
        }
    }

    static Stream<Arguments> endsTheStreamBeforeAnotherSecretIsTold() {
        return Stream.of(Arguments.of("dismissed-token", true, "DELETE", "/api/v1/tokens/TOKEN", ""),
                Arguments.of("dismissed-user", true, "DELETE", "/api/v1/users/dismissed-user", ""),
                Arguments.of("dismissed-secrets", true, "PUT", "/api/v1/users/dismissed-secrets",
                        "{\"secrets\":false}"),
                Arguments.of("dismissed-role", true, "PUT", "/api/v1/users/dismissed-role", "{\"role\":\"reader\"}"),
                Arguments.of("dismissed-password", false, "PUT", "/api/v1/users/dismissed-password",
                        "{\"password\":\"another horse battery\"}"));
    }

    @Test
    void endsTheStreamWhenAGrantIsTakenAway() throws Exception {
        user("dismissed-grant", "none", true);
        String grants = ROOT + "/grants/user:dismissed-grant";
        assertThat(send(json(asAdmin(grants), "PUT", "{\"grants\":[{\"role\":\"reader\"}]}")).statusCode())
                .isEqualTo(200);
        publish("dismissed-grant", null, "before");

        try (EventReader events = watch(as(get("/api/v1/watch"), "dismissed-grant", PASSWORD), "dismissed-grant")) {
            assertThat(events.next(PATIENCE).data()).contains("pw=before");
            assertThat(send(asAdmin(grants).DELETE()).statusCode()).isEqualTo(204);
            publish("dismissed-grant", "\"1\"", "after");

            Event event = events.next(SOON);
            while (event != Event.END) {
                assertThat(event.data()).doesNotContain("pw=after");
                event = events.next(SOON);
            }
        }
    }

    @Test
    void goesOnWhenTheReaderMayDoMore() throws Exception {
        user("promoted", "application", true);
        IssuedToken token = token("promoted");
        publish("promoted", null, "before");

        try (EventReader events = watch(withToken(get("/api/v1/watch"), token.secret()), "promoted")) {
            events.next(PATIENCE);
            send(json(asAdmin("/api/v1/users/promoted"), "PUT", "{\"role\":\"editor\"}"));
            publish("promoted", "\"1\"", "after");

            assertThat(events.next(PATIENCE).data()).contains("pw=after");
        }
    }

    @Test
    void answersWhoWaitsForAService() {
        user("dismissed-poll", "application", false);
        IssuedToken token = token("dismissed-poll");
        String path = ROOT + "/services/quiet";
        send(json(asAdmin(path + "/instances/i1"), "PUT", "{\"host\":\"10.0.0.1\",\"port\":8080,\"ttl\":\"PT1H\"}"));
        String tag = send(withToken(get(path), token.secret())).headers().firstValue("ETag").orElseThrow();

        assertDismissed(token, withToken(get(path + "?wait=PT25S"), token.secret()).header("If-None-Match", tag));
    }

    @Test
    void answersWhoWaitsForALock() {
        user("dismissed-claim", "application", false);
        IssuedToken token = token("dismissed-claim");
        String holder = session(asAdmin(ROOT + "/sessions"));
        String waiting = session(withToken(get(ROOT + "/sessions"), token.secret()));
        String lock = ROOT + "/locks/wanted/claims/";
        send(json(asAdmin(lock + "one"), "PUT", "{\"session\":\"" + holder + "\"}"));

        assertDismissed(token, json(withToken(get(lock + "two?wait=PT25S"), token.secret()), "PUT",
                "{\"session\":\"" + waiting + "\"}"));
    }

    private void assertDismissed(IssuedToken token, HttpRequest.Builder request) {
        CompletableFuture<HttpResponse<String>> answer = CompletableFuture.supplyAsync(() -> send(request));
        Awaitility.await("it waits").during(Duration.ofMillis(500)).atMost(PATIENCE).until(() -> !answer.isDone());

        send(asAdmin("/api/v1/tokens/" + token.token().id()).DELETE());

        assertThat(answer).succeedsWithin(SOON)
                .satisfies(response -> assertThat(response.statusCode()).isEqualTo(401));
    }

    private String session(HttpRequest.Builder request) {
        return send(json(request, "POST", "{\"ttl\":\"PT1M\"}")).body().replaceAll(".*\"id\":\"([^\"]*)\".*", "$1");
    }

    private void user(String name, String role, boolean secrets) {
        String body = "{\"role\":\"%s\",\"password\":\"%s\",\"secrets\":%s}".formatted(role, PASSWORD, secrets);
        assertThat(send(json(asAdmin("/api/v1/users/" + name), "PUT", body)).statusCode()).isEqualTo(201);
    }

    private IssuedToken token(String user) {
        return read(send(json(as(get("/api/v1/tokens"), user, PASSWORD), "POST",
                "{\"description\":\"a test\",\"secrets\":" + user.matches(".*(token|user|secrets|role|promoted)")
                        + "}")),
                IssuedToken.class);
    }

    private void publish(String item, String replaced, String secret) {
        HttpRequest.Builder request = json(asAdmin(ROOT + "/configs/" + item), "PUT",
                "{\"format\":\"properties\",\"content\":\"pw={secret}" + secret + "\\n\"}");
        assertThat(send(replaced == null ? request : request.header("If-Match", replaced)).statusCode())
                .isBetween(200, 201);
    }

    private static EventReader watch(HttpRequest.Builder request, String item) throws Exception {
        HttpResponse<InputStream> response = HttpClient.newHttpClient().send(json(request, "POST",
                "{\"configs\":[{\"namespace\":\"dismissed\",\"name\":\"" + item + "\"}]}").build(),
                BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return new EventReader(response.body());
    }
}
