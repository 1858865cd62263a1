package dev.roster.server.boot;

import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.ResolvableType;

/**
 * Speeds up lookups by type, each of which tests all of the server's beans. A generated definition states its bean's
 * class, so a comparison of raw classes rules out nearly all of them. Spring decides about the rest.
 */
final class AotBeanFactory extends DefaultListableBeanFactory {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean isTypeMatch(String name, ResolvableType type, boolean allowFactoryBeanInit) {
        return mayMatch(name, type.toClass()) && super.isTypeMatch(name, type, allowFactoryBeanInit);
    }

    private boolean mayMatch(String name, Class<?> wanted) {
        if (wanted.isPrimitive() || !containsBeanDefinition(name)) {
            return true;
        }
        Class<?> declared = getMergedLocalBeanDefinition(name).getTargetType();
        if (declared == null || wanted.isAssignableFrom(declared) || FactoryBean.class.isAssignableFrom(declared)) {
            return true;
        }
        Object bean = getSingleton(name, false);
        return wanted.isInstance(bean) || bean instanceof FactoryBean;
    }
}
