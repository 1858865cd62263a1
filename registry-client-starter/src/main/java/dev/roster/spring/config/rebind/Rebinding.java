package dev.roster.spring.config.rebind;

import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.binding.BindingProblems;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import dev.roster.spring.config.binding.TrialBinding;
import dev.roster.spring.config.live.LiveProperties.Effect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.context.ConfigurableApplicationContext;

/** The properties beans' part of one refresh: first tried, then applied, and undone if the refresh fails. */
public final class Rebinding {

    private static final Logger LOG = LoggerFactory.getLogger(Rebinding.class);

    private final ConfigurableApplicationContext context;
    private final Supplier<Map<String, PropertiesBean>> candidates;
    private final Map<ConfigurationPropertyName, String> changed = new LinkedHashMap<>();
    private final List<ConfigurationPropertyName> moved;
    private final boolean requested;
    private final Consumer<Runnable> inOldEnvironment;
    private final Map<String, PropertiesBean> known = new HashMap<>();
    private final Set<PropertiesBean> tried = new LinkedHashSet<>();
    private final Map<PropertiesBean, BeanUpdate> updates = new LinkedHashMap<>();
    private final Deque<BeanUpdate> applied = new ArrayDeque<>();
    private boolean frameworkBeans;

    /**
     * Begins one.
     *
     * @param requested whether more may have changed than the names show
     */
    Rebinding(ConfigurableApplicationContext context, Supplier<Map<String, PropertiesBean>> candidates,
            Set<String> changed, Set<String> moved, boolean requested, Consumer<Runnable> inOldEnvironment) {
        this.context = context;
        this.candidates = candidates;
        changed.forEach(name -> this.changed.put(PropertyNames.of(name), name));
        this.moved = moved.stream().map(PropertyNames::of).toList();
        this.requested = requested;
        this.inOldEnvironment = inOldEnvironment;
    }

    /** Has Spring's own beans rebound too, although none of their properties is known to have changed. */
    void includeFrameworkBeans() {
        frameworkBeans = true;
    }

    /** Returns the beans whose trial this is, so that they need no other. */
    public Set<String> beans() {
        return candidates.get().keySet();
    }

    /** Binds, validates and initializes twins of the beans that the changes concern. No running bean changes. */
    public void prepare() {
        Map<String, PropertiesBean> fresh = candidates.get();
        fresh.keySet().removeAll(known.keySet());
        known.putAll(fresh);
        Set<PropertiesBean> seen = new HashSet<>();
        List<PropertiesBean> concerned = new ArrayList<>();
        Set<PropertiesBean> onlyReordered = new HashSet<>();
        fresh.values().forEach(bean -> dependenciesFirst(bean, seen, next -> {
            if (fresh.containsKey(next.name()) && isConcerned(next, concerned)) {
                concerned.add(next);
            } else if (fresh.containsKey(next.name()) && next.hasTwins()
                    && moved.stream().anyMatch(next.definition::covers)) {
                concerned.add(next);
                onlyReordered.add(next);
            }
        }));
        if (concerned.isEmpty()) {
            return;
        }
        PartialBinding.forgetEarlierBindings(context);
        // A twin that can be seen from outside is made when as much as possible is known to be valid.
        List<PropertiesBean> visible = concerned.stream().filter(bean -> bean.hasTwins() && bean.hasVisibleTwins())
                .toList();
        List<RuntimeException> failures = new ArrayList<>();
        visible.forEach(bean -> attempt(bean::convertProperties, failures));
        seen.clear();
        concerned.stream().sorted(Comparator.comparing(visible::contains))
                .forEach(bean -> dependenciesFirst(bean, seen, next -> {
                    if (concerned.contains(next) && (failures.isEmpty() || !visible.contains(next))) {
                        attempt(() -> updates.put(next, update(next)), failures);
                    }
                }));
        // Only a map shows the order of its keys.
        updates.entrySet()
                .removeIf(update -> onlyReordered.contains(update.getKey()) && update.getValue().changesNothing());
        if (!failures.isEmpty()) {
            List<Problem> problems = failures.stream()
                    .flatMap(failure -> BindingProblems.of(failure, context.getEnvironment()).stream()).distinct()
                    .toList();
            throw problems.isEmpty() ? failures.get(0) : new RosterConfigRejectedException(problems, failures.get(0));
        }
    }

