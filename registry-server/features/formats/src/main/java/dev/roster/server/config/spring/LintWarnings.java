package dev.roster.server.config.spring;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import dev.roster.server.config.format.ParseCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Finds content that Spring applications accept but interpret differently than it looks. */
public final class LintWarnings {

    /** Maximum warnings returned. */
    private static final int MOST = 20;

    /** Properties that Boot reads before it loads items, each with the advised alternative. */
    private static final Map<ConfigurationPropertyName, String> TOO_LATE = Map.of(
            ConfigurationPropertyName.of("spring.config.import"), "the same in the application's own files",
            ConfigurationPropertyName.of("spring.config.location"), "the same in the application's environment",
            ConfigurationPropertyName.of("spring.config.additional-location"),
            "the same in the application's environment",
            ConfigurationPropertyName.of("spring.config.name"), "the same in the application's environment",
            ConfigurationPropertyName.of("spring.profiles.active"),
            "the same in the application's own files or environment",
            ConfigurationPropertyName.of("spring.profiles.default"),
            "the same in the application's own files or environment",
            ConfigurationPropertyName.of("spring.profiles.include"),
            "the same in the application's own files or environment",
            ConfigurationPropertyName.of("spring.profiles.group"),
            "the same in the application's own files or environment");

    private static final Pattern SPRING = Pattern.compile("spring", Pattern.CASE_INSENSITIVE);

    /** A quick pre-check for names written like environment variables. */
    private static final Pattern UPPER_SNAKE = Pattern.compile("[A-Z0-9]_[A-Z0-9]");
    private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9]{0,100}_[A-Z0-9_]{1,200}");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(\\w+)");

    private static final ParseCache.Reader<List<DocumentError>> ALL = new ParseCache.Reader<>(
            (format, content) -> List.copyOf(find(format, content)),
            found -> found.stream().mapToLong(DocumentError::bytes).sum());

    private LintWarnings() {}

    /** Returns the first warnings for a publishable document. */
    public static List<DocumentError> of(DocumentFormat format, String content) {
        return all(format, content).stream().limit(MOST).toList();
    }

    /** Returns them without that limit, for a caller that selects among them. */
    public static List<DocumentError> all(DocumentFormat format, String content) {
        return ALL.read(format, content);
    }

    private static List<DocumentError> find(DocumentFormat format, String content) {
        List<DocumentError> found = new ArrayList<>(format.surprises(content));
        if (!SPRING.matcher(content).find() && !UPPER_SNAKE.matcher(content).find()) {
            return found;
        }
        Set<String> referred = REFERENCE.matcher(content).results().map(match -> match.group(1))
                .collect(Collectors.toSet());
        for (DocumentProperty property : DocumentProperties.read(format, content).properties()) {
            if (VARIABLE.matcher(property.path()).matches() && !referred.contains(property.path())) {
                found.add(new DocumentError(property.line(), property.column(),
                        property.path()
                                + " is written like an environment variable: in an item, Spring does not take its underscores for dots",
                        property.path().toLowerCase(Locale.ROOT).replace('_', '.')));
            }
            if (SpringDocument.isTelling(property.path())) {
                ConfigurationPropertyName written = ConfigurationPropertyName.adapt(property.path(), '.');
                TOO_LATE.forEach((known, instead) -> {
                    if (known.equals(written) || known.isAncestorOf(written)) {
                        found.add(new DocumentError(property.line(), property.column(),
                                known + " has no effect here: applications read it before they ask for items",
                                instead));
                    }
                });
            }
        }
        return found;
    }
}
