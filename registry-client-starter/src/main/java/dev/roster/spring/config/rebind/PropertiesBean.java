package dev.roster.spring.config.rebind;

import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PlaceholderUse;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.ValueInjection;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;

/**
 * A running {@code @ConfigurationProperties} bean with setters, and the copies of its state from which its twins are
 * made. After the start it is used by one refresh at a time.
 */
final class PropertiesBean {

    private static final Logger LOG = LoggerFactory.getLogger(PropertiesBean.class);

    final ConfigurableListableBeanFactory factory;
    final DefinedBean definition;
    final ConfigurationPropertyName prefix;
    final Object live;
    final OutsideSetters setters;
    /**
     * By path, the values that other code has set while the application started, which a restart would set again.
     */
    final Map<List<Field>, Difference> overrides = new HashMap<>();

    /** By path, the maps as they were when the application was ready, if other code had changed them. */
    final Map<List<Field>, Difference> mapsChangedAtStart = new HashMap<>();

    /** The properties of which its init methods may have left an earlier value outside of it. */
    final Set<ConfigurationPropertyName> leftOutside = new HashSet<>();

    /** The state before its first binding; null if it cannot be copied. */
    private volatile @Nullable Object unbound;
    /** The twin whose values it has. Until {@link #finishFirstTwin}, that twin is only bound. */
    private volatile @Nullable Object current;
    /** The state right after its init methods have last run on it. */
    private volatile @Nullable Object initialized;
    private volatile @Nullable Object whenReady;
    private boolean firstTwinFinished;
    private @Nullable Boolean hasInitMethod;
    private @Nullable Initialization initialization;
    private @Nullable List<ValueInjection> injections;

    /** To be called before the bean is bound. */
    PropertiesBean(ConfigurableListableBeanFactory factory, DefinedBean definition, Object live) {
        this.factory = factory;
        this.definition = definition;
        this.prefix = Objects.requireNonNull(definition.prefix());
        this.live = live;
        this.setters = new OutsideSetters(factory, definition.name(), prefix, live);
        this.unbound = snapshot();
    }

    void bound() {
        current = snapshot();
    }

    void noteInitialized() {
        initialized = snapshot();
    }

    /** Returns what its init methods have changed in the running bean, compared with the twin that it has. */
    List<Difference> changesOfInit() {
        Object result = initialized;
        return result == null
                ? List.of()
                : Difference.between(current(), result,
                        path -> initialization().effects.written.contains(path.get(path.size() - 1).getName()));
    }

    void applicationReady() {
        whenReady = snapshot();
    }

    private @Nullable Object snapshot() {
        try {
            return StateCopy.canCopy(live) ? copy(live) : null;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            LOG.debug("Bean '{}' cannot be copied", name(), e);
            return null;
        }
    }

    String name() {
        return definition.name();
    }

    boolean hasTwins() {
        return unbound != null && current != null;
    }

    /** From now on its changed properties are bound in place. */
    void dropTwins() {
        if (hasTwins()) {
            unbound = null;
            initialization = null;
        }
    }

    /** Returns the state with which a new twin is compared. */
    Object previousTwin() {
        // Resilience4j copies shared settings into its instances' properties, and they must not survive a change.
        return type().getName().startsWith("io.github.resilience4j.") ? copy(live) : current();
    }

    private Object current() {
        return Objects.requireNonNull(current);
    }

    void setCurrent(Object twin) {
        current = twin;
    }

    /** @param others the properties beans that have been injected into it */
    Initialization initialization(List<PropertiesBean> others) {
        if (initialization == null) {
            initialization = new Initialization(factory, definition, live, hasTwins(), type -> others.stream()
                    .anyMatch(other -> type.isInstance(other.live) && other.hasTwins()
                            && other.initialization != null && !other.initialization.restarts));
        }
        return initialization;
    }

    boolean hasInitMethod() {
        if (hasInitMethod == null) {
            hasInitMethod = definition.hasInitMethod();
        }
        return hasInitMethod;
    }

    Initialization initialization() {
        return Objects.requireNonNull(initialization);
    }

    @Nullable
    ValueInjection injectionOf(PlaceholderUse use) {
        return use.text().contains("${") ? ValueInjection.of(use, live, use.subject()) : null;
    }

