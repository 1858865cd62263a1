package dev.roster.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The jobs that a whole server declares. */
class DeclaredJobsTest extends ServerTest {

    @Autowired
    private List<Job> jobs;

    @Test
    void onlyTheLeaderRunsJobsThatWriteForTheWholeCluster() {
        assertThat(jobs).filteredOn(job -> job.leaderOnly).map(job -> job.name).contains("audit-seal", "canaries",
                "consul-node-checks", "consul-sessions", "consul-tombstones", "discovery-mirror", "ephemeral-znodes",
                "etcd-v2-expiry",
                "git-poller", "gray-releases", "idle-znodes", "key-rotation");
    }

    @Test
    void featuresThatAreOffHaveNoJob() {
        assertThat(jobs).map(job -> job.name).doesNotContain("backups", "certificate-reload", "consul-definitions",
                "deployment", "key-service", "kubernetes-keys", "notifications", "oidc-keys", "tracing");
    }

    @Test
    void prometheusSeesJobsSucceedOrBeSkipped() {
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> {
            String metrics = send(withToken(get("/actuator/prometheus"), adminToken())).body();
            for (String job : List.of("audit-flush", "audit-seal")) {
                assertThat(metrics).contains("roster_job_failures_total{name=\"" + job + "\"}")
                        .containsPattern("roster_job_last_success_seconds\\{name=\"" + job + "\"} [1-9]");
            }
            assertThat(metrics).as("this server has no links").contains(
                    "roster_job_last_success_seconds{name=\"federation-links\"} NaN",
                    "roster_job_last_success_seconds{name=\"federation-failover\"} NaN");
        });
    }
}
