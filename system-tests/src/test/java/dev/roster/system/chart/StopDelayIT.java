package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.client.ApiCall;
import dev.roster.test.RosterProcess;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What replaces the preStop hook before Kubernetes 1.30. */
@Tag("long")
class StopDelayIT {

    @Test
    void aMemberAcceptsConnectionsAndWritesAfterSigterm() {
        try (RosterProcess server = RosterProcess.builder().property("roster.deployment.stop-delay", "1h").build()) {
            server.start().awaitReady();
            try {
                ProcessHandle.of(server.pid()).orElseThrow().destroy();
                await().atMost(TestBed.PATIENCE).until(() -> server.log().contains("keeps serving for 3600000 ms"));

                server.client().api().tell(ApiCall.put("/namespaces/shop/configs/late")
                        .body(Map.of("format", "text", "content", "a")));

                assertThat(server.isRunning()).isTrue();
            } finally {
                server.kill();
            }
        }
    }
}
