package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.settings.BackupProperties;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.support.SpringFactoriesLoader;

class UnknownSettingFailureAnalyzerTest {
    @EnableConfigurationProperties(BackupProperties.class)
    static class Bound {}

    @Test
    void answersFirstAndShowsNoValue() {
        new ApplicationContextRunner().withUserConfiguration(Bound.class)
                .withPropertyValues("roster.backup.s3.secret-key=hush")
                .run(context -> assertThat(SpringFactoriesLoader.forDefaultResourceLocation()
                        .load(FailureAnalyzer.class, (_, _, _) -> {}).stream()
                        .map(analyzer -> analyzer.analyze(context.getStartupFailure())).filter(Objects::nonNull)
                        .map(FailureAnalysis::getDescription).findFirst())
                        .contains("There is no setting roster.backup.s3.secret-key."));
    }
}
