package dev.roster.server.boot;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ClassUtils;

/**
 * Evaluates Roster's own conditions at run time, and removes the generated definitions of features that are off. Only
 * the conditions on a bean's class and method count, so a class that an optional configuration nests, imports or scans
 * needs a condition of its own.
 *
 * @param sources the {@code Class} or {@code Class#method} that defines each conditional bean, by bean name
 */
record OptionalBeans(Map<String, String> sources) implements ApplicationContextInitializer<GenericApplicationContext> {
    private static final String CONDITIONAL = Conditional.class.getName();

    static Map<String, String> find(ConfigurableListableBeanFactory beans) {
        Map<String, String> sources = new HashMap<>();
        for (String name : beans.getBeanDefinitionNames()) {
            if (beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
                    && bean.getMetadata().getClassName().startsWith("dev.roster.")) {
                MethodMetadata method = bean.getFactoryMethodMetadata();
                if (method != null && method.isAnnotated(CONDITIONAL)) {
                    sources.put(name, bean.getMetadata().getClassName() + "#" + method.getMethodName());
                } else if (bean.getMetadata().isAnnotated(CONDITIONAL)) {
                    sources.put(name, bean.getMetadata().getClassName());
                }
            }
        }
        return sources;
    }

    @Override
    public void initialize(GenericApplicationContext context) {
        Map<String, Boolean> outcomes = new HashMap<>();
        sources.forEach((name, source) -> {
            if (!Stream.of(source.split("#", 2)[0], source)
                    .allMatch(element -> outcomes.computeIfAbsent(element,
                            _ -> isEnabled(element, new Context(context))))) {
                context.removeBeanDefinition(name);
            }
        });
    }

    private static boolean isEnabled(String source, Context context) {
        String[] names = source.split("#", 2);
        var type = AnnotationMetadata.introspect(ClassUtils.resolveClassName(names[0], context.getClassLoader()));
        return names.length == 1
                ? matches(type, context)
                : type.getAnnotatedMethods(CONDITIONAL).stream()
                        .filter(method -> method.getMethodName().equals(names[1]))
                        .allMatch(method -> matches(method, context));
    }

    private static boolean matches(AnnotatedTypeMetadata element, Context context) {
        return element.getAnnotations().stream(Conditional.class)
                .flatMap(conditional -> Stream.of(conditional.getClassArray("value"))).allMatch(type -> {
                    Condition condition = BeanUtils.instantiateClass(type, Condition.class);
                    // One that looks at other beans holds only at the time of parsing.
                    return condition instanceof ConfigurationCondition || condition.matches(context, element);
                });
    }

    private record Context(GenericApplicationContext application) implements ConditionContext {
        @Override
        public BeanDefinitionRegistry getRegistry() {
            return application;
        }

        @Override
        public ConfigurableListableBeanFactory getBeanFactory() {
            return application.getBeanFactory();
        }

        @Override
        public Environment getEnvironment() {
            return application.getEnvironment();
        }

        @Override
        public ResourceLoader getResourceLoader() {
            return application;
        }

        @Override
        public @Nullable ClassLoader getClassLoader() {
            return application.getClassLoader();
        }
    }
}
