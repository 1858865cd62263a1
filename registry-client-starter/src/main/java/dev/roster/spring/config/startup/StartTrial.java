package dev.roster.spring.config.startup;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.load.ConfigImport.Fallback;
import dev.roster.spring.config.load.ConfigImport;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.load.ItemDecoders;
import dev.roster.spring.config.load.ItemSources;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.DeferredLog;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Tries the versions that an application starts with, and replaces those that fail by earlier ones. Does
 * nothing when every item equals its copy or has none. Used by the thread that starts the application.
 */
final class StartTrial {

    private final ImportedItems source;
    private final ConfigurableEnvironment environment;
    private final @Nullable ItemDecoders decoders;
    private final Log log;

    StartTrial(ImportedItems source, ConfigurableEnvironment environment, @Nullable ItemDecoders decoders, Log log) {
        this.decoders = decoders;
        this.source = source;
        this.environment = environment;
        this.log = log;
    }

    /** Returns the items in the environment that differ from their earlier versions. */
    List<ConfigImport> candidates(Fallback kind) {
        return source.imports().stream()
                .filter(item -> item.canFallBack(kind) && !ItemSources.of(item.name(), environment).isEmpty())
                .toList();
    }

    /**
     * Rejects the versions that cause problems, and keeps the others. A problem that the copies have too is not held
     * against a version.
     *
     * @param trial returns the problems of the environment as it is
     * @return whether a version was rejected
     */
    boolean run(Supplier<List<Problem>> trial) {
        List<ConfigImport> candidates = candidates(Fallback.ACCEPTED);
        List<Problem> all = candidates.isEmpty() ? List.of() : trial.get();
        if (all.isEmpty()) {
            return false;
        }
        candidates.forEach(item -> fallBack(item, Fallback.ACCEPTED, reason(all), all));
        Set<String> anyway = trial.get().stream().map(Problem::property).collect(Collectors.toSet());
        // One item may need another, so go on until no further one can be taken.
        // The items of a change set have one revision, and are taken or left together.
        List<List<ConfigImport>> left = List.copyOf(candidates.stream()
                .collect(Collectors.groupingBy(ConfigImport::seenRevision, TreeMap::new, Collectors.toList()))
                .values());
        for (int before = 0; left.size() != before;) {
            before = left.size();
            left = left.stream().filter(items -> !tryAlone(items, trial, anyway)).toList();
        }
        left.stream().flatMap(List::stream).forEach(this::logRejection);
        return !left.isEmpty();
    }

    /** Returns whether the current versions of some items work; if not, their copies stay in use. */
    private boolean tryAlone(List<ConfigImport> items, Supplier<List<Problem>> trial, Set<String> anyway) {
        items.forEach(ConfigImport::forgetRejection);
        items.forEach(this::reload);
        List<Problem> problems = trial.get().stream().filter(problem -> !anyway.contains(problem.property())).toList();
        if (!problems.isEmpty()) {
            items.forEach(item -> fallBack(item, Fallback.ACCEPTED, reason(problems), problems));
            items.forEach(item -> item.rejectedWith(items));
        }
        return problems.isEmpty();
    }

    /**
     * Rejects the versions that the previous run rejected, or could not start with.
     *
     * @return the items, to be tried again when the application runs
     */
    List<ConfigImport> recall(RejectionFile.Rejection rejection) {
        List<ConfigImport> items = candidates(rejection.fallback()).stream()
                .filter(item -> rejection.fallback() == Fallback.STARTED || rejection.items().contains(item.name()))
                .toList();
        items.forEach(item -> fallBack(item, rejection.fallback(), rejection.reason(), rejection.problems()));
        items.forEach(this::logRejection);
        return items;
    }

    private void fallBack(ConfigImport item, Fallback kind, String reason, List<Problem> problems) {
        item.fallBack(kind, reason, problems);
        reload(item);
    }

    private static String reason(List<Problem> problems) {
        return problems.stream().map(Problem::toString).collect(Collectors.joining("; "));
    }

    private void logRejection(ConfigImport item) {
        log.error(item.describeFallBack(String.valueOf(item.report().reason())));
    }

    private void reload(ConfigImport item) {
        List<PropertySource<?>> before = environment.getPropertySources().stream().toList();
        source.sources().reload(item.name(), environment, new DeferredLog(), false);
        if (decoders != null) {
            decoders.postProcess(before, environment);
        }
    }
}
