package dev.roster.system.chart;

import static dev.roster.system.chart.ControllerBed.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.registry.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The controller's jar with the chart's settings and roles, between a real API server and a real server. */
@Timeout(600)
@Tag("e2e")
class ControllerSmokeIT {

    @Test
    void exportsImportsAndWritesAConfigMap(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (var bed = new ControllerBed(KubernetesVersion.NEWEST, directory)) {
            bed.install("{services: [billing], configMaps: [file]}", bed.server.start().awaitReady().client());
            bed.start("a");
            bed.export("web", List.of("10.244.1.1"));
            bed.registerMachine("billing", "10.244.2.1");
            bed.publish("file", "a: 1");
            awaitState(bed, "10.244.1.1", List.of("10.244.2.1"), "a: 1");

            bed.setEndpoints("web", List.of("10.244.1.2"));
            bed.registerMachine("billing", "10.244.2.2");
            bed.publish("file", "a: 2");
            awaitState(bed, "10.244.1.2", List.of("10.244.2.1", "10.244.2.2"), "a: 2");
        }
    }

    private static void awaitState(ControllerBed bed, String pod, List<String> machines, String content) {
        eventually(() -> {
            assertThat(bed.instances("web")).extracting(Instance::host).containsExactly(pod);
            assertThat(ControllerBed.readyAddresses(bed.slices("billing"))).isEqualTo(machines);
            assertThat(bed.kubernetes.find("ConfigMap", "file").orElseThrow().map("data"))
                    .isEqualTo(Map.of("file.yaml", content));
            assertThat(bed.report().problems()).isEmpty();
        });
    }
}
