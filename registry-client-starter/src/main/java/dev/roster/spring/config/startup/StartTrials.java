package dev.roster.spring.config.startup;

import dev.roster.api.config.StartFailure;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.RosterConfigSource.Report;
import dev.roster.spring.config.binding.MaskedFailure;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import dev.roster.spring.config.binding.TrialBinding;
import dev.roster.spring.config.live.LoggingLevelRefresher;
import dev.roster.spring.config.load.ConfigImport.Fallback;
import dev.roster.spring.config.load.ConfigImport;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.load.ItemDecoders;
import dev.roster.spring.config.load.PropertyChange;
import dev.roster.spring.config.startup.RejectionFile.Rejection;
import dev.roster.spring.config.usage.PropertyReads;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Runs the {@link StartTrial} at the two moments when it can help. When the environment is complete, but before logging
 * is set up, it applies what earlier starts have found, and checks the {@link EarlyProperties}. When the bean definitions are
 * known, but before the application's beans are created, it binds their properties.
 */
final class StartTrials {

    /** A file counts for one start, which may connect twice. */
    private final Map<Path, RejectionFile> files = new HashMap<>();
    private @Nullable Attempt attempt;
    /** The cause of a failure that the trial itself has thrown. */
    private @Nullable StartFailure thrown;

    /** @param file null if there are no last good copies */
    private record Attempt(Connection connection, ConfigurableEnvironment environment, StartTrial trial,
            @Nullable RejectionFile file) {}

    void beforeLogging(Connection connection, ConfigurableEnvironment environment, @Nullable ItemDecoders decoders) {
        ImportedItems source = connection.items;
        RejectionFile file = connection.rejections == null
                ? null
                : files.computeIfAbsent(connection.rejections, RejectionFile::new);
        StartTrial trial = new StartTrial(source, environment, decoders, connection.log);
        attempt = new Attempt(connection, environment, trial, file);

        Optional<Rejection> local = Optional.ofNullable(file).flatMap(own -> own.take(source, environment));
        Optional<Rejection> known = Optional.ofNullable(source.starts().advice().failure()).map(Rejection::of)
                .filter(failed -> failed.holdsFor(source, environment)).or(() -> local);
        List<ConfigImport> recalled = known.map(trial::recall).orElse(List.of());
        if (!recalled.isEmpty() && known.orElseThrow().kind() == RejectionFile.Kind.FAILED_START) {
            source.starts().avoidCurrent();
        }
        trial.run(() -> EarlyProperties.problems(environment));
        // As the other instances have. Besides, the cause of a rejection may have been outside the application.
        source.onStarted(() -> recalled.forEach(ConfigImport::retry));
        if (file != null) {
            source.onDecision(() -> file.update(source, environment));
        }
    }

    /** Has the next start fall back, here or elsewhere, if a change is to blame. Needs the client to be open. */
    void startFailed(Throwable failure, @Nullable ConfigurableApplicationContext context) {
        Attempt failed = attempt;
        if (failed == null) {
            return;
        }
        ImportedItems source = failed.connection.items;
        StartFailure cause = thrown == null ? blame(failed, failure, context) : thrown;
        if (cause != null) {
            LogFactory.getLog(StartTrial.class).error("The start has failed, apparently because item " + cause.item()
                    + " has changed " + cause.property() + ": " + cause.reason()
                    + ". The next start uses the versions of the last successful one");
            if (failed.file != null) {
                failed.file.store(Rejection.of(cause), source, failed.environment);
            }
        }
        if (source.isFromServer() && !failed.connection.settings.client().readOnly()
                && failed.environment.getProperty("roster.config.reports.enabled", Boolean.class, true)) {
            source.starts().failed(cause);
            if (context != null) {
                FailedStartReport.send(source);
            }
        }
    }

    // Inspecting the application may throw anything, and must not hide why the start has failed.
    private static @Nullable StartFailure blame(Attempt failed, Throwable failure,
            @Nullable ConfigurableApplicationContext context) {
        try {
            List<PropertyChange> unproven = failed.connection.items.imports().stream()
                    .flatMap(item -> item.unproven(failed.environment).stream()).toList();
            return unproven.isEmpty()
                    ? null
                    : new StartBlame(failure, failed.environment, context == null ? null : context.getBeanFactory())
                            .among(unproven).orElse(null);
        } catch (RuntimeException | LinkageError e) {
            LogFactory.getLog(StartTrial.class).debug("The cause of the failed start could not be examined",
                    MaskedFailure.of(e, failed.environment));
            return null;
        }
    }

    void beforeBeans(ConfigurableApplicationContext context) {
        Attempt begun = attempt;
        if (begun != null && !begun.trial.candidates(Fallback.ACCEPTED).isEmpty()) {
            context.getBeanFactory().registerSingleton("rosterStartTrial",
                    new BeforeFirstBean(() -> tryBeans(begun.trial, context)));
        }
    }

    private void tryBeans(StartTrial trial, ConfigurableApplicationContext context) {
        ImportedItems source = context.getBean(ImportedItems.class);
        Map<String, String> conditions = readByConditions(context.getEnvironment());
        if (trial.run(() -> problems(context, LogFactory.getLog(StartTrial.class)))) {
            ItemDecoders.wrap(context);
            if (!conditions.equals(readByConditions(context.getEnvironment()))) {
                Report rejected = source.reports().stream().filter(one -> !one.problems().isEmpty()).findFirst()
                        .orElseThrow();
                thrown = new StartFailure(rejected.item().shownIn(""), rejected.problems().get(0).property(),
                        "the value is invalid");
                throw new IllegalStateException("Version " + rejected.current() + " of " + rejected.item()
                        + " is rejected, but has already decided which beans exist. Start the application again: "
                        + rejected.reason());
            }
            LoggingLevelRefresher.refreshLevels(context);
        }
        source.accept();
    }

    private static Map<String, String> readByConditions(ConfigurableEnvironment environment) {
        PropertyReads reads = PropertyReads.of(environment);
        return reads.unnoted(() -> reads.names().stream().filter(
                name -> reads.readers(PropertyNames.of(name)).stream().anyMatch(PropertyReads.Reader::isCondition))
                .collect(Collectors.toMap(name -> name, name -> environment.resolvePlaceholders("${" + name + "}"))));
    }

    private static List<Problem> problems(ConfigurableApplicationContext context, Log log) {
        try {
            ItemDecoders.wrap(context);
            new TrialBinding(context).checkAll();
        } catch (RosterConfigRejectedException e) {
            return e.problems();
        } catch (RuntimeException | LinkageError e) {
            log.warn("The configuration could not be validated; startup continues with it",
                    MaskedFailure.of(e, context.getEnvironment()));
        }
        return List.of();
    }

    /** An unordered post-processor becomes active when all are registered, so converters and validators can be created. */
    private static final class BeforeFirstBean implements InstantiationAwareBeanPostProcessor {
        private volatile @Nullable Runnable task;

        BeforeFirstBean(Runnable task) {
            this.task = task;
        }

        @Override
        public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
            Runnable once = task;
            if (once != null) {
                task = null;
                once.run();
            }
            return null;
        }
    }
}
