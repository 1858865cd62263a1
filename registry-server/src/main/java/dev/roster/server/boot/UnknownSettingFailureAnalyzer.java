package dev.roster.server.boot;

import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;

/** Names misspelled settings. It precedes Spring Boot's analyzer, which would print values that may be secret. */
@Order(0)
final class UnknownSettingFailureAnalyzer extends AbstractFailureAnalyzer<UnboundConfigurationPropertiesException> {
    @Override
    protected FailureAnalysis analyze(Throwable failure, UnboundConfigurationPropertiesException cause) {
        return new FailureAnalysis(
                cause.getUnboundProperties().stream().map(unknown -> "There is no setting " + unknown.getName() + ".")
                        .collect(Collectors.joining("\n")),
                "Correct the name, or remove the setting.", cause);
    }
}