    private List<ValueInjection> injections() {
        if (injections == null) {
            injections = PlaceholderUse.allOf(definition).stream().flatMap(use -> Stream.ofNullable(injectionOf(use)))
                    .toList();
        }
        return injections;
    }

    /** Returns whether one of its {@code @Value} fields and setters names a property. */
    boolean injects(List<ConfigurationPropertyName> properties) {
        return injections().stream()
                .anyMatch(
                        injection -> properties.stream().anyMatch(PropertyNames.referencesOf(injection.use().text())));
    }

    /** Returns whether making a twin may be seen outside of it, as with a setter that writes a static field. */
    boolean hasVisibleTwins() {
        return setters.anyReachesOutside();
    }

    /** Converts its properties without calling its setters. */
    void convertProperties() {
        PartialBinding.convertOnly(factory, copy(Objects.requireNonNull(unbound)), name(), prefix,
                setters::staticDefault);
    }

    /**
     * Returns the state that a restart would give it in the environment as this thread sees it.
     *
     * @param others the properties beans that have been injected into it
     * @param stateOf returns the state in which the twin is to find one of them
     */
    Object newTwin(List<PropertiesBean> others, Function<PropertiesBean, Object> stateOf) {
        return finish(Objects.requireNonNull(unbound), others, stateOf, true);
    }

    /** Repeats on the copy of its first binding what followed that. To be called before the environment changes. */
    void finishFirstTwin(List<PropertiesBean> others) {
        if (firstTwinFinished) {
            return;
        }
        current = finish(current(), others, other -> other.live, false);
        firstTwinFinished = true;
        Object ready = whenReady;
        if (ready != null) {
            for (Difference difference : Difference.between(current(), ready, path -> false)) {
                if (!difference.isOfContainers() && difference.path().stream()
                        .noneMatch(field -> initialization().effects.written.contains(field.getName()))) {
                    overrides.put(difference.path(), difference);
                } else if (difference.after() instanceof Map<?, ?> && !initialization().restarts) {
                    mapsChangedAtStart.put(difference.path(), difference);
                }
            }
        }
        whenReady = null;
    }

    private Object finish(Object state, List<PropertiesBean> others, Function<PropertiesBean, Object> stateOf,
            boolean bind) {
        IdentityHashMap<Object, Object> standIns = new IdentityHashMap<>();
        IdentityHashMap<Object, Object> originals = new IdentityHashMap<>();
        for (PropertiesBean other : others) {
            Object injected = factory.getSingleton(other.name());
            if (injected != null && other.hasTwins()) {
                Object standIn = other.copy(stateOf.apply(other));
                standIns.put(injected, standIn);
                originals.put(standIn, injected);
            }
        }
        Object twin = copy(state, standIns);
        if (bind) {
            injections().forEach(injection -> injection.write(twin, injection.resolve(factory)));
            PartialBinding.bindAll(factory, twin, name(), setters::staticDefault);
        }
        initialization().finish(twin);
        return originals.isEmpty() ? twin : copy(twin, originals);
    }

    private Object copy(Object state) {
        return copy(state, new IdentityHashMap<>());
    }

    private Object copy(Object state, IdentityHashMap<Object, Object> replacements) {
        return copier(replacements).ofBean(state);
    }

    /** Returns a copier that shares the beans that were injected into this one, unless they have a replacement. */
    StateCopy copier(IdentityHashMap<Object, Object> replacements) {
        IdentityHashMap<Object, Object> all = new IdentityHashMap<>();
        singletons(factory.getDependenciesForBean(name())).forEach(other -> all.put(other, other));
        all.putAll(replacements);
        return new StateCopy(all);
    }

    /** Returns the beans into which it has been injected. */
    List<Object> users() {
        return singletons(factory.getDependentBeans(name())).map(InitialStates::targetOf).toList();
    }

    private Stream<Object> singletons(String[] names) {
        return Stream.of(names).filter(factory::containsSingleton)
                .flatMap(other -> Stream.ofNullable(factory.getSingleton(other)));
    }

    Class<?> type() {
        return ClassUtils.getUserClass(live);
    }
}
