package dev.roster.spring.config.rebind;

import dev.roster.spring.config.binding.PlaceholderUse;
import dev.roster.spring.config.live.EffectiveChangeEvent;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.properties.ConfigurationPropertiesBeans;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Takes the place of Spring Cloud's rebinder, whose result differs between patch releases. Every way to rebind a bean
 * ends in a {@link Rebinding}, also {@code POST /actuator/env}. Its monitor keeps them apart.
 */
public final class PropertiesRebinder extends ConfigurationPropertiesRebinder {

    private final InitialStates states;
    private final ConfigurableApplicationContext context;

    public PropertiesRebinder(ConfigurationPropertiesBeans beans, InitialStates states,
            ConfigurableApplicationContext context) {
        super(beans);
        this.states = states;
        this.context = context;
    }

    /**
     * Begins the rebinding of a refresh. It has nothing to do if the application has a rebinder of its own.
     *
     * @param moved the properties that have changed their order
     * @param requested whether more may have changed than the names show
     * @param inOldEnvironment runs a task that is to see the environment of before the refresh
     */
    public static Rebinding begin(ConfigurationPropertiesRebinder rebinder, ConfigurableApplicationContext context,
            Set<String> changed, Set<String> moved, boolean requested, Consumer<Runnable> inOldEnvironment) {
        return new Rebinding(context,
                () -> rebinder instanceof PropertiesRebinder own ? own.refreshable(name -> true) : new TreeMap<>(),
                changed, moved, requested, inOldEnvironment);
    }

    private Map<String, PropertiesBean> refreshable(Predicate<String> names) {
        Set<String> never = getNeverRefreshable();
        Map<String, PropertiesBean> beans = states.beans();
        beans.values().removeIf(
                bean -> !names.test(bean.name()) || never.contains(bean.name())
                        || never.contains(bean.type().getName()));
        return beans;
    }

    /** Returns whether a bean has been created, and is of a kind that can be rebound. */
    public boolean knows(String bean) {
        return states.bean(bean) != null;
    }

    /** Returns whether rebinding its bean resolves an annotation again. */
    public boolean injectsAgain(PlaceholderUse use) {
        PropertiesBean bean = states.bean(use.bean().name());
        return bean != null && bean.hasTwins() && bean.injectionOf(use) != null;
    }

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
        // A refresh has rebound the beans before it publishes its event. The keys are the source in that of Actuator.
        if (!(event instanceof EffectiveChangeEvent)
                && (context.equals(event.getSource()) || event.getKeys().equals(event.getSource()))) {
            rebind(event.getKeys(), name -> true);
        }
    }

    @Override
    public void rebind() {
        rebind(Set.of(), name -> true);
    }

    @Override
    public boolean rebind(String name) {
        // Spring Cloud rebinds the beans of a bootstrap context when the application starts.
        return context.containsLocalBean(name) ? rebind(Set.of(), name::equals) : super.rebind(name);
    }

    @Override
    @SuppressWarnings("rawtypes") // As the method that it overrides.
    public boolean rebind(Class type) {
        String[] names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, (Class<?>) type);
        return names.length > 0 && rebind(names[0]);
    }

    private synchronized boolean rebind(Set<String> changed, Predicate<String> names) {
        Rebinding rebinding = new Rebinding(context, () -> refreshable(names), changed, Set.of(), true, Runnable::run);
        if (changed.isEmpty()) {
            rebinding.includeFrameworkBeans();
        }
        rebinding.prepare();
        rebinding.apply();
        return !refreshable(names).isEmpty();
    }
}
