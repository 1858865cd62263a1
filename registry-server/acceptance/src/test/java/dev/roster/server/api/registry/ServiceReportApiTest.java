package dev.roster.server.api.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.registry.ConcernKind;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceNeed;
import dev.roster.api.registry.ServiceReport;
import dev.roster.server.ServerTest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceReportApiTest extends ServerTest {
    private static final String NAMESPACE = "/api/v1/namespaces/service-report-test";

    @Test
    void tellsWhatNeedsAttentionPageByPage() {
        register("/services/a-well/instances/i", "up");
        register("/services/z-down/instances/i", "down");
        register("/services/y-down/instances/i", "down");

        ServiceReport first = report("?limit=1");
        assertThat(first.services()).extracting(ServiceHealth::name).containsExactly("y-down");
        assertThat(first.services().getFirst().concern()).satisfies(concern -> {
            assertThat(concern.kind()).isEqualTo(ConcernKind.NONE_UP);
            assertThat(concern.text()).isEqualTo("none of 1 is healthy");
        });
        assertThat(first.total()).isEqualTo(3);
        assertThat(first.count(ServiceNeed.ATTENTION)).isEqualTo(2);
        assertThat(first.count(ServiceNeed.ON_PURPOSE)).isZero();

        ServiceReport last = report("?limit=2&cursor=" + first.nextCursor());
        assertThat(last.services()).extracting(ServiceHealth::name).containsExactly("z-down", "a-well");
        assertThat(last.before()).isEqualTo(1);
        assertThat(last.nextCursor()).isNull();

        assertThat(report("?need=attention&sort=name&contains=Z-").services()).extracting(ServiceHealth::name)
                .containsExactly("z-down");
        assertThat(report("?service=a-well&service=z-down&service=down").services()).extracting(ServiceHealth::name)
                .containsExactly("z-down", "a-well");
        assertThat(report("?contains=z-dwn").similar()).contains("z-down");
    }

    @ParameterizedTest
    @CsvSource({"need=bad, need, 'one of attention, on_purpose, well'", "sort=size, sort, need or name",
            "cursor=MSB4, cursor, the nextCursor of the previous page"})
    void refusesWhatItDoesNotKnow(String query, String field, String expected) {
        HttpResponse<String> answer = send(asAdmin(NAMESPACE + "/service-report?" + query));

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(read(answer, Problem.class).detail()).contains(field, expected);
    }

    private ServiceReport report(String query) {
        HttpResponse<String> answer = send(asAdmin(NAMESPACE + "/service-report" + query));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return read(answer, ServiceReport.class);
    }

    private void register(String path, String status) {
        assertThat(send(json(asAdmin(NAMESPACE + path), "PUT",
                "{\"host\":\"10.0.0.1\",\"port\":1,\"persistent\":true,\"status\":\"" + status + "\"}"))
                .statusCode()).isIn(200, 201);
    }
}
