package dev.roster.system.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The chart as part of a platform: a dependency of another chart, with the platform's labels. */
@ResourceLock(KubernetesApi.RESOURCE)
class ParentChartTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roster: {enabled: true}                                                     | 1
            roster: {enabled: false}                                                    | 0
            tags: {registry: false}                                                     | 0
            global: {imageRegistry: example.org, compatibility: {other: {enabled: true}}} | 1
            """)
    void isADependencyWithAConditionOrTags(String values, int statefulSets) throws IOException {
        try (var kubernetes = new KubernetesApi()) {
            kubernetes.showItself();

            assertThat(Chart.renderAsDependency("condition: roster.enabled, tags: [registry]", values)
                    .matching("StatefulSet")).hasSize(statefulSets);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OF_THE_FIRST_CHART")
    void commonLabelsAreOnEveryObjectAndPodButInNothingImmutable(ValueSet values) {
        Chart chart = values.renderWith(Map.of("commonLabels", Map.of("example.org/paid", "true")));

        assertThat(chart.manifests()).allSatisfy(ParentChartTest::assertLabelled);
        assertThat(chart.pods()).allSatisfy(ParentChartTest::assertLabelled);
        assertThat(chart.podSelectors()).asString().doesNotContain("paid");
        assertThat(chart.statefulSet().text("spec.volumeClaimTemplates")).doesNotContain("paid");
    }

    @Test
    void theLabelsOfPodsWin() {
        Chart chart = ValueSet.DEFAULTS.renderWith(Map.of("commonLabels", Map.of("team", "all"), "podLabels",
                Map.of("team", "members"), "jobs", Map.of("podLabels", Map.of("team", "jobs"))));

        assertThat(chart.statefulSet().text("metadata.labels.team")).isEqualTo("all");
        assertThat(chart.pod("roster").text("metadata.labels.team")).isEqualTo("members");
        assertThat(chart.pod("test").text("metadata.labels.team")).isEqualTo("jobs");
    }

    private static void assertLabelled(Manifest manifest) {
        assertThat(manifest.map("metadata.labels").get("example.org/paid")).isEqualTo("true");
    }
}
