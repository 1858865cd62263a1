package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartsTest {
    private static final Path SOURCES = Path.of("src/main/java/dev/roster/spring/config");

    @ParameterizedTest
    @ValueSource(strings = {"load", "binding", "rebind", "live", "pool", "ConfigRefresh.java", "RefreshSteps.java"})
    void loadingAndApplyingDoNotDependOnExplaining(String part) throws IOException {
        try (Stream<Path> tree = Files.walk(SOURCES.resolve(part))) {
            List<Path> files = tree.filter(Files::isRegularFile).toList();

            assertThat(files).isNotEmpty().allSatisfy(file -> assertThat(file).content()
                    .doesNotContainPattern("config\\.(usage|report)\\.|\\bProperty(States|Forecasts)\\b"));
        }
    }
}
