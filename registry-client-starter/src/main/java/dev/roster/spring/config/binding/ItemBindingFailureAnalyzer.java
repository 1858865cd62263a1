package dev.roster.spring.config.binding;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Describes a start that failed on a property of an item. Boot's analyzers would print the value, which may be a secret. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ItemBindingFailureAnalyzer extends AbstractFailureAnalyzer<BindException> {
    private final Environment environment;

    ItemBindingFailureAnalyzer(Environment environment) {
        this.environment = environment;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, BindException cause) {
        List<Problem> problems = BindingProblems.of(failure, environment);
        if (problems.stream()
                .noneMatch(problem -> String.valueOf(problem.origin()).contains("of Roster's namespace"))) {
            return null;
        }
        return new FailureAnalysis(
                problems.stream().map(Problem::toString)
                        .collect(Collectors.joining("\n    ", "Failed to bind properties:\n\n    ", "")),
                "Correct the item, or the secret that it refers to. Values are hidden because they may be secrets.",
                new IllegalStateException(problems.toString()));
    }
}
