package dev.roster.spring.config.usage;

import dev.roster.spring.config.binding.DefinedBean;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/** When Spring or a library calls a method of a bean. */
enum CallTime {
    /** When the bean is initialized, which a rebind repeats. */
    INIT,
    /** Once, when the bean is created or the application starts. */
    START,
    /** It implements a library's method, which may be called once or often. */
    UNKNOWN,
    /** For each request, message or run of a schedule, or never. */
    EACH_TIME;

    private static final List<String> START_ANNOTATIONS = List.of(Autowired.class.getName(), Value.class.getName(),
            "jakarta.inject.Inject", "jakarta.annotation.Resource");
    private static final Pattern START_METHODS = Pattern.compile("afterSingletonsInstantiated"
            + "|getObject|init.*|start|onStartup|bindTo|configure.*|customize|postProcess.*|set[A-Z].*");
    private static final Pattern START_TYPES = Pattern.compile(".*(Configurer|Runner|Initializer|Registrar)");
    private static final Pattern REQUEST_TYPES = Pattern
            .compile("Object|.*(Indicator|Contributor|Interceptor|Filter|Handler|Converter|Validator|Servlet)");

    /** The methods of libraries' types. The references are soft, so that classes can be unloaded. */
    private static final Map<Class<?>, Set<Signature>> SIGNATURES = new ConcurrentReferenceHashMap<>();

    private record Signature(String name, int parameters) {

        static Signature of(Method method) {
            return new Signature(method.getName(), method.getParameterCount());
        }
    }

    /** Returns it for a method of a bean's class or of a superclass. */
    static CallTime of(Method method, DefinedBean bean, Predicate<String> isOwn) {
        MergedAnnotations annotations = MergedAnnotations.from(method);
        String[] initMethods = bean.definition() instanceof AbstractBeanDefinition definition
                ? definition.getInitMethodNames()
                : null;
        if (method.getName().equals("afterPropertiesSet") || annotations.isPresent("jakarta.annotation.PostConstruct")
                || (initMethods != null && List.of(initMethods).contains(method.getName()))) {
            return INIT;
        }
        if ((method.getName().equals("main") && Modifier.isStatic(method.getModifiers()))
                || START_ANNOTATIONS.stream().anyMatch(annotations::isPresent)
                || listensToStart(method, annotations.get(EventListener.class))) {
            return START;
        }
        List<String> overridden = libraryTypesWith(method, bean.type(), isOwn);
        if (overridden.isEmpty()) {
            return EACH_TIME;
        }
        if (START_METHODS.matcher(method.getName()).matches()
                || overridden.stream().anyMatch(START_TYPES.asMatchPredicate())) {
            return START;
        }
        return overridden.stream().anyMatch(REQUEST_TYPES.asMatchPredicate()) ? EACH_TIME : UNKNOWN;
    }

    static boolean servesRequests(Class<?> type) {
        return type.isInterface() && REQUEST_TYPES.matcher(type.getSimpleName()).matches();
    }

    private static boolean listensToStart(Method method, MergedAnnotation<EventListener> listener) {
        return listener.isPresent()
                && Stream.of(listener.getClassArray("classes"), method.getParameterTypes()).flatMap(Arrays::stream)
                        .anyMatch(event -> event.getName().matches("org\\.springframework\\.(context|boot)\\..*"));
    }

    /** Returns the simple names of the libraries' types whose method it overrides. */
    static List<String> libraryTypesWith(Method method, Class<?> type, Predicate<String> isOwn) {
        Set<Class<?>> parents = new LinkedHashSet<>(ClassUtils.getAllInterfacesForClassAsSet(type));
        for (Class<?> parent = type.getSuperclass(); parent != null; parent = parent.getSuperclass()) {
            parents.add(parent);
        }
        List<String> found = new ArrayList<>();
        for (Class<?> parent : parents) {
            if (!isOwn.test(parent.getName())
                    && SIGNATURES.computeIfAbsent(parent, CallTime::signaturesOf).contains(Signature.of(method))) {
                found.add(parent.getSimpleName());
            }
        }
        return found;
    }

    private static Set<Signature> signaturesOf(Class<?> type) {
        return Stream.of(type.getMethods(), type.getDeclaredMethods()).flatMap(Arrays::stream).map(Signature::of)
                .collect(Collectors.toSet());
    }
}
