package dev.roster.spring.config.pool;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.live.LiveProperties;
import dev.roster.spring.config.live.PendingChanges;
import java.beans.PropertyDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Sets changed properties on data sources other than Hikari's, such as Druid's, without the reset of a rebind. Whether
 * a running pool acts on them is not known. As the first post-processor it sees a pool before another one wraps it.
 */
public final class OtherPools implements LiveProperties, BeanPostProcessor, PriorityOrdered {

    private static final Logger LOG = LoggerFactory.getLogger(OtherPools.class);

    private final ConfigurableApplicationContext context;
    private final Supplier<PendingChanges> pending;
    private final Map<String, DataSource> pools = new ConcurrentSkipListMap<>();

    public OtherPools(ConfigurableApplicationContext context, Supplier<PendingChanges> pending) {
        this.context = context;
        this.pending = pending;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof DataSource pool && !isHikari(pool.getClass())
                && context.getBeanFactory().isCurrentlyInCreation(name)) {
            pools.putIfAbsent(name, pool);
        }
        return bean;
    }

    private static boolean isHikari(@Nullable Class<?> type) {
        return type != null && (type.getName().startsWith("com.zaxxer.hikari.") || isHikari(type.getSuperclass()));
    }

    @Override
    public boolean isPartOfTrial() {
        return true;
    }

    @Override
    public List<Effect> apply(Set<String> changed) {
        List<Effect> effects = forecast(changed);
        effects.forEach(effect -> pending.get().add(() -> set(effect.bean(), effect.property())));
        return effects;
    }

    @Override
    public List<Effect> forecast(Set<String> properties) {
        Set<String> excluded = StringUtils.commaDelimitedListToSet(
                context.getEnvironment().getProperty("spring.cloud.refresh.never-refreshable"));
        return pools.keySet().stream().flatMap(name -> DefinedBean.of(context.getBeanFactory(), name).stream())
                .filter(bean -> bean.definition().isSingleton() && !excluded.contains(bean.name())
                        && !excluded.contains(bean.type().getName()))
                .flatMap(bean -> properties.stream().filter(name -> bean.covers(PropertyNames.of(name)))
                        .map(name -> new Effect(name, bean.name(), PropertyState.UNKNOWN,
                                "the pool may take it only before it starts; the log says if so")))
                .toList();
    }

    private void set(String bean, String property) {
        DataSource pool = Objects.requireNonNull(pools.get(bean));
        ConfigurationPropertyName prefix = Objects
                .requireNonNull(DefinedBean.of(context.getBeanFactory(), bean).orElseThrow().prefix());
        // A list or nested object is bound as a whole.
        ConfigurationPropertyName setting = PropertyNames.of(property).chop(prefix.getNumberOfElements() + 1);
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        ConfigurationPropertySources.get(context.getEnvironment())
                .forEach(source -> sources.add(source.filter(name -> PropertyNames.contains(setting, name))));
        try {
            if (!new Binder(sources, new PropertySourcesPlaceholdersResolver(context.getEnvironment()))
                    .bind(prefix, Bindable.ofInstance(pool)).isBound()) {
                reset(pool, setting.getLastElement(Form.UNIFORM));
            }
        } catch (RuntimeException e) {
            LOG.warn("Bean '{}' does not take {} while it runs, so the change needs a restart ({})", bean, property,
                    NestedExceptionUtils.getMostSpecificCause(e).getClass().getSimpleName());
        }
    }

    /** Gives a removed property the value that it has in a new pool. */
    private static void reset(DataSource pool, String property) {
        BeanWrapper defaults = new BeanWrapperImpl(ClassUtils.getUserClass(pool));
        Stream.of(defaults.getPropertyDescriptors()).map(PropertyDescriptor::getName).filter(property::equalsIgnoreCase)
                .forEach(name -> new BeanWrapperImpl(pool).setPropertyValue(name, defaults.getPropertyValue(name)));
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
