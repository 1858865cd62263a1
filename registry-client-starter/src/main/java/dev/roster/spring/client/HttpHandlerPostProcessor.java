package dev.roster.spring.client;

import java.lang.reflect.Method;
import java.util.function.UnaryOperator;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.http.server.reactive.HttpHandler;

/**
 * Decorates the handler of a WebFlux application, whether Spring Boot or the application defines it. Spring's own hook,
 * {@code HttpHandlerDecoratorFactory}, is a {@code Function}, and Spring Cloud Function and Stream take every such bean
 * for one of the application's functions. For the starter's own use.
 */
public final class HttpHandlerPostProcessor implements BeanPostProcessor {
    private final ConfigurableListableBeanFactory beans;
    private final UnaryOperator<HttpHandler> decorator;

    /** Creates a post-processor, which calls the decorator when the handler has been created. */
    public HttpHandlerPostProcessor(ConfigurableListableBeanFactory beans, UnaryOperator<HttpHandler> decorator) {
        this.beans = beans;
        this.decorator = decorator;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof HttpHandler handler && isDeclaredAsHandler(name) ? decorator.apply(handler) : bean;
    }

    /** A bean that is declared with a narrower type may be injected by that type, which a decorator does not have. */
    private boolean isDeclaredAsHandler(String name) {
        Method factory = beans.containsBeanDefinition(name)
                && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                        ? definition.getResolvedFactoryMethod()
                        : null;
        return factory != null && factory.getReturnType() == HttpHandler.class;
    }
}
