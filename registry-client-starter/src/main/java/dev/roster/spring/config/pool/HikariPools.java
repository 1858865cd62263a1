package dev.roster.spring.config.pool;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.roster.spring.config.binding.BindingProblems;
import dev.roster.spring.config.live.LiveProperties;
import dev.roster.spring.config.live.PendingChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.CustomEditorConfigurer;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.convert.ConversionException;
import org.springframework.util.StringUtils;

/**
 * Finds the Hikari pools among the singletons, and the properties that configure each. As the first post-processor it
 * sees a pool before properties are bound to it, and before another one wraps it.
 */
public final class HikariPools implements LiveProperties, BeanPostProcessor, PriorityOrdered {
    private static final Logger LOG = LoggerFactory.getLogger(HikariPools.class);

    private final ConfigurableApplicationContext context;
    private final ConfigurableListableBeanFactory beans;
    private final Supplier<PendingChanges> pending;
    private final Executor later;
    private final Map<String, HikariConfig> defaults = new ConcurrentHashMap<>();
    private final Map<String, LivePool> pools = new ConcurrentSkipListMap<>();

    public HikariPools(ConfigurableApplicationContext context, Supplier<PendingChanges> pending, Executor later) {
        this.context = context;
        this.beans = context.getBeanFactory();
        this.pending = pending;
        this.later = later;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof HikariConfig config && beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name).isSingleton()) {
            defaults.putIfAbsent(name, HikariProperties.copy(config));
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof HikariDataSource pool && !pools.containsKey(name)) {
            HikariProperties properties = propertiesOf(name);
            if (properties != null) {
                try {
                    pools.put(name, new LivePool(name, pool, properties, context.getEnvironment(), later));
                } catch (BindException e) {
                    LOG.info("{} is not changed by a refresh: {} needs the application's converters", name,
                            e.getName());
                }
            }
        }
        return bean;
    }

    private @Nullable HikariProperties propertiesOf(String name) {
        HikariConfig base = defaults.get(name);
        if (base == null) {
            return null;
        }
        String poolPrefix = prefix(name);
        List<String> connectionPrefixes = new ArrayList<>();
        for (String dependency : beans.getDependenciesForBean(name)) {
            String prefix = beans.containsBeanDefinition(dependency) ? prefix(dependency) : null;
            if (prefix == null) {
                continue;
            }
            Class<?> type = beans.getType(dependency, false);
            HikariConfig config = defaults.get(dependency);
            if (poolPrefix == null && config != null && type == HikariConfig.class) {
                poolPrefix = prefix;
                base = config;
            } else if (isDataSourceProperties(type)) {
                connectionPrefixes.add(prefix);
            }
        }
        String connectionPrefix = connectionPrefixes.size() == 1 ? connectionPrefixes.get(0) : null;
        return poolPrefix == null && connectionPrefix == null
                ? null
                : new HikariProperties(base, poolPrefix, connectionPrefix).withoutLoginOf(context.getEnvironment());
    }

    private @Nullable String prefix(String bean) {
        ConfigurationProperties annotation = beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
        return annotation == null ? null : annotation.prefix();
    }

    /** By name, since the class is optional and its package depends on the version of Spring Boot. */
    private static boolean isDataSourceProperties(@Nullable Class<?> type) {
        return type != null && (type.getName().matches("org\\.springframework\\.boot\\..*\\.DataSourceProperties")
                || isDataSourceProperties(type.getSuperclass()));
    }

    @Override
    public boolean isPartOfTrial() {
        return true;
    }

    @Override
    public List<Effect> apply(Set<String> changed) {
        return effects(pool -> prepare(pool, changed));
    }

    @Override
    public List<Effect> forecast(Set<String> properties) {
        return effects(pool -> pool.forecast(properties));
    }

    private List<Effect> effects(Function<LivePool, List<Effect>> ofPool) {
        // The list has Hikari's class by default, because a rebind would close the pool. A bean's name is the user's wish.
        Set<String> excluded = StringUtils.commaDelimitedListToSet(
                context.getEnvironment().getProperty("spring.cloud.refresh.never-refreshable"));
        List<Effect> effects = new ArrayList<>();
        pools.forEach((name, pool) -> {
            if (!excluded.contains(name)) {
                effects.addAll(ofPool.apply(pool));
            }
        });
        return effects;
    }

    private List<Effect> prepare(LivePool pool, Set<String> changed) {
        try {
            return pool.prepare(changed, pending.get());
        } catch (BindException e) {
            // The trial binding, which has the converters, has accepted the value.
            if (BindingProblems.find(e, ConversionException.class) != null && hasConverters()) {
                return pool.unchanged(changed,
                        "not applied, since " + e.getName() + " needs the application's converters");
            }
            throw e;
        }
    }

    private boolean hasConverters() {
        return beans.containsBean(ConfigurableApplicationContext.CONVERSION_SERVICE_BEAN_NAME)
                || beans.getBeanNamesForAnnotation(ConfigurationPropertiesBinding.class).length > 0
                || beans.getBeanNamesForType(CustomEditorConfigurer.class, false, false).length > 0;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
