package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.system.walkthrough.SampleProcess;
import dev.roster.test.FreePorts;
import dev.roster.test.JavaCommand;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** A real controller whose Kubernetes is unreachable. It never leads, so the test sends the report of a former leader. */
@Tag("long")
class ControllerAlertsIT {
    @TempDir
    private Path directory;

    @Test
    @Provokes({"RosterControllerSilent", "RosterControllerFailing", "RosterControllerDown"})
    void aControllerFailsAndThenStopsReporting(TestInfo test) throws IOException {
        Tools.require("prometheus");
        try (var server = RosterProcess.builder().build().start().awaitReady();
                var admin = new Calls(server.issueToken(Role.ADMIN));
                var prometheus = new Prometheus(directory.resolve("prometheus"), admin.token(), List.of(server))) {
            int port = FreePorts.next();
            Process controller = startController(server, admin.token(), port);
            try {
                prometheus.evaluate(Rules.faster());
                prometheus.awaitEvaluation();
                assertThat(prometheus.ever("ALERTS{alertname=~'RosterController.*'}")).isEmpty();

                prometheus.awaitFiring("RosterControllerFailing", () -> assertThat(admin.send(server.address(), "PUT",
                        "/api/v1/namespaces/default/controllers/east", """
                        {"replica": "a", "problems": ["Export of web: denied"]}""").statusCode()).isLessThan(300));
                prometheus.scrapeController(port, List.of(server));
                prometheus.awaitFiring("RosterControllerSilent");
                prometheus.awaitFiring("RosterControllerDown");
                assertThat(prometheus.ever("roster_controller_connected{job='roster-controller'} == 1")).isNotEmpty();
                assertThat(prometheus.now(new Dashboard().query("Kubernetes controllers") + " == 1")).singleElement()
                        .satisfies(series -> assertThat(series.at("/metric/state").asString()).isEqualTo("silent"));
                prometheus.assertSawWhatIsClaimedBy(test);
            } finally {
                Processes.kill(controller);
            }
        }
    }

    private Process startController(RosterProcess server, String token, int port) throws IOException {
        Files.writeString(directory.resolve("token"), token);
        ProcessBuilder process = new ProcessBuilder(
                JavaCommand.ofController(SampleProcess.jar("kubernetes-controller"))).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(directory.resolve("controller.log").toFile());
        process.environment().put("ROSTER_CONTROLLER_SETTINGS", """
                {"cluster": "east", "namespace": "infra", "name": "controller", "audience": "roster", "namespaces": {},
                 "listen": "http://127.0.0.1:%d", "roster": {"addresses": ["%s"], "tokenFile": "token"},
                 "kubernetes": {"addresses": ["https://127.0.0.1:%d"], "tokenFile": "token"}}
                """.formatted(port, server.address(), FreePorts.next()));
        return process.start();
    }
}
