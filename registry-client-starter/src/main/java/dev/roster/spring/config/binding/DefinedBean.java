package dev.roster.spring.config.binding;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What a bean definition says about a bean, which need not exist yet.
 *
 * @param name name of the bean; of a scoped bean, the name of its target
 * @param type its class, without proxies
 * @param factoryMethod its {@code @Bean} method, null if it has none
 * @param prefix prefix of its {@code @ConfigurationProperties}, null if it is another kind of bean
 * @param constructorBound whether those are bound by its constructor
 * @param wrapped whether the factory hands out an object of another class, which is no Spring proxy of this one
 */
public record DefinedBean(String name, Class<?> type, BeanDefinition definition, @Nullable Method factoryMethod,
        @Nullable ConfigurationPropertyName prefix, boolean constructorBound, boolean wrapped) {

    private static final Logger LOG = LoggerFactory.getLogger(DefinedBean.class);

    /** Lists the beans of a factory, without creating any. */
    public static List<DefinedBean> allOf(ConfigurableListableBeanFactory beans) {
        return Arrays.stream(beans.getBeanDefinitionNames()).flatMap(name -> of(beans, name).stream()).toList();
    }

    /** Returns a bean; empty if it has no definition of its own, or cannot be inspected. */
    public static Optional<DefinedBean> of(ConfigurableListableBeanFactory beans, String name) {
        try {
            return Optional.ofNullable(inspect(beans, name));
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("Bean '{}' cannot be inspected", name, e);
            return Optional.empty();
        }
    }

    private static @Nullable DefinedBean inspect(ConfigurableListableBeanFactory beans, String name) {
        BeanDefinition definition = beans.getMergedBeanDefinition(name);
        if (definition.isAbstract() || beans.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name))) {
            return null;
        }
        Object proxied = definition.getAttribute(AutoProxyUtils.ORIGINAL_TARGET_CLASS_ATTRIBUTE);
        Class<?> type = proxied instanceof Class<?> target ? target : beans.getType(name, false);
        if (type == null) {
            return null;
        }
        Method factory = definition instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null;
        Class<?> declared = factory == null ? definition.getResolvableType().resolve() : factory.getReturnType();
        boolean wrapped = false;
        if (declared != null && !declared.isAssignableFrom(type) && prefix(declared, factory) != null) {
            Object instance = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
            wrapped = !declared.isInstance(instance == null ? null : AopProxyUtils.getSingletonTarget(instance));
            type = declared;
        }
        Object bindMethod = beans.getBeanDefinition(name).getAttribute(BindMethod.class.getName());
        return new DefinedBean(name, ClassUtils.getUserClass(type), definition, factory, prefix(type, factory),
                bindMethod == BindMethod.VALUE_OBJECT, wrapped);
    }

    private static @Nullable ConfigurationPropertyName prefix(Class<?> type, @Nullable Method factory) {
        ConfigurationProperties annotation = factory == null
                ? null
                : AnnotatedElementUtils.findMergedAnnotation(factory, ConfigurationProperties.class);
        if (annotation == null) {
            annotation = AnnotatedElementUtils.findMergedAnnotation(type, ConfigurationProperties.class);
        }
        return annotation == null ? null : PropertyNames.of(annotation.prefix());
    }

    /** Returns whether the property is under this bean's prefix. */
    public boolean covers(ConfigurationPropertyName property) {
        return prefix != null && PropertyNames.contains(prefix, property);
    }

    /** Returns the name that users know. */
    public String shownName() {
        return ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
    }

    /** Returns the label for a properties bean in messages, since its name is often generated. */
    public String label() {
        return name.endsWith(type.getName()) ? ClassUtils.getShortName(type) : "bean '" + shownName() + "'";
    }

    /** Returns the class whose code creates the bean. */
    public Class<?> maker() {
        return factoryMethod == null ? type : factoryMethod.getDeclaringClass();
    }

    /** Returns whether it has code that runs once its properties are set. */
    public boolean hasInitMethod() {
        return InitializingBean.class.isAssignableFrom(type) || definition.getInitMethodName() != null
                || Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
                        .anyMatch(
                                method -> MergedAnnotations.from(method).isPresent("jakarta.annotation.PostConstruct"));
    }

    public boolean isRefreshScoped() {
        return RefreshAutoConfiguration.REFRESH_SCOPE_NAME.equals(definition.getScope());
    }

    /** Returns whether every start creates this bean. */
    public boolean isEager() {
        return !definition.isLazyInit() && (definition.isSingleton() || isRefreshScoped());
    }
}
