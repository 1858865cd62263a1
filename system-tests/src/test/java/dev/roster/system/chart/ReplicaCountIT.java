package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.system.released.ReleasedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The number of read replicas when Helm, kubectl and an autoscaler all set it: Helm 3 with the oldest API server, and Helm 4 with the
 * newest. No controller and no pod runs; the test writes the scale subresource, as an autoscaler would.
 */
@Timeout(900)
@Tag("long")
class ReplicaCountIT {

    private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/infra/deployments/demo-roster-replica";
    private static final String AUTOSCALING = "--set=readReplicas.autoscaling.enabled=true";

    @TempDir
    private Path directory;
    @AutoClose
    private ControlPlane kubernetes;

    @ParameterizedTest
    @EnumSource
    void upgradesKeepWhatKubectlAndTheAutoscalerHaveSet(KubernetesVersion version) throws Exception {
        kubernetes = new ControlPlane(version, directory);
        String force = version == KubernetesVersion.NEWEST ? "--force-conflicts" : "";

        install(Chart.FOLDER, "");
        kubernetes.shell("kubectl scale deployment demo-roster-replica --replicas=6");
        assertThat(upgrade("--set=image.tag=next", 6)).contains("scaled to 6 outside Helm");
        upgrade("--set=image.tag=third", 6);
        kubernetes.shell("helm rollback demo --no-hooks");
        assertThat(deployment().text("spec.template.spec.containers.0.image")).isEqualTo("roster:next");
        assertThat(deployment().get("spec.replicas")).isEqualTo(6);
        if (!force.isEmpty()) {
            assertThatThrownBy(() -> upgrade("--set=readReplicas.replicaCount=8", 8)).hasMessageContaining("conflict");
        }
        assertThat(upgrade("--set=readReplicas.replicaCount=8 " + force, 8)).doesNotContain("outside Helm");

        upgrade(AUTOSCALING, 8);
        upgrade("--set=image.tag=fourth", 8);
        autoscale(9);
        upgrade("--set=image.tag=fifth", 9);
        autoscale(4);
        upgrade("--set=image.tag=sixth", 4);
        upgrade("--set=readReplicas.autoscaling.enabled=false " + force, 8);

        // An autoscaler does nothing at 0.
        upgrade("--set=readReplicas.replicaCount=0", 0);
        upgrade(AUTOSCALING, 2);

        // If the autoscaler has always had the number, even a rollback leaves it.
        install(Chart.FOLDER, AUTOSCALING);
        autoscale(5);
        upgrade("--set=image.tag=next", 5);
        autoscale(7);
        kubernetes.shell("helm rollback demo --no-hooks");
        assertThat(deployment().get("spec.replicas")).isEqualTo(7);

        Path released = directory.resolve("released.tgz");
        kubernetes.shell("git -C .. archive --prefix=roster/ --output=%s %s:helm/roster".formatted(released,
                ReleasedServer.last()));
        install(released, "--set=readReplicas.replicaCount=8");
        upgrade(AUTOSCALING, 8);
        install(released, AUTOSCALING);
        autoscale(5);
        upgrade("", 5);
        install(released, "");
        kubernetes.shell("kubectl scale deployment demo-roster-replica --replicas=6");
        upgrade("", 6);
    }

    /** The chart sees nothing then, as with Argo CD. */
    @Test
    void theCommandsOfTheReadmeKeepTheNumberWithHelmTemplate() throws Exception {
        kubernetes = new ControlPlane(KubernetesVersion.NEWEST, directory);
        String readme = Files.readString(Chart.FOLDER.resolveSibling("README.md"));
        String handOver = readme.substring(readme.indexOf("kubectl annotate deployment"));
        handOver = handOver.substring(0, handOver.indexOf("```")).replace("roster-replica", "demo-roster-replica");
        String apply = "helm template demo %s --show-only=templates/read-replicas.yaml".formatted(Chart.FOLDER)
                + " --set=secrets.generateOffline=true,readReplicas.enabled=true,readReplicas.replicaCount=8"
                + " %s | kubectl apply --server-side=%b -f -";

        for (boolean serverSide : new boolean[]{false, true}) {
            for (String commands : new String[]{"", handOver}) {
                kubernetes.shell(apply.formatted("", serverSide));
                kubernetes.shell(commands);
                kubernetes.shell(apply.formatted(AUTOSCALING, serverSide));

                assertThat(deployment().get("spec.replicas")).as("server-side: %b, after '%s'", serverSide, commands)
                        .isEqualTo(commands.isEmpty() ? 1 : 8);
                kubernetes.require("DELETE", DEPLOYMENT, "");
            }
        }
    }

    private void install(Path chart, String options) throws IOException, InterruptedException {
        kubernetes
                .shell("helm uninstall demo --ignore-not-found\nhelm install demo %s --set=readReplicas.enabled=true %s"
                        .formatted(chart, options));
    }

    private String upgrade(String options, int expected) throws IOException, InterruptedException {
        String notes = kubernetes.shell("helm upgrade demo %s --reuse-values %s".formatted(Chart.FOLDER, options));
        assertThat(deployment().get("spec.replicas")).as(options).isEqualTo(expected);
        return notes;
    }

    private void autoscale(int replicas) {
        kubernetes.require("PATCH", DEPLOYMENT + "/scale?fieldManager=kube-controller-manager",
                "{\"spec\": {\"replicas\": %d}}".formatted(replicas));
    }

    private Manifest deployment() {
        return kubernetes.require("GET", DEPLOYMENT, "");
    }
}
