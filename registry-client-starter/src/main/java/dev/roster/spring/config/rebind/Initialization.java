package dev.roster.spring.config.rebind;

import dev.roster.spring.config.binding.DefinedBean;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What happens to a properties bean after its binding. Init methods that only derive and check values run on the twin,
 * as part of the trial. If they reach outside of the bean, or there is something to destroy, the running bean is
 * <em>restarted</em> instead: destroyed, and initialized again with its new values.
 */
final class Initialization {

    /** What the init methods do. */
    final MethodEffects effects;
    final MethodEffects destruction;
    final boolean restarts;
    /** What the init methods do that a refresh cannot run again. */
    final MethodEffects skipped;

    private final ConfigurableListableBeanFactory beans;
    private final String name;
    private final List<Method> methods;
    private final List<BeanPostProcessor> adjusting;
    private final List<BeanPostProcessor> registering;

    Initialization(ConfigurableListableBeanFactory beans, DefinedBean bean, Object live, boolean withTwins,
            Predicate<Class<?>> hasTwin) {
        this.beans = beans;
        this.name = bean.name();
        Class<?> type = ClassUtils.getUserClass(live);
        Predicate<Class<?>> isBean = other -> isBean(beans, other);
        methods = standardMethods(type);
        MethodEffects standard = new MethodEffects(type, methods, isBean, hasTwin);
        destruction = new MethodEffects(type, destroyMethods(bean.definition(), type), isBean, hasTwin);
        // Such as an executor in a final field, which no init method would bring back.
        boolean restartable = destruction.closed.stream().allMatch(field -> standard.written.contains(field)
                || destruction.written.contains(field) || Members.of(live).field(Members.key(field)) == null);
        List<Method> named = namedMethods(bean, type).filter(method -> !methods.contains(method)).toList();
        List<Method> left = new ArrayList<>(!restartable && standard.reachesOutside ? methods : List.of());
        // As with Spring Cloud. Such a method often starts a server, which a refresh must not stop.
        left.addAll(new MethodEffects(type, named, isBean, hasTwin).reachesOutside ? named : List.of());
        methods.addAll(named);
        methods.removeAll(left);
        skipped = new MethodEffects(type, left, isBean, hasTwin);
        effects = new MethodEffects(type, methods, isBean, hasTwin);

        List<BeanPostProcessor> all = ((AbstractBeanFactory) beans).getBeanPostProcessors();
        adjusting = all.stream().filter(processor -> !isOfFramework(processor) && callsSetter(processor)).toList();
        registering = all.stream().filter(processor -> isOfFramework(processor)
                && processor instanceof DestructionAwareBeanPostProcessor aware && aware.requiresDestruction(live))
                .toList();
        restarts = restartable && (effects.reachesOutside || live instanceof DisposableBean || !registering.isEmpty()
                || (!methods.isEmpty() && !withTwins));
    }

    static boolean isBean(ConfigurableListableBeanFactory beans, Class<?> type) {
        return beans.getBeanNamesForType(type, true, false).length > 0;
    }

    /** Returns the {@code @PostConstruct} methods, those of superclasses first, and {@code afterPropertiesSet}. */
    static List<Method> standardMethods(Class<?> type) {
        List<Method> found = new ArrayList<>(Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type))
                .filter(method -> MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.SUPERCLASS)
                        .isPresent("jakarta.annotation.PostConstruct"))
                .sorted(Comparator.comparingInt(method -> depth(method.getDeclaringClass()))).toList());
        if (InitializingBean.class.isAssignableFrom(type)) {
            found.add(ClassUtils.getMethod(type, "afterPropertiesSet"));
        }
        return new ArrayList<>(found.stream().distinct().toList());
    }

    static Stream<Method> namedMethods(DefinedBean bean, Class<?> type) {
        String[] names = bean.definition() instanceof AbstractBeanDefinition defined
                ? defined.getInitMethodNames()
                : null;
        return Stream.ofNullable(names).flatMap(Stream::of)
                .flatMap(method -> Stream.ofNullable(ReflectionUtils.findMethod(type, method)));
    }

    /** Returns the methods that may be called when a bean is destroyed. */
    static List<Method> destroyMethods(BeanDefinition definition, Class<?> type) {
        List<String> names = new ArrayList<>(List.of("destroy", "close", "shutdown"));
        if (definition instanceof AbstractBeanDefinition defined) {
            Stream.ofNullable(defined.getDestroyMethodNames()).flatMap(Stream::of).forEach(names::add);
        }
        return Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type))
                .filter(method -> method.getParameterCount() == 0 && (names.contains(method.getName())
                        || MergedAnnotations.from(method).isPresent("jakarta.annotation.PreDestroy")))
                .toList();
    }

    private static int depth(Class<?> type) {
        return type.getSuperclass() == null ? 0 : 1 + depth(type.getSuperclass());
    }

    private static boolean isOfFramework(BeanPostProcessor processor) {
        return processor.getClass().getName().matches("org\\.springframework\\..*|dev\\.roster\\.spring\\.config\\."
                + "(PropertyHolders|(rebind|pool)\\.(InitialStates|HikariPools|OtherPools).*)");
    }

    /** One that only notes the beans it sees must not get a twin. */
    private static boolean callsSetter(BeanPostProcessor processor) {
        Class<?> type = ClassUtils.getUserClass(processor);
        return new MethodEffects(type, Stream.of("Before", "After")
                .map(time -> ClassUtils.getMethod(type, "postProcess" + time + "Initialization", Object.class,
                        String.class))
                .toList(), other -> false, other -> false).callsSetter;
    }

    /** Returns whether a restart adds to something that nothing empties first, and that the twin does not show. */
    boolean accumulates() {
        return restarts && effects.addsOutside && !effects.empties && !destruction.reachesOutside;
    }

    /** Returns whether a restart may leave in place what the init methods have done with a value that is now gone. */
    boolean keepsWhatWasRemoved() {
        return restarts && effects.writesOutsideByValue && !effects.empties && !destruction.unregisters;
    }

    /** Finishes a twin that has been bound. */
    void finish(Object twin) {
        adjusting.forEach(processor -> processor.postProcessBeforeInitialization(twin, name));
        if (!restarts) {
            invokeMethods(twin);
        }
        adjusting.forEach(processor -> processor.postProcessAfterInitialization(twin, name));
    }

    void stop(Object live) {
        beans.destroyBean(live);
    }

    void start(Object live) {
        invokeMethods(live);
        // Such as that of @Scheduled, which has forgotten the bean when it was destroyed.
        registering.forEach(processor -> processor.postProcessAfterInitialization(live, name));
    }

    private void invokeMethods(Object target) {
        for (Method method : methods) {
            try {
                ReflectionUtils.makeAccessible(method);
                ReflectionUtils.invokeMethod(method, target);
            } catch (RuntimeException e) {
                throw new BeanCreationException(name, "Invocation of init method failed", e);
            }
        }
    }
}
