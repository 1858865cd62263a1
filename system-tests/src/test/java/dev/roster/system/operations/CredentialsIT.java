package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Credentials that are right are never called wrong, be it by a member that has lost its data and finds no other. */
@Tag("long")
class CredentialsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    @Test
    void areNotRefusedByAMemberThatCannotKnowThem() throws Exception {
        try (RosterCluster cluster = RosterCluster.start(3, builder -> builder.dataDirectory(newDirectory()))) {
            String password = cluster.adminPassword();
            String token = cluster.token();
            List<RosterProcess> members = cluster.members();
            RosterProcess alone = members.getFirst();
            assertThat(ask(alone, token).statusCode()).isEqualTo(200);

            members.stream().skip(1).forEach(RosterProcess::kill);
            assertThat(ask(alone, token).statusCode()).as("known without a leader").isEqualTo(200);
            HttpResponse<String> unknown = ask(alone, "rst_" + "A".repeat(43));
            assertThat(unknown.statusCode()).as(unknown.body()).isEqualTo(503);

            alone.kill();
            empty(alone.dataDirectory());
            alone.start();
            awaitAnswers(alone);
            for (int i = 0; i < 3; i++) {
                HttpResponse<String> answer = ask(alone, token);
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(503);
                assertThat(answer.body()).contains("\"no-leader\"",
                        "cannot verify the credentials now");
                assertThat(answer.headers().firstValue("Retry-After")).hasValue("2");
            }
            try (ConsoleVisitor visitor = new ConsoleVisitor(alone.address(), SSLContext.getDefault())) {
                HttpResponse<String> page = visitor.signIn("admin", password);
                assertThat(page.statusCode()).isEqualTo(503);
                assertThat(page.body()).contains("cannot check passwords at this moment");
                assertThat(page.headers().firstValue("Retry-After")).isPresent();
            }

            members.stream().skip(1).forEach(RosterProcess::start);
            members.forEach(RosterProcess::awaitReady);
            assertThat(ask(alone, token).statusCode()).as("with its data again").isEqualTo(200);
        }
    }

    private Path newDirectory() {
        try {
            return Files.createTempDirectory(folder, "data");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void empty(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).filter(file -> !file.equals(directory)).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void awaitAnswers(RosterProcess member) {
        await("it listens").atMost(PATIENCE).ignoreExceptions()
                .until(() -> get(member, "/actuator/health/liveness", "").statusCode() == 200);
    }

    private static HttpResponse<String> ask(RosterProcess member, String token) throws Exception {
        return get(member, "/api/v1/identity", "Bearer " + token);
    }

    private static HttpResponse<String> get(RosterProcess member, String path, String authorization) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(member.address() + path));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }
}
