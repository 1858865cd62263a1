package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.certmanager.api.model.v1.Certificate;
import io.fabric8.certmanager.api.model.v1.Issuer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.openshift.api.model.monitoring.v1.PodMonitor;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRule;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** Every field that the chart writes is one that Kubernetes knows: a misspelt one would be ignored there without a word. */
@ResourceLock(KubernetesApi.RESOURCE)
class KubernetesSchemaTest {

    /** Those of the present Kubernetes, and of the operators. */
    private static final Map<String, Class<?>> TYPES = Stream
            .<Class<?>>of(StatefulSet.class, Service.class, Secret.class,
                    ServiceAccount.class, NetworkPolicy.class, PodDisruptionBudget.class, ConfigMap.class, Pod.class,
                    Job.class, Deployment.class, HorizontalPodAutoscaler.class, Role.class, RoleBinding.class,
                    CronJob.class, Certificate.class, Issuer.class, ServiceMonitor.class, PodMonitor.class,
                    PrometheusRule.class,
                    Ingress.class, HTTPRoute.class, BackendTLSPolicy.class)
            .collect(Collectors.toMap(Class::getSimpleName, Function.identity()));

    private static final JsonMapper STRICT = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1;

                /** The types would otherwise collect what they do not know. */
                @Override
                public Boolean hasAnySetter(MapperConfig<?> config, Annotated annotated) {
                    return false;
                }
            }).build();

    @ParameterizedTest
    @EnumSource
    void isValidInTheOldestAndTheNewestKubernetes(ValueSet values) {
        for (var version : KubernetesVersion.values()) {
            assertValid(values.render(version), version);
        }
    }

    private static void assertValid(Chart chart, KubernetesVersion version) {
        assertThat(chart.kinds()).contains("Pod/" + chart.statefulSet().name() + "-test").doesNotHaveDuplicates();
        assertThat(chart.manifests()).allSatisfy(manifest -> {
            var name = manifest.kind() + " " + manifest.name();
            if (KubernetesVersion.isBuiltIn(manifest)) {
                assertThat(version.violations(manifest)).as(name).isEmpty();
            }
            assertThat(TYPES).containsKey(manifest.kind());
            assertThatCode(() -> STRICT.convertValue(manifest.content(), TYPES.get(manifest.kind()))).as(name)
                    .doesNotThrowAnyException();
        });
        assertThat(chart.pods()).allSatisfy(RestrictedStandard::check);
    }

    @Test
    void theChartAsksForTheOldest() throws IOException {
        assertThat(Files.readString(Chart.FOLDER.resolve("Chart.yaml")))
                .contains("kubeVersion: \">=" + KubernetesVersion.OLDEST.number + ".0-0\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {publishNotReadyAdresses: true}   | publishNotReadyAdresses
            {ports: [{port: '80'}]}           | /spec/ports/0/port
            {ports: [{name: http}]}           | port
            """)
    void noticesUnknownFieldsOtherTypesAndWhatIsMissing(String spec, String named) {
        assertThat(KubernetesVersion.values())
                .allSatisfy(version -> assertThat(version.violations(service(spec))).singleElement().asString()
                        .contains(named));
    }

    @Test
    void noticesAFieldThatTheOldestLacks() {
        var service = service("{trafficDistribution: PreferClose}");

        assertThat(KubernetesVersion.OLDEST.violations(service)).hasSize(1);
        assertThat(KubernetesVersion.NEWEST.violations(service)).isEmpty();
    }

    @Test
    void noticesAFieldThatAnOperatorLacks() {
        var certificate = Map.of("kind", "Certificate", "spec", Map.of("secretNmae", "a"));

        assertThatThrownBy(() -> STRICT.convertValue(certificate, Certificate.class))
                .isInstanceOf(JacksonException.class)
                .hasMessageContaining("secretNmae");
    }

    private static Manifest service(String spec) {
        return Chart.parse("{apiVersion: v1, kind: Service, spec: " + spec + "}").getFirst();
    }
}
