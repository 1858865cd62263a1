package dev.roster.spring.config.rebind;

import dev.roster.spring.config.binding.DefinedBean;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;

/**
 * Finds the singletons that a refresh can rebind, and has each one's state copied before and after Spring Boot binds it,
 * after its init methods, and when the application is ready. Data sources are left to the package {@code pool}.
 */
public final class InitialStates
        implements
            BeanPostProcessor,
            PriorityOrdered,
            ApplicationListener<ApplicationReadyEvent> {

    private final ConfigurableApplicationContext context;
    private final Map<String, PropertiesBean> beans = new ConcurrentHashMap<>();

    public InitialStates(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Returns the beans that have been created, by name. */
    Map<String, PropertiesBean> beans() {
        Map<String, PropertiesBean> created = new TreeMap<>(beans);
        created.keySet().removeIf(name -> !context.getBeanFactory().containsSingleton(name));
        return created;
    }

    @Nullable
    PropertiesBean bean(String name) {
        return beans.get(name);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        ConfigurableListableBeanFactory factory = context.getBeanFactory();
        if (factory.containsBeanDefinition(name) && factory.isCurrentlyInCreation(name)
                && !(bean instanceof DataSource || bean instanceof FactoryBean<?>)
                && ConfigurationPropertiesBean.get(context, bean, name) != null) {
            DefinedBean.of(factory, name)
                    .filter(found -> found.definition().isSingleton() && found.prefix() != null
                            && !found.constructorBound())
                    .ifPresent(found -> beans.put(name, new PropertiesBean(factory, found, targetOf(bean))));
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        PropertiesBean found = beans.get(name);
        if (found != null && context.getBeanFactory().isCurrentlyInCreation(name)) {
            found.noteInitialized();
        }
        return bean;
    }

    /** Returns the object behind any number of proxies. */
    static Object targetOf(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : targetOf(target);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (event.getApplicationContext() == context) {
            beans().values().forEach(PropertiesBean::applicationReady);
        }
    }

    /** One before Boot's binding. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** The part that runs right after Boot's binding. */
    public static final class AfterBinding implements BeanPostProcessor, PriorityOrdered {
        private final InitialStates states;

        public AfterBinding(InitialStates states) {
            this.states = states;
        }

        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            PropertiesBean found = states.beans.get(name);
            if (found != null && states.context.getBeanFactory().isCurrentlyInCreation(name)) {
                found.bound();
            }
            return bean;
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE + 2;
        }
    }
}
