package dev.roster.system.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import tools.jackson.databind.json.JsonMapper;

/**
 * One caller asks too much of a member that has the memory of the image, one situation after another; each is a test. Meanwhile
 * somebody else looks up a service ten times a second: no lookup may fail, and the member must not end. How long lookups took is
 * printed, not judged: the machine has other work, too.
 */
@Tag("long")
class OneCallerIT {
    private static final String CHECK = "/api/v1/namespaces/x/configs/x/check";
    private static final int LOOKUPS = 20;

    private static RosterProcess server;
    private static OtherCaller other;
    private static HttpClient http;
    private static String reader;
    private static String editor;
    private static String admin;

    @BeforeAll
    static void startWithTheMemoryOfTheImage() {
        server = RosterProcess.builder().untunedJvm().jvmOptions("-Xmx614m", "-XX:+ExitOnOutOfMemoryError").build()
                .start().awaitReady();
        other = new OtherCaller(server);
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        reader = server.issueToken(Role.READER);
        editor = server.issueToken(Role.EDITOR);
        admin = server.issueToken(Role.ADMIN);
    }

    @AfterAll
    static void stop() {
        other.close();
        http.close();
        server.close();
    }

    @BeforeEach
    void begin() {
        other.begin();
    }

    @AfterEach
    void nobodyElseHasNoticed(TestInfo situation) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> other.count() >= LOOKUPS);
        System.out.println(situation.getDisplayName() + ": " + other.figures());
        assertThat(server.isRunning()).as(server.logTail()).isTrue();
        assertThat(other.failures()).isEmpty();
    }

    private static String bearer(String token) {
        return "Authorization: Bearer " + token + "\r\n";
    }

    private static HttpRequest.Builder request(String token, String path) {
        return HttpRequest.newBuilder(server.address().resolve(path)).header("Authorization", "Bearer " + token);
    }

    /**
     * Sends the same several times at once; returns the statuses. One caller's requests compute one after the other, and
     * those that wait longer than {@code roster.work.max-wait} are rejected. How many do depends on the machine, so these
     * are sent again, as a client would.
     */
    private static List<Integer> atOnce(int times, HttpRequest.Builder request) {
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            answers.add(http.sendAsync(request.build(), BodyHandlers.ofString()));
        }
        List<Integer> statuses = answers.stream().map(CompletableFuture::join)
                .filter(answer -> answer.statusCode() != 503
                        || !answer.body().contains("behind other expensive requests"))
                .map(HttpResponse::statusCode).toList();
        assertThat(statuses).as("the first request waits for none").isNotEmpty();
        return statuses.size() == times
                ? statuses
                : Stream.concat(statuses.stream(), atOnce(times - statuses.size(), request).stream()).toList();
    }

    private static HttpRequest.Builder check(String format, String content) {
        return request(reader, CHECK).header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(document(format, content)));
    }

    private static String document(String format, String content) {
        return "{\"format\":\"" + format + "\",\"content\":" + JsonMapper.shared().writeValueAsString(content) + "}";
    }

    @Test
    void sendsHalfOfManyBodies() throws IOException {
        try (HalfSent bodies = new HalfSent(server.address())) {
            for (int i = 0; i < 600; i++) {
                bodies.send(CHECK, bearer(reader) + "Content-Type: application/json\r\n",
                        "{\"format\":\"text\",\"content\":\"", 1_950_000);
            }
            assertThat(bodies.answers()).allMatch(answer -> answer.endsWith("503") || answer.endsWith("408"))
                    .anyMatch(answer -> answer.endsWith("503"));
        }
    }

    @Test
    void sendsHalfOfManyArchives() throws IOException {
        try (HalfSent archives = new HalfSent(server.address())) {
            for (int i = 0; i < 18; i++) {
                archives.send("/api/v1/namespaces/x/config-imports",
                        bearer(editor) + "Content-Type: application/octet-stream\r\n", "PK", 31 << 20);
            }
            assertThat(archives.answers()).allMatch(answer -> answer.endsWith("503") || answer.endsWith("408"))
                    .anyMatch(answer -> answer.endsWith("503"));
        }
    }

    @Test
    void sendsHalfOfManyFormsWithoutSigningIn() throws IOException {
        try (HalfSent forms = new HalfSent(server.address())) {
            for (int i = 0; i < 200; i++) {
                forms.send("/console/sign-in", "Content-Type: application/x-www-form-urlencoded\r\n", "username=",
                        3_900_000);
            }
            assertThat(forms.answers()).anyMatch(answer -> answer.endsWith("503"))
                    .noneMatch(answer -> answer.endsWith("500") || answer.endsWith("200"));
        }
    }

    @Test
    void checksHugeListsAtOnce() {
        assertThat(atOnce(6, check("yaml", "a: [" + "1,".repeat(500_000) + "1]"))).containsOnly(400);
        assertThat(atOnce(6, check("yaml", "a: [" + "1,".repeat(100_000) + "1]"))).containsOnly(200);
        assertThat(atOnce(6, check("toml", "a = " + "9".repeat(900_000)))).containsOnly(400);
    }

    @Test
    void setsASchemaWhoseReferencesMultiply() throws IOException, InterruptedException {
        StringBuilder schema = new StringBuilder("{\"$ref\":\"#/$defs/d0\",\"$defs\":{\"d25\":{}");
        for (int i = 0; i < 25; i++) {
            String next = "{\"$ref\":\"#/$defs/d" + (i + 1) + "\"}";
            schema.append(",\"d").append(i).append("\":{\"allOf\":[").append(String.join(",", next, next, next))
                    .append("]}");
        }
        String body = "{\"schema\":" + JsonMapper.shared().writeValueAsString(schema.append("}}").toString()) + "}";

        HttpResponse<String> answer = http.send(request(admin, "/api/v1/namespaces/x/configs/x/schema")
                .header("Content-Type", "application/json").PUT(BodyPublishers.ofString(body)).build(),
                BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("references that multiply");
    }
}
