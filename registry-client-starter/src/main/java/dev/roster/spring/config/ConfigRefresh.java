package dev.roster.spring.config;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.binding.BindingProblems;
import dev.roster.spring.config.binding.MaskedFailure;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import dev.roster.spring.config.binding.TrialBinding;
import dev.roster.spring.config.live.EffectiveChangeEvent;
import dev.roster.spring.config.live.LiveProperties;
import dev.roster.spring.config.live.LiveProperties.Effect;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.load.ItemDecoders;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * A refresh, whole or not at all. It updates the environment, binds what has changed on trial, rebinds beans with changed
 * properties, recreates beans in {@code @RefreshScope} and calls the {@link LiveProperties}. If any of that fails,
 * everything is put back: the application keeps what it had, and the versions at fault are left out until there are
 * others. A failure of the starter's own inspections is no fault of a version. Its monitor is the lock of refreshes.
 */
final class ConfigRefresh {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigRefresh.class);

    private final ConfigurableApplicationContext context;
    private final RefreshScope scope;
    private final ImportedItems source;
    private final ConfigurationPropertiesRebinder rebinder;
    private final TrialBinding trial;
    private final PropertyStates states;

    ConfigRefresh(ConfigurableApplicationContext context, RefreshScope scope, ImportedItems source,
            ConfigurationPropertiesRebinder rebinder, PropertyStates states) {
        this.context = context;
        this.scope = scope;
        this.source = source;
        this.rebinder = rebinder;
        this.trial = new TrialBinding(context);
        this.states = states;
    }

    /**
     * Applies the new versions of items, and leaves all other property sources as they are.
     *
     * @return names of the properties that have another value
     * @throws RosterConfigRejectedException if it failed and was taken back
     */
    synchronized Set<String> ofItems() {
        return refresh(null, true);
    }

    /**
     * As {@link #ofItems}, after Spring Cloud has loaded all property sources again.
     *
     * @param scoped whether to recreate the beans in {@code @RefreshScope}
     */
    synchronized Set<String> ofEverything(Runnable springCloudsUpdate, boolean scoped) {
        return refresh(springCloudsUpdate, scoped);
    }

    private Set<String> refresh(@Nullable Runnable springCloudsUpdate, boolean scoped) {
        ConfigurableEnvironment environment = context.getEnvironment();
        EnvironmentState before = new EnvironmentState(environment);
        Set<String> changed = Set.of();
        boolean beansTouched = false;
        List<Effect> effects;
        states.beforeRefresh();
        try {
            update(before, springCloudsUpdate);
            changed = before.changes(environment);
            check(changed, before);
            beansTouched = true;
            effects = apply(event(changed, springCloudsUpdate), scoped);
        } catch (RuntimeException | Error thrown) {
            // An error too, such as that of a missing class, must not leave half of a refresh behind.
            RuntimeException e = thrown instanceof RuntimeException plain ? plain : new IllegalStateException(thrown);
            // While the environment still has the values that must be masked.
            List<Problem> problems = BindingProblems.of(e, environment);
            RuntimeException masked = masked(e);
            before.restore(environment.getPropertySources());
            Map<String, Long> versions = source.pending();
            // For its side effects: Actuator shows the values that were bound last, and a setter may write a static field.
            trial.problems(changed);
            // What fails with the old values too says nothing about the version, which the next start should try.
            boolean lasting = (!beansTouched || takeBack(event(changed, springCloudsUpdate), scoped, e))
                    && !(e instanceof RosterConfigRejectedException rejected && rejected.isExternal());
            if (springCloudsUpdate == null) {
                source.reject(reason(problems, thrown), problems, !lasting);
            } else {
                source.postpone();
            }
            tell(new RosterConfigEvent.Rejected(springCloudsUpdate == null ? versions : Map.of(), problems, e));
            throw new RosterConfigRejectedException(problems, masked);
        }
        Map<String, Long> versions = source.pending();
        // First, so that no report has the new version without its states.
        try {
            states.refreshed(versions, source.namespace(), changed, effects, scoped);
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("The states of the changed properties could not be found", masked(e));
        }
        source.accept();
        if (!versions.isEmpty()) {
            tell(new RosterConfigEvent.Applied(versions, changed));
        }
        source.retryAfter(changed);
        return changed;
    }

    private void update(EnvironmentState before, @Nullable Runnable springCloudsUpdate) {
        ConfigurableEnvironment environment = context.getEnvironment();
        if (springCloudsUpdate != null) {
            springCloudsUpdate.run();
            before.removeLeftOver(environment.getPropertySources());
        }
        // Spring Cloud does not see every import: not those of bootstrap files or test properties.
        if (!source.outdated().isEmpty()) {
            List<PropertySource<?>> old = environment.getPropertySources().stream().toList();
            source.reloadOutdated(environment);
            context.getBeanProvider(ItemDecoders.class).ifUnique(decoders -> decoders.postProcess(old, environment));
        }
        ItemDecoders.wrap(context);
    }

    /** A problem of an unchanged property that the trial finds with the old values too is not the version's. */
    private void check(Set<String> changed, EnvironmentState before) {
        try {
            trial.check(changed);
        } catch (RosterConfigRejectedException e) {
            if (e.problems().isEmpty() || e.problems().stream().map(problem -> PropertyNames.of(problem.property()))
                    .anyMatch(name -> changed.stream()
                            .anyMatch(key -> PropertyNames.contains(name, PropertyNames.of(key))))) {
                throw e;
            }
            MutablePropertySources sources = context.getEnvironment().getPropertySources();
            EnvironmentState after = new EnvironmentState(context.getEnvironment());
            before.restore(sources);
            List<String> anyway = trial.problems(changed).stream().map(Problem::property).toList();
            after.restore(sources);
            if (!e.problems().stream().map(Problem::property).allMatch(anyway::contains)) {
                throw e;
            }
        }
    }

    // The message of an exception of the application may have a secret in it.
    private static String reason(List<Problem> problems, Throwable failure) {
        if (!problems.isEmpty()) {
            return String.join("; ", problems.stream().map(Problem::toString).toList());
        }
        String bean = failure instanceof BeanCreationException creation ? creation.getBeanName() : null;
        return NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName()
                + (bean == null ? "" : " in bean '" + bean.replaceFirst("^scopedTarget\\.", "") + "'")
                + ", see the log";
    }

    private RuntimeException masked(Throwable failure) {
        return MaskedFailure.of(failure, context.getEnvironment());
    }

    private EffectiveChangeEvent event(Set<String> changed, @Nullable Runnable springCloudsUpdate) {
        return new EffectiveChangeEvent(context, changed, springCloudsUpdate != null);
    }

    private List<Effect> apply(EffectiveChangeEvent event, boolean scoped) {
        Set<String> changed = event.getKeys();
        if (changed.isEmpty() && !event.isRequested()) {
            return List.of();
        }
        context.publishEvent(event);
        if (scoped) {
            scope.refreshAll();
            makeScopedBeans();
        }
        return context.getBeanProvider(LiveProperties.class).orderedStream()
                .flatMap(live -> apply(live, changed).stream()).toList();
    }

    private List<Effect> apply(LiveProperties live, Set<String> changed) {
        try {
            return live.apply(changed);
        } catch (RuntimeException | LinkageError e) {
            if (BindingProblems.find(e, RosterConfigRejectedException.class) != null
                    || BindingProblems.find(e, BindException.class) != null) {
                throw e;
            }
            String name = live.getClass().getSimpleName();
            LOG.warn("{} failed, so the changed properties may not have reached all beans", name, masked(e));
            return changed.stream().map(property -> new Effect(property, name, PropertyState.UNKNOWN,
                    "the starter could not update it, see the log")).toList();
        }
    }

    /** Makes them now rather than when they are needed, so that one which cannot be made is not a caller's trouble. */
    private void makeScopedBeans() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        for (String name : beans.getBeanDefinitionNames()) {
            if (RefreshAutoConfiguration.REFRESH_SCOPE_NAME.equals(beans.getBeanDefinition(name).getScope())
                    && !beans.getBeanDefinition(name).isLazyInit()) {
                beans.getBean(name);
            }
        }
    }

    // A bean or listener that failed with the new values may fail with the old ones too.
    private boolean takeBack(EffectiveChangeEvent event, boolean scoped, RuntimeException cause) {
        try {
            apply(event, scoped);
            rebinder.getErrors().clear();
            return true;
        } catch (RuntimeException | Error e) {
            cause.addSuppressed(e);
            LOG.error("Some beans could not be rolled back after a failed refresh", masked(e));
            return false;
        }
    }

    // A listener of the application may throw anything; the refresh is over by then.
    private void tell(RosterConfigEvent event) {
        try {
            context.publishEvent(event);
        } catch (RuntimeException | Error e) {
            LOG.error("A listener failed on {}", event, masked(e));
        }
    }
}
