package dev.roster.spring.config.startup;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.binding.MaskedFailure;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import dev.roster.spring.config.binding.TrialBinding;
import dev.roster.spring.config.live.LoggingLevelRefresher;
import dev.roster.spring.config.load.ConfigImport;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.load.ItemDecoders;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Runs the {@link StartTrial} at the two moments when it can help. When the environment is complete, but before logging
 * is set up, it applies the {@link RejectionFile} and checks the {@link EarlyProperties}. When the bean definitions are
 * known, but before the application's beans are created, it binds their properties.
 */
final class StartTrials {

    /** A file counts for one start, which may connect twice. */
    private final Map<Path, RejectionFile> files = new HashMap<>();
    private @Nullable StartTrial trial;
    private Runnable onFailure = () -> {};

    void beforeLogging(Connection connection, ConfigurableEnvironment environment, @Nullable ItemDecoders decoders) {
        trial = null;
        onFailure = () -> {};
        if (connection.rejections == null) {
            return;
        }
        ImportedItems source = connection.items;
        RejectionFile file = files.computeIfAbsent(connection.rejections, RejectionFile::new);
        StartTrial begun = new StartTrial(source, environment, decoders, connection.log);
        trial = begun;
        List<ConfigImport> recalled = file.take(source, environment).map(begun::recall).orElse(List.of());
        begun.run(() -> EarlyProperties.problems(environment));
        // The cause of a rejection may have been outside the application, such as a database that was down.
        source.onStarted(() -> recalled.forEach(ConfigImport::retry));
        source.onDecision(() -> file.update(source, environment));
        onFailure = () -> file.startFailed(source, environment);
    }

    void startFailed() {
        onFailure.run();
    }

    void beforeBeans(ConfigurableApplicationContext context) {
        StartTrial begun = trial;
        if (begun != null && !begun.candidates().isEmpty()) {
            context.getBeanFactory().registerSingleton("rosterStartTrial",
                    new BeforeFirstBean(() -> tryBeans(begun, context, LogFactory.getLog(StartTrial.class))));
        }
    }

    private static void tryBeans(StartTrial trial, ConfigurableApplicationContext context, Log log) {
        if (trial.run(() -> problems(context, log))) {
            log.warn("The conditions of beans and the setup of logging have already seen the rejected version. If it"
                    + " changes one of them, restart the application: the next start uses the last good copy from the"
                    + " beginning");
            ItemDecoders.wrap(context);
            LoggingLevelRefresher.refreshLevels(context);
        }
        context.getBean(ImportedItems.class).accept();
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
