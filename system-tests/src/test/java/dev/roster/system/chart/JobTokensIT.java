package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real Helm and Kubernetes generate, keep and replace the tokens of the jobs. No pod runs. */
@Isolated
@Tag("long")
class JobTokensIT {

    private static final String SECRET = ControlPlane.NAMESPACE + "/secrets/demo-roster-%s-token";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void anUpgradeKeepsThemAndDeletingTheServiceAccountReplacesOne(KubernetesVersion version) throws Exception {
        try (var kubernetes = new ControlPlane(version, directory)) {
            kubernetes.startControllers();
            String[] deploy = {"upgrade", "--install", "demo", Chart.FOLDER.toString(), "--no-hooks",
                    "--set=backup.enabled=true,backup.existingClaim=backups,apply.files.a=groups:"};
            kubernetes.helm(deploy);
            String backup = token(kubernetes, "backup");
            String apply = token(kubernetes, "apply");
            assertThat(backup).isNotEqualTo(apply);

            kubernetes.require("DELETE", ControlPlane.NAMESPACE + "/serviceaccounts/demo-roster-backup-token", "");
            await().atMost(TestBed.PATIENCE)
                    .until(() -> kubernetes.call("GET", SECRET.formatted("backup"), "").statusCode() == 404);
            kubernetes.helm(deploy);

            assertThat(token(kubernetes, "backup")).isNotEqualTo(backup);
            assertThat(token(kubernetes, "apply")).isEqualTo(apply);
        }
    }

    private static String token(ControlPlane kubernetes, String job) {
        return await().atMost(TestBed.PATIENCE).until(() -> kubernetes.require("GET", SECRET.formatted(job), ""),
                secret -> secret.find("data.token") != null).text("data.token");
    }
}
