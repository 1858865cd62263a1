package dev.roster.server.api.coordination;

import dev.roster.api.coordination.CoordinationSession;
import dev.roster.server.ServerTest;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;
class ReasonApiTest extends ServerTest {
    private static final String BASE = "/api/v1/namespaces/reason-test";

    @Test
    void writesWhatIsDoneWithAReasonToTheAuditLog() {
        String session = read(
                send(json(asAdmin(BASE + "/sessions"), "POST", "{\"ttl\":\"PT10M\",\"name\":\"reports-1\"}")),
                CoordinationSession.class).id();
        send(json(asAdmin(BASE + "/locks/report/claims/a"), "PUT", "{\"session\":\"" + session + "\"}"));
        send(json(asAdmin(BASE + "/barriers/load/arrivals/a"), "PUT",
                "{\"parties\":2,\"session\":\"" + session + "\"}"));
        assertThat(send(asAdmin(BASE + "/locks/report/claims/a?reason=" + "x".repeat(201)).DELETE()).statusCode())
                .isEqualTo(400);
        assertThat(send(asAdmin(BASE + "/locks")).body()).contains("reports-1");
        assertThat(send(asAdmin(BASE + "/signs-of-life?session=" + session)).body()).contains(session, "silentFor");

        List.of("/locks/report/claims/a", "/barriers/load/arrivals/a", "/sessions/" + session)
                .forEach(path -> send(asAdmin(BASE + path + "?reason=hangs-since-noon").DELETE()));
        send(json(asAdmin(BASE + "/counters/runs?reason=hangs-since-noon"), "PUT", "{\"value\":7}"));

        Awaitility.await("entries join the chain a moment later").atMost(PATIENCE)
                .untilAsserted(() -> assertThat(send(asAdmin("/api/v1/audit?target=hangs-since-noon")).body())
                        .contains("lock.break", "barrier.break", "session.end", "counter.set"));
    }
}
