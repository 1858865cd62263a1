package dev.roster.server.doctor;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.settings.IneffectiveSettings;
import dev.roster.server.settings.Program;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.settings.SecretValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.bind.validation.ValidationBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.boot.support.SpringApplicationJsonEnvironmentPostProcessor;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Reads the settings as a server does, and finds those that it would reject or ignore. */
final class SettingsCheck {
    private static final String CHECK = "settings";
    private static final String EXPECTED = "settings with which the server starts";
    private static final String CORRECT = "Correct that (docs/reference/properties.md), and run doctor again.";

    /** How Spring Boot names a source that is a file. */
    private static final Pattern FILE = Pattern.compile("^Config resource 'file \\[(.+?)]'");
    private static final Pattern SECRET = Pattern.compile("(?i).*(password|secret|token|key|url)s?");

    private final ConfigurableEnvironment environment;
    private final Consumer<Environment> startCheck;

    SettingsCheck(ConfigurableEnvironment environment, Consumer<Environment> startCheck) {
        this.environment = environment;
        this.startCheck = startCheck;
    }

    /** Returns the settings; empty if they cannot be read, in which case no other check can run. */
    Optional<ServerSettings> read(List<String> arguments, Consumer<Finding> findings) {
        ServerSettings settings;
        try {
            load(arguments);
            validate();
            settings = ServerSettings.of(Binder.get(environment));
        } catch (RuntimeException e) {
            // Spring Boot may throw anything for a malformed file.
            findings.accept(refusal(e));
            return Optional.empty();
        }
        try {
            startCheck.accept(environment);
            List<String> files = environment.getPropertySources().stream().map(source -> FILE.matcher(source.getName()))
                    .filter(Matcher::find).map(file -> file.group(1)).distinct().toList();
            findings.accept(Finding.good(CHECK, "read from " + (files.isEmpty() ? "no file" : String.join(", ", files))
                    + ", the environment and the arguments", EXPECTED));
        } catch (RuntimeException e) {
            // Any exception here would abort a start.
            findings.accept(refusal(e));
        }
        IneffectiveSettings.find(environment, Program.SERVER).stream().filter(ignored -> !ignored.stopsStart())
                .forEach(ignored -> findings.accept(
                        Finding.warning(CHECK, ignored.message(), "only settings that take effect", ignored.action())));
        return Optional.of(settings);
    }

    private void load(List<String> arguments) {
        environment.getPropertySources()
                .addFirst(new SimpleCommandLinePropertySource(arguments.toArray(String[]::new)));
        DefaultPropertiesPropertySource.addOrMerge(Map.of("spring.config.name", "roster"),
                environment.getPropertySources());
        ConfigurationPropertySources.attach(environment);
        RandomValuePropertySource.addToEnvironment(environment);
        new SpringApplicationJsonEnvironmentPostProcessor().postProcessEnvironment(environment,
                new SpringApplication());
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
    }

    /** Finds the records by their annotation, so that those of a new feature are not forgotten here. */
    private void validate() {
        var records = new ClassPathScanningCandidateComponentProvider(false);
        records.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
        try (LocalValidatorFactoryBean validator = new LocalValidatorFactoryBean()) {
            validator.afterPropertiesSet();
            records.findCandidateComponents(RosterProperties.class.getPackageName()).forEach(found -> {
                Class<?> type = ClassUtils.resolveClassName(String.valueOf(found.getBeanClassName()),
                        RosterProperties.class.getClassLoader());
                ConfigurationProperties annotation = type.getAnnotation(ConfigurationProperties.class);
                Binder.get(environment).bind(annotation.value() + annotation.prefix(), Bindable.of(type),
                        new ValidationBindHandler(validator));
            });
        }
    }

    private Finding refusal(RuntimeException failure) {
        Finding finding = describe(failure);
        SecretValues secrets = SecretValues.of(environment);
        return Finding.bad(CHECK, secrets.mask(finding.found()), finding.expected(), secrets.mask(finding.cure()));
    }

    private static Finding describe(RuntimeException failure) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        if (cause instanceof StartRefusedException refused) {
            return Finding.bad(CHECK, String.valueOf(refused.getMessage()), EXPECTED, refused.action());
        }
        if (cause instanceof MarkedYAMLException yaml && yaml.getProblemMark() != null) {
            // Its message quotes the line, which may be that of a secret.
            return Finding.bad(CHECK, "a file of settings is not valid YAML at line %d, column %d".formatted(
                    yaml.getProblemMark().getLine() + 1, yaml.getProblemMark().getColumn() + 1), EXPECTED, CORRECT);
        }
        if (cause instanceof BindValidationException invalid) {
            String prefix = invalid.getValidationErrors().getName() + ".";
            return Finding.bad(CHECK, invalid.getValidationErrors().getAllErrors().stream()
                    .map(error -> error instanceof FieldError field
                            ? said(prefix + field.getField().replaceAll("(?<=[a-z])([A-Z])", "-$1"),
                                    String.valueOf(field.getRejectedValue()), String.valueOf(field.getDefaultMessage()))
                            : String.valueOf(error.getDefaultMessage()))
                    .sorted().collect(Collectors.joining(", and ")), EXPECTED, CORRECT);
        }
        if (failure instanceof BindException unbound) {
            ConfigurationProperty property = unbound.getProperty();
            boolean named = property != null && property.getName().equals(unbound.getName());
            return Finding.bad(CHECK, property != null && named
                    ? said(unbound.getName().toString(), property.getValue().toString(), ReportText.reason(cause))
                    : unbound.getName() + ": " + ReportText.reason(cause), EXPECTED, CORRECT);
        }
        return Finding.bad(CHECK, "they cannot be read: " + cause.getMessage(), EXPECTED,
                "Run doctor as the user that runs the server, and name only files that are there.");
    }

    private static String said(String name, String value, String why) {
        return ConfigurationPropertyName.adapt(name, '.') + (SECRET.matcher(name).matches() || value.contains("://")
                ? " cannot be used"
                : " is '" + value + "': " + why);
    }
}
