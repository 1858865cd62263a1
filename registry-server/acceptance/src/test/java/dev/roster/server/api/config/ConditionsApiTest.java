package dev.roster.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.config.ConfigItem;
import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code If-Match} and {@code If-None-Match} make of a change. */
class ConditionsApiTest extends ServerTest {
    private static final String CONFIGS = "/api/v1/namespaces/conditions/configs";

    /** Conditions as RFC 9110, sections 13.1.1 and 13.1.2, has them, on an item at version 2. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            If-Match      | *                          | 200
            If-Match      | "2"                        | 200
            If-Match      | "2-masked"                 | 200
            If-Match      | "1", "2"                   | 200
            If-Match      | , "1",, W/"7" , "2",       | 200
            If-Match      | "1", "3"                   | 412
            If-Match      | W/"2"                      | 412
            If-Match      | W/"2", "1"                 | 412
            If-Match      | "x"                        | 412
            If-Match      | "0"                        | 412
            If-Match      | "9999999999999999999"      | 412
            If-None-Match | *                          | 412
            If-None-Match | "2"                        | 412
            If-None-Match | W/"2"                      | 412
            If-None-Match | "1", W/"2"                 | 412
            If-None-Match | "1"                        | 200
            """)
    void publishesOnConditions(String header, String value, int status) {
        String path = CONFIGS + "/conditional-" + Integer.toHexString((header + value).hashCode());
        String body = "{\"format\":\"text\",\"content\":\"x\"}";
        put(path, null, body);
        put(path, "\"1\"", body);

        HttpResponse<String> answer = send(json(asAdmin(path).header(header, value), "PUT", body));

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(status == 200 ? read(answer, ConfigItem.class).version() : problem(answer).currentVersion())
                .isEqualTo(status == 200 ? 3L : 2L);
    }

    /** {@code If-Match: *} asks for something that is there, {@code If-None-Match} is content with nothing. */
    @Test
    void weighsConditionsOnWhatIsNotThere() {
        String body = "{\"format\":\"text\",\"content\":\"x\"}";
        String path = CONFIGS + "/not-there";
        for (String tags : List.of("*", "\"1\"", "\"1\", \"2\"")) {
            assertMismatch(put(path, tags, body), null);
        }
        assertThat(problem(send(asAdmin(path).header("If-Match", "*").DELETE())).code()).isEqualTo("config-not-found");
        assertThat(send(json(asAdmin(path).header("If-None-Match", "\"1\""), "PUT", body)).statusCode()).isEqualTo(201);
        assertThat(send(asAdmin(path).header("If-Match", "*").DELETE()).statusCode()).isEqualTo(204);

        assertMismatch(put(path, "*", body), null);
        assertMismatch(send(json(asAdmin(path + "/undelete").header("If-Match", "*"), "POST", "{}")), 2L);
        assertThat(
                send(json(asAdmin(path + "/undelete").header("If-Match", "\"1\", \"2\""), "POST", "{}")).statusCode())
                .isEqualTo(200);
        for (String sibling : List.of("details", "schema")) {
            String part = path + "/" + sibling;
            String change = sibling.equals("schema") ? "{\"schema\":\"{}\"}" : "{}";
            assertThat(send(json(asAdmin(part).header("If-Match", "*"), "PUT", change)).statusCode()).isEqualTo(200);
            assertThat(send(json(asAdmin(part).header("If-Match", "\"7\", \"1\""), "PUT", change)).statusCode())
                    .isEqualTo(200);
            assertThat(send(json(asAdmin(part).header("If-Match", "W/\"2\""), "PUT", change)).statusCode())
                    .isEqualTo(412);
        }
    }

    private HttpResponse<String> put(String path, String ifMatch, String body) {
        HttpRequest.Builder request = json(asAdmin(path), "PUT", body);
        return send(ifMatch == null ? request : request.header("If-Match", ifMatch));
    }

    private void assertMismatch(HttpResponse<String> response, Long current) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(412);
        Problem problem = problem(response);
        assertThat(problem.code()).isEqualTo("version-mismatch");
        assertThat(problem.currentVersion()).isEqualTo(current);
    }
}
