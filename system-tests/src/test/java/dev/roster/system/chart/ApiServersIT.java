package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The API servers of the oldest and the newest Kubernetes take every object of every set of values, with all their own rules and the
 * admission of pods. Objects of operators are among them if {@code -Droster.chart.crds} names a folder with their definitions.
 */
@ResourceLock(KubernetesApi.RESOURCE)
@Tag("long")
class ApiServersIT {

    private static final JsonMapper JSON = JsonMapper.shared();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void takesAllThatTheChartMakes(KubernetesVersion version) throws IOException {
        try (var kubernetes = new ControlPlane(version, directory)) {
            compareSchemas(kubernetes, version);
            Set<String> operators = defineObjectsOfOperators(kubernetes, version);
            kubernetes.require("POST", "/apis/scheduling.k8s.io/v1/priorityclasses", """
                    {"metadata": {"name": "important"}, "value": 1}""");
            int objects = 0;
            int pods = 0;
            for (ValueSet values : ValueSet.values()) {
                Chart chart = values.render(version);
                for (Manifest template : chart.pods()) {
                    kubernetes.call("POST", "/api/v1/namespaces/infra/serviceaccounts", JSON.writeValueAsString(
                            Map.of("metadata", Map.of("name", template.text("spec.serviceAccountName")))));
                    assertTaken(kubernetes, values, podOf(template, Map.of()));
                    pods++;
                }
                for (Manifest manifest : chart.manifests()) {
                    if (operators.contains(manifest.kind()) || KubernetesVersion.isBuiltIn(manifest)) {
                        assertTaken(kubernetes, values, manifest);
                        objects++;
                    }
                }
            }
            Manifest member = ValueSet.DEFAULTS.render(version).pod("roster");
            assertThat(tryOut(kubernetes, podOf(member, Map.of("hostPID", true))).body())
                    .contains("violates PodSecurity");
            assertThat(tryOut(kubernetes, podOf(member, Map.of("hostPid", false))).body()).contains("unknown field");
            System.out.printf("Kubernetes %s takes %d objects (of operators: %s) and admits %d pods%n",
                    kubernetes.require("GET", "/version", "").text("gitVersion"), objects, operators, pods);
        }
    }

    private static void compareSchemas(ControlPlane kubernetes, KubernetesVersion version) throws IOException {
        String published = KubernetesVersion.schemasOf(JSON.readTree(kubernetes.call("GET", "/openapi/v2", "").body()));
        if (Boolean.getBoolean("roster.chart.write")) {
            Files.writeString(version.schemaFile(), published);
        }
        assertThat(Files.readString(version.schemaFile())).as("-Droster.chart.write=true updates it")
                .isEqualTo(published);
    }

    /** Returns the kinds that are defined now. */
    private static Set<String> defineObjectsOfOperators(ControlPlane kubernetes, KubernetesVersion version)
            throws IOException {
        Set<String> kinds = new TreeSet<>();
        String folder = System.getProperty("roster.chart.crds");
        if (folder == null) {
            return kinds;
        }
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            for (Path file : files.toList()) {
                for (Manifest definition : Chart.parse(Files.readString(file))) {
                    // The Gateway API's definitions need a recent Kubernetes.
                    if (version == KubernetesVersion.OLDEST && definition.text("spec.group").startsWith("gateway.")) {
                        continue;
                    }
                    kinds.add(definition.text("spec.names.kind"));
                    kubernetes.require("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                            JSON.writeValueAsString(definition.content()));
                    String list = "/apis/" + definition.text("spec.group") + "/v1/"
                            + definition.text("spec.names.plural");
                    await().until(() -> kubernetes.call("GET", list, "").statusCode() == 200);
                }
            }
        }
        return kinds;
    }

    private static void assertTaken(ControlPlane kubernetes, ValueSet values, Manifest manifest) {
        HttpResponse<String> answer = tryOut(kubernetes, manifest);
        // The service accounts of pods are there by now; that is found after they have been validated.
        boolean exists = manifest.kind().equals("ServiceAccount") && kubernetes
                .call("GET", "/api/v1/namespaces/infra/serviceaccounts/" + manifest.name(), "").statusCode() == 200;
        assertThat(answer.statusCode()).as("%s: %s", values, answer.body()).isEqualTo(exists ? 409 : 201);
        assertThat(answer.headers().allValues("Warning")).as("%s: %s %s", values, manifest.kind(), manifest.name())
                .isEmpty();
    }

    private static HttpResponse<String> tryOut(ControlPlane kubernetes, Manifest manifest) {
        String api = manifest.text("apiVersion");
        String plural = manifest.kind().toLowerCase(Locale.ROOT).replaceFirst("y$", "ie").replaceFirst("s$", "se")
                + "s";
        return kubernetes.call("POST", (api.equals("v1") ? "/api/" : "/apis/") + api + "/namespaces/infra/" + plural
                + "?dryRun=All&fieldValidation=Strict", JSON.writeValueAsString(manifest.content()));
    }

    /** As a controller makes it: a member has the volume of its claim. */
    private static Manifest podOf(Manifest template, Map<String, Object> changes) {
        Map<Object, Object> spec = new HashMap<>(template.map("spec"));
        List<Object> volumes = new ArrayList<>((List<?>) template.get("spec.volumes"));
        if (template.items("spec.volumes").stream().noneMatch(volume -> volume.text("name").equals("data"))) {
            volumes.add(Map.of("name", "data", "persistentVolumeClaim", Map.of("claimName", "data")));
        }
        spec.put("volumes", volumes);
        spec.putAll(changes);
        return new Manifest(Map.of("apiVersion", "v1", "kind", "Pod", "spec", spec, "metadata",
                Map.of("name", "tried", "labels", template.map("metadata.labels"))));
    }
}
