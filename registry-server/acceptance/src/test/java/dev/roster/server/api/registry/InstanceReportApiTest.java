package dev.roster.server.api.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.registry.ComponentHealth;
import dev.roster.api.registry.InstanceReport;
import dev.roster.server.ServerTest;
import java.net.http.HttpResponse;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstanceReportApiTest extends ServerTest {
    private static final String INSTANCE = "/api/v1/namespaces/instance-report-api/services/orders/instances/a";

    @Test
    void masksReasonsAndKeepsThemOutOfLookups() {
        assertThat(put("/report", "{}").statusCode()).isEqualTo(404);
        put("", "{\"host\":\"127.0.0.1\",\"port\":1,\"ttl\":\"PT10M\"}");
        assertThat(send(asAdmin(INSTANCE + "/report")).body()).isEqualTo("{}");

        assertThat(put("/report", """
                {"health": {"status": "DOWN", "components": [{"path": "ping", "status": "UP", "reason": "free=7"},
                  {"path": "db", "status": "DOWN", "reason": "no route to redis://app:s3cr3t@cache"}]}}""")
                .statusCode())
                .isEqualTo(204);

        assertThat(read(send(asAdmin(INSTANCE + "/report")), InstanceReport.class).health().components())
                .containsExactly(new ComponentHealth("db", "DOWN", "no route to redis://***@cache", false),
                        new ComponentHealth("ping", "UP", null, false));
        assertThat(send(asAdmin(INSTANCE)).body()).contains("\"status\":\"up\"").doesNotContain("no route");
        send(asAdmin(INSTANCE).DELETE());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"health":{}}                                             | health.status
            {"health":{"status":"UP","omitted":-1}}                   | health.omitted
            {"health":{"status":"UP","components":[{"status":"UP"}]}} | health.components.path
            {"health":{"status":"UP","components":[{"path":"db"}]}}   | health.components.status
            {"lookups":{"services":["a b"]}}                          | lookups.services
            {"lookups":{"services":[MANY]}}                           | lookups.services
            {"imports":{"items":[]}}                                  | imports.client
            {"imports":{"client":"c","items":["orders"]}}             | imports.items
            """)
    void namesTheFieldThatIsWrong(String body, String field) {
        HttpResponse<String> response = put("/report",
                body.replace("MANY", String.join(",", Collections.nCopies(101, "\"a\""))));

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(read(response, Problem.class).violations()).singleElement()
                .satisfies(violation -> assertThat(violation.field()).isEqualTo(field));
    }

    private HttpResponse<String> put(String path, String body) {
        return send(json(asAdmin(INSTANCE + path), "PUT", body));
    }
}
