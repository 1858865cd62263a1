package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.spring.DocumentSource.SpentException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.config.InactiveConfigDataAccessException;
import org.springframework.boot.context.config.InvalidConfigDataPropertyException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.core.env.Profiles;

/** Turns Spring Boot's startup exceptions into readable errors with a position in the document. */
final class StartupErrors {
    private static final String NO_START = ": no Spring Boot application starts with it";

    private StartupErrors() {}

    static DocumentError of(SpringDocument document, Throwable reason) {
        return switch (reason) {
            case InvalidConfigDataPropertyException e -> SpringStart.flaw(document, written(e.getProperty()),
                    "found " + e.getProperty().getName() + NO_START,
                    e.getReplacement() == null ? "no such property" : e.getReplacement() + " instead");
            case InactiveConfigDataAccessException e -> SpringStart.flaw(document, null,
                    "found a condition that asks for " + e.getPropertyName()
                            + " of a document that does not count" + NO_START,
                    "a property of a document without conditions");
            case SpentException _ -> SpringStart.flaw(document, null,
                    "found placeholders that expand beyond the size limit" + NO_START, "shorter values");
            case StackOverflowError _ -> SpringStart.flaw(document, null,
                    "found a condition that is nested too deep" + NO_START, "a shorter condition");
            case BindException e when root(e) instanceof SpentException spent -> of(document, spent);
            case BindException e when root(e) instanceof InactiveConfigDataAccessException inactive ->
                of(document, inactive);
            case BindException e -> unbound(document, e);
            default -> malformed(document);
        };
    }

    private static DocumentError unbound(SpringDocument document, BindException e) {
        ConfigurationProperty property = e.getProperty();
        boolean platform = e.getTarget().getType().resolve() == CloudPlatform.class;
        return SpringStart.flaw(document, property == null ? null : written(property),
                "found a value of " + e.getName() + " that Spring Boot cannot use" + NO_START,
                platform
                        ? "one of " + Arrays.stream(CloudPlatform.values())
                                .map(one -> one.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                                .collect(Collectors.joining(", "))
                        : "a value as Spring Boot's reference describes it");
    }

    private static DocumentError malformed(SpringDocument document) {
        String name = SpringStart.conditions(document).stream().filter(one -> !isExpression(one)).findFirst()
                .map(StartupErrors::written).orElse(null);
        return SpringStart.flaw(document, name, "found a malformed profile expression" + NO_START,
                "names of profiles with !, & and |, and parentheses where & and | are mixed, such as (a & b) | c");
    }

    private static boolean isExpression(ConfigurationProperty condition) {
        try {
            Profiles.of(String.valueOf(condition.getValue()).split(",", -1));
            return true;
        } catch (IllegalArgumentException | StackOverflowError e) {
            return false;
        }
    }

    /** Returns the name of a property as the document has it. */
    private static @Nullable String written(ConfigurationProperty property) {
        return property.getOrigin() instanceof PropertySourceOrigin origin ? origin.getPropertyName() : null;
    }

    private static Throwable root(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}
