package dev.roster.spring.config;

import com.zaxxer.hikari.HikariDataSource;
import dev.roster.spring.client.ApplicationThreads;
import dev.roster.spring.config.live.PendingChanges;
import dev.roster.spring.config.live.ValueAnnotations;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.pool.HikariPools;
import dev.roster.spring.config.pool.OtherPools;
import java.util.HashSet;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.core.MethodParameter;
import org.springframework.core.env.Environment;

/**
 * Changes without a restart that a rebind cannot make: {@link RefreshableProperties}, Hikari pools and {@code @Value}.
 * Holders can be injected with Roster switched off too, and then keep their startup values.
 */
@AutoConfiguration(after = RosterConfigAutoConfiguration.class)
public final class RosterLivePropertiesAutoConfiguration {

    @Bean
    PendingChanges rosterPendingChanges() {
        return new PendingChanges();
    }

    @Bean
    static PropertyHolders rosterPropertyHolders(ConfigurableApplicationContext context,
            ObjectProvider<PendingChanges> pending) {
        return new PropertyHolders(context, pending::getObject);
    }

    @Bean(PropertyHolders.HOLDER_BEAN)
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    <T> RefreshableProperties<T> rosterRefreshableProperties(PropertyHolders holders,
            ConfigurableListableBeanFactory beans) throws NoSuchMethodException {
        DependencyDescriptor target = injectionPoint(beans);
        if (target == null || !RefreshableProperties.class.equals(target.getResolvableType().resolve())) {
            // Code that goes through all beans gets this one too.
            return new RefreshableProperties<>(() -> {
                throw new IllegalStateException("This RefreshableProperties was looked up and has no type. "
                        + "Inject it, with a @ConfigurationProperties type as its type argument");
            });
        }
        @SuppressWarnings("unchecked")
        Class<T> type = (Class<T>) target.getResolvableType().as(RefreshableProperties.class).resolveGeneric();
        if (type == null) {
            throw new IllegalArgumentException("RefreshableProperties in " + target.getMember()
                    + ": expected a @ConfigurationProperties type as its type argument");
        }
        return holders.holderOf(type);
    }

    /** As a parameter of the bean's method it could not be optional. Any parameter of its type serves to ask for it. */
    private static @Nullable DependencyDescriptor injectionPoint(ConfigurableListableBeanFactory beans)
            throws NoSuchMethodException {
        MethodParameter parameter = new MethodParameter(
                DependencyDescriptor.class.getConstructor(DependencyDescriptor.class), 0);
        try {
            return (DependencyDescriptor) RegisteredBean.of(beans, PropertyHolders.HOLDER_BEAN)
                    .resolveAutowiredArgument(
                            new DependencyDescriptor(parameter, true), beans.getTypeConverter(), new HashSet<>());
        } catch (IllegalStateException none) {
            return null;
        }
    }

    @Bean
    @ConditionalOnBean(value = ImportedItems.class, search = SearchStrategy.CURRENT)
    @ConditionalOnMissingBean(value = ConfigRefresh.class, search = SearchStrategy.CURRENT)
    RefreshAcceptance rosterRefreshAcceptance(ImportedItems source, ConfigurableApplicationContext context) {
        return new RefreshAcceptance(source, context);
    }

    @Bean
    @ConditionalOnBean(ConfigRefresh.class)
    @ConditionalOnBooleanProperty("roster.config.refresh.value-annotations")
    ValueAnnotations rosterValueAnnotations(ConfigurableListableBeanFactory beans, Environment environment) {
        return new ValueAnnotations(beans, environment);
    }

    @Bean
    @ConditionalOnBean(ConfigRefresh.class)
    static OtherPools rosterOtherPools(ConfigurableApplicationContext context, ObjectProvider<PendingChanges> pending) {
        return new OtherPools(context, pending::getObject);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(value = HikariDataSource.class, name = "com.zaxxer.hikari.util.Credentials")
    @ConditionalOnBean(ConfigRefresh.class)
    static class Hikari {

        @Bean
        static HikariPools rosterHikariPools(ConfigurableApplicationContext context,
                ObjectProvider<PendingChanges> pending) {
            // It has a thread only while it has work, and the work ends when a pool is closed.
            ScheduledThreadPoolExecutor background = new ScheduledThreadPoolExecutor(1,
                    ApplicationThreads.named("roster-pools", context.getEnvironment()));
            background.setKeepAliveTime(1, TimeUnit.SECONDS);
            background.allowCoreThreadTimeOut(true);
            return new HikariPools(context, pending::getObject, task -> {
                var unused = background.schedule(task, 100, TimeUnit.MILLISECONDS);
            });
        }
    }
}
