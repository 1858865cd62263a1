package dev.roster.server.api.description;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job's token is tried on every operation of the description, so a new operation cannot open to it unnoticed. */
class JobTokensTest extends ServerTest {

    private static final List<String> JOBS = List.of("backup", "metrics", "apply");

    private static String tokenOf(String job) {
        return job + "-0123456789abcdef0123456789abcdef";
    }

    @BeforeEach
    void writeTokens() throws IOException {
        for (String job : JOBS) {
            Files.writeString(JOB_TOKENS.resolve(job), tokenOf(job) + "\n");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            metrics | GET /actuator/prometheus 200
            backup  | GET /api/v1/cluster 200, GET /api/v1/cluster/backup 200
            apply   | POST /api/v1/manifests 200, POST /api/v1/manifests/preview 200
            """)
    void isValidOnlyForItsJob(String job, String allowed) {
        List<String> operations = new ArrayList<>(Description.read().operations().keySet());
        operations.addAll(List.of("GET /actuator/prometheus", "GET /actuator/metrics", "GET /actuator/info"));

        assertThat(operations.stream().map(operation -> operation + " " + ask(operation, tokenOf(job)).statusCode()))
                .filteredOn(result -> !result.endsWith(" 401")).containsExactlyInAnyOrder(allowed.split(", "));
        assertThat(send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(Protocol.CONSUL) + "/v1/snapshot"))
                .header("X-Consul-Token", tokenOf(job))).statusCode()).isEqualTo(403);
    }

    @Test
    void isReplacedAndRevokedWithItsFile() throws IOException {
        String scrape = "GET /actuator/prometheus";
        Files.writeString(JOB_TOKENS.resolve("metrics"), tokenOf("next"));
        assertThat(ask(scrape, tokenOf("metrics")).statusCode()).isEqualTo(401);
        assertThat(ask(scrape, tokenOf("next")).statusCode()).isEqualTo(200);

        Files.writeString(JOB_TOKENS.resolve("metrics"), "short");
        assertThat(problem(ask(scrape, "short")).detail()).contains("at least 32 characters");

        Files.delete(JOB_TOKENS.resolve("metrics"));
        assertThat(ask(scrape, tokenOf("next")).statusCode()).isEqualTo(401);
        assertThat(ask(scrape, adminToken()).statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> ask(String operation, String token) {
        String[] parts = operation.split(" ", 2);
        return send(json(withToken(get(parts[1].replaceAll("\\{\\w+}", "job-tokens")), token), parts[0],
                parts[1].contains("/manifests")
                        ? "{\"set\": \"job-tokens\", \"files\": {\"a.yaml\": \"groups: {}\"}}"
                        : ""));
    }
}
