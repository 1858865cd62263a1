package dev.roster.spring.config.rebind;

import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PlaceholderUse;
import dev.roster.spring.config.live.ScopedBeanTraits;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the traits of beans in {@code @RefreshScope} in their byte code. */
public final class ScopedBeanCode implements ScopedBeanTraits {

    private final ConfigurableListableBeanFactory beans;
    private final Map<String, Creation> creations = new ConcurrentHashMap<>();
    private final Map<List<Object>, Boolean> unregistering = new ConcurrentHashMap<>();

    private record Creation(boolean selfContained, boolean changesSharedState) {}

    public ScopedBeanCode(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public boolean isSelfContained(String name, Object bean) {
        // The definition does not show the code of a FactoryBean, of a supplier, or of a class behind an interface.
        return !(bean instanceof FactoryBean<?>)
                && DefinedBean.of(beans, name).filter(defined -> defined.type() == ClassUtils.getUserClass(bean)
                        && defined.definition() instanceof AbstractBeanDefinition full
                        && full.getInstanceSupplier() == null).isPresent()
                && creations.computeIfAbsent(name, this::creationOf).selfContained();
    }

    @Override
    public boolean changesSharedState(String name) {
        return creations.computeIfAbsent(name, this::creationOf).changesSharedState();
    }

    private Creation creationOf(String name) {
        try {
            return DefinedBean.of(beans, name).map(this::creationOf).orElse(new Creation(false, true));
        } catch (LinkageError e) {
            // Its class names one of an absent library.
            return new Creation(false, true);
        }
    }

    private Creation creationOf(DefinedBean bean) {
        List<Executable> code = new ArrayList<>(Initialization.standardMethods(bean.type()));
        Initialization.namedMethods(bean, bean.type()).forEach(code::add);
        code.addAll(bean.factoryMethod() == null
                ? List.of(bean.type().getDeclaredConstructors())
                : List.of(bean.factoryMethod()));
        Stream.of(ReflectionUtils.getUniqueDeclaredMethods(bean.type()))
                .filter(method -> method.getName().startsWith("set")).forEach(code::add);
        MethodEffects does = new MethodEffects(bean.type(), code,
                type -> type != bean.maker() && Initialization.isBean(beans, type), type -> false);
        String maker = bean.definition().getFactoryBeanName();
        boolean getsBeans = PlaceholderUse.allOf(bean).stream().anyMatch(use -> use.text().contains("#{"))
                || Stream.of(beans.getDependenciesForBean(bean.name()))
                        .anyMatch(other -> !other.equals(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME)
                                && !(other.equals(maker)
                                        && DefinedBean.of(beans, other).map(DefinedBean::prefix).isEmpty()));
        return new Creation(!getsBeans && !does.reachesOutside, does.changesSharedState);
    }

    @Override
    public boolean unregisters(String name, Object bean) {
        Class<?> type = ClassUtils.getUserClass(InitialStates.targetOf(bean));
        return unregistering.computeIfAbsent(List.of(name, type), key -> {
            try {
                return new MethodEffects(type, Initialization.destroyMethods(beans.getMergedBeanDefinition(name), type),
                        other -> Initialization.isBean(beans, other), other -> false).unregisters;
            } catch (LinkageError e) {
                return true;
            }
        });
    }
}
