package dev.roster.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class LeavingFilterTest extends ServerTest {

    private static final String ITEM = "/api/v1/namespaces/leaving/configs/steady";

    @Test
    void refusesChangesAsNotDoneAndAnswersReads(@Autowired LeavingFilter filter) {
        HttpRequest.Builder publication = json(asAdmin(ITEM), "PUT", "{\"format\":\"text\",\"content\":\"a\"}");
        filter.setLeaving(true);
        try {
            HttpResponse<String> refused = send(publication);

            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.headers().firstValue("Retry-After")).hasValue("1");
            assertThat(problem(refused).outcome()).isEqualTo("not-done");
            assertThat(send(asAdmin(ITEM)).statusCode()).isEqualTo(404);
        } finally {
            filter.setLeaving(false);
        }
        assertThat(send(publication).statusCode()).isEqualTo(201);
    }
}
