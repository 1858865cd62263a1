package dev.roster.spring.config.live;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PlaceholderUse;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.ValueInjection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.util.PropertyPlaceholderHelper;
import org.springframework.util.ReflectionUtils;

/**
 * Injects {@code @Value} fields and setters of singletons again when a property in their expression has changed, as
 * Apollo's client does. Unlike there, a value that cannot be injected rejects the version. Beans are only inspected by a
 * refresh, so that the start costs nothing.
 */
public final class ValueAnnotations implements LiveProperties {
    private static final PropertyPlaceholderHelper PLACEHOLDERS = new PropertyPlaceholderHelper("${", "}", ":", '\\',
            true);

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;

    public ValueAnnotations(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public List<Effect> apply(Set<String> changed) {
        List<Runnable> writes = new ArrayList<>();
        List<Effect> effects = prepare(changed, writes);
        // No field changes unless all expressions resolve.
        writes.forEach(Runnable::run);
        return effects;
    }

    @Override
    public List<Effect> forecast(Set<String> properties) {
        return prepare(properties, null);
    }

    /** @param writes null for a forecast, which evaluates no expression */
    private List<Effect> prepare(Set<String> names, @Nullable List<Runnable> writes) {
        Map<ConfigurationPropertyName, List<String>> changed = names.stream()
                .collect(Collectors.groupingBy(PropertyNames::of));
        List<Effect> effects = new ArrayList<>();
        for (DefinedBean bean : DefinedBean.allOf(beans)) {
            Object singleton = beans.containsSingleton(bean.name()) ? beans.getSingleton(bean.name()) : null;
            if (singleton != null) {
                effects.addAll(prepare(bean, withoutProxies(singleton), changed, writes));
            }
        }
        return effects;
    }

    private List<Effect> prepare(DefinedBean bean, Object instance,
            Map<ConfigurationPropertyName, List<String>> changed,
            @Nullable List<Runnable> writes) {
        Map<String, Effect> effects = new TreeMap<>();
        List<String> notInjected = new ArrayList<>();
        for (PlaceholderUse use : PlaceholderUse.allOf(bean)) {
            Set<String> used = used(use.text(), changed);
            ValueInjection target = used.isEmpty() ? null : ValueInjection.of(use, instance, used.iterator().next());
            if (target == null) {
                notInjected.addAll(used);
                continue;
            }
            if (writes != null) {
                Object value = target.resolve(beans);
                writes.add(() -> target.write(instance, value));
            }
            used.forEach(property -> effects.put(property, mayDerive(bean, instance)
                    ? new Effect(property, bean.name(), PropertyState.UNKNOWN,
                            "@Value was injected again, but init or @Bean methods ran with the old value")
                    : new Effect(property, bean.name(), PropertyState.IN_EFFECT, null)));
        }
        // Another use in the same bean, such as a constructor parameter, keeps the old value.
        notInjected.forEach(effects::remove);
        return List.copyOf(effects.values());
    }

    /** Returns the changed properties that an expression reads now, in nested placeholders and defaults too. */
    private Set<String> used(String expression, Map<ConfigurationPropertyName, List<String>> changed) {
        Set<String> used = new TreeSet<>();
        PLACEHOLDERS.replacePlaceholders(expression, placeholder -> {
            // Only a placeholder in canonical form finds other spellings.
            boolean relaxed = ConfigurationPropertyName.isValid(placeholder);
            changed.getOrDefault(PropertyNames.of(placeholder), List.of()).stream()
                    .filter(name -> relaxed || name.equals(placeholder))
                    .forEach(used::add);
            return environment.containsProperty(placeholder)
                    ? environment.resolvePlaceholders("${" + placeholder + "}")
                    : null;
        });
        return used;
    }

    /** Whether the bean has code that ran once after injection, and may have built something from the values. */
    private static boolean mayDerive(DefinedBean bean, Object instance) {
        return bean.hasInitMethod() || instance instanceof SmartInitializingSingleton || instance instanceof Lifecycle
                || instance instanceof FactoryBean || Arrays.stream(ReflectionUtils.getAllDeclaredMethods(bean.type()))
                        .anyMatch(method -> MergedAnnotations.from(method).isPresent(Bean.class));
    }

    private static Object withoutProxies(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : withoutProxies(target);
    }
}