    /** Goes on after a failure, so that the user learns of all invalid values at once. */
    private static void attempt(Runnable trial, List<RuntimeException> failures) {
        try {
            trial.run();
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    private void dependenciesFirst(PropertiesBean bean, Set<PropertiesBean> seen, Consumer<PropertiesBean> action) {
        if (seen.add(bean)) {
            injectedInto(bean).forEach(other -> dependenciesFirst(other, seen, action));
            action.accept(bean);
        }
    }

    private List<PropertiesBean> injectedInto(PropertiesBean bean) {
        return Stream.of(context.getBeanFactory().getDependenciesForBean(bean.name()))
                .flatMap(name -> Stream.ofNullable(known.get(name))).toList();
    }

    private boolean isConcerned(PropertiesBean bean, List<PropertiesBean> earlier) {
        if (changed.keySet().stream().anyMatch(bean.definition::covers)) {
            return true;
        } else if (bean.type().getName().startsWith("org.springframework.")) {
            return frameworkBeans;
        } else if (requested || bean.injects(List.copyOf(changed.keySet()))) {
            return true;
        } else if (!bean.hasInitMethod()) {
            return false;
        }
        Initialization initialization = initializationOf(bean);
        // Making a twin does no harm, while a restart needs a reason.
        return injectedInto(bean).stream().anyMatch(earlier::contains) || (initialization.effects.readsEnvironment
                && (!initialization.restarts || initialization.effects.constants.stream().map(PropertyNames::of)
                        .anyMatch(name -> !name.isEmpty()
                                && changed.keySet().stream().anyMatch(one -> PropertyNames.contains(name, one)))));
    }

    private Initialization initializationOf(PropertiesBean bean) {
        dependenciesFirst(bean, new HashSet<>(), next -> next.initialization(injectedInto(next)));
        return bean.initialization();
    }

    private BeanUpdate update(PropertiesBean bean) {
        initializationOf(bean);
        Map<ConfigurationPropertyName, String> own = new LinkedHashMap<>(changed);
        own.keySet().removeIf(name -> !bean.definition.covers(name));
        List<PropertiesBean> others = injectedInto(bean);
        if (bean.hasTwins() && worksWithOldValues(bean, () -> bean.finishFirstTwin(others))) {
            tried.add(bean);
            try {
                return new BeanUpdate(bean, own, this::isSet, () -> bean.newTwin(others, other -> {
                    BeanUpdate update = updates.get(other);
                    return update == null ? other.live : update.state();
                }));
            } catch (ConfigurationPropertiesBindException e) {
                if (worksWithOldValues(bean, () -> bean.newTwin(others, other -> other.live))) {
                    throw e;
                }
            }
        }
        new TrialBinding(context).bind(bean.definition);
        tried.remove(bean);
        bean.dropTwins();
        initializationOf(bean);
        return new BeanUpdate(bean, own, this::isSet, null);
    }

    /** What fails with the values that the bean runs with is a fault of the copy, and says nothing about new ones. */
    private boolean worksWithOldValues(PropertiesBean bean, Runnable step) {
        try {
            inOldEnvironment.accept(step);
            return true;
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("A copy of bean '{}' does not work: {}", bean.name(), e.getClass().getName());
            return false;
        }
    }

    private boolean isSet(ConfigurationPropertyName name) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(context.getEnvironment())) {
            if (source.getConfigurationProperty(name) != null
                    || source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
                return true;
            }
        }
        return false;
    }

    /** Changes the running beans, and returns the properties of which it is not known whether that is enough. */
    public List<Effect> apply() {
        // A lazy bean may have been created with the old values since.
        prepare();
        List<Effect> effects = new ArrayList<>();
        for (BeanUpdate update : updates.values()) {
            applied.add(update);
            effects.addAll(update.apply());
        }
        return effects;
    }

    /** Takes back what the trial and {@link #apply} have done. The environment must be the old one again. */
    public void undo() {
        RuntimeException failure = null;
        for (BeanUpdate update = applied.poll(); update != null; update = applied.poll()) {
            try {
                update.undo();
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        for (PropertiesBean bean : tried) {
            // For the side effects: a setter may write a static field, and Actuator shows what was bound last.
            worksWithOldValues(bean, () -> bean.newTwin(injectedInto(bean), other -> other.live));
            bean.setters.resetStatics(changed.keySet(), this::isSet);
        }
        if (failure != null) {
            throw failure;
        }
    }
}
