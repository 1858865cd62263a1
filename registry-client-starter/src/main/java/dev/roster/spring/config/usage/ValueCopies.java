package dev.roster.spring.config.usage;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PlaceholderUse;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.usage.MethodCode.Member;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.asm.Type;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the application's code that keeps a copy of a value, which a refresh does not reach: what runs when a bean is
 * created or the application starts, and what caches. It follows calls, not data, so a constructor that only logs a
 * value counts as a copy. It errs towards "needs a restart" and "unknown".
 */
final class ValueCopies {
    private static final Set<String> REFLECTIVE_COPIES = Set.of("copyProperties", "convertValue");
    private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L[^;]+;");

    private final ConfigurableListableBeanFactory factory;
    private final Set<String> packages = new HashSet<>();
    private final Set<Class<?>> renewed = new HashSet<>();
    private final CallGraph graph;
    private final Map<MethodCode, List<Entry>> entries = new HashMap<>();
    private final Set<MethodCode> calledOnce = new HashSet<>();
    private final Map<String, Set<MethodCode>> initMethods = new HashMap<>();
    private final MethodIndex<Field> byFieldRead;
    private final MethodIndex<String> byDescriptorWritten;
    private final MethodIndex<String> byDescriptorPassedToLibrary;
    private final MethodIndex<String> byClassCalled;
    private final MethodIndex<ConfigurationPropertyName> byPropertyAskedFor;

    /** The singletons that copy objects by reflection when they are created, each with the position of its entry. */
    private final Map<String, Integer> reflectiveCopiers = new HashMap<>();
    private int entryCount;

    /** A method of a bean that may be called only once. Positions follow the order of the beans. */
    private record Entry(int position, DefinedBean bean, MethodCode method, CallTime time) {}

    ValueCopies(ConfigurableListableBeanFactory factory, List<DefinedBean> defined) {
        this.factory = factory;
        List<DefinedBean> beans = defined.stream().flatMap(this::withItsFactory).toList();
        if (AutoConfigurationPackages.has(factory)) {
            packages.addAll(AutoConfigurationPackages.get(factory));
        }
        Set<Class<?>> types = new LinkedHashSet<>();
        Map<Class<?>, List<Class<?>>> children = new HashMap<>();
        for (DefinedBean bean : beans) {
            if (factory.getBeanDefinition(bean.name()) instanceof ScannedGenericBeanDefinition
                    && !isOwn(bean.type().getName())) {
                packages.add(bean.type().getPackageName());
            }
            types.addAll(List.of(bean.type(), bean.maker()));
            types.addAll(childConfigurations(bean, children));
        }
        graph = new CallGraph(types, this::isOwn, factory.getBeanClassLoader());
        for (DefinedBean bean : beans) {
            if (bean.isRefreshScoped() || "request".equals(bean.definition().getScope())) {
                renewed.add(bean.type());
            } else {
                addEntries(bean, childConfigurations(bean, children));
            }
        }
        byFieldRead = new MethodIndex<>(graph, method -> method.reads,
                (read, keys) -> graph.field(read).ifPresent(keys));
        byDescriptorWritten = new MethodIndex<>(graph, method -> method.writes,
                (write, keys) -> keys.accept(write.descriptor()));
        byDescriptorPassedToLibrary = new MethodIndex<>(graph, method -> method.calls, (call, keys) -> {
            if (call.descriptor().contains(";") && !isOwn(call.owner())) {
                CLASS_IN_DESCRIPTOR.matcher(call.descriptor()).results().map(MatchResult::group).forEach(keys);
            }
        });
        byClassCalled = new MethodIndex<>(graph, method -> method.calls, (call, keys) -> {
            if (!call.name().equals("<init>")) {
                keys.accept(call.owner());
            }
        });
        byPropertyAskedFor = new MethodIndex<>(graph, MethodCode::propertyNames,
                (name, keys) -> keys.accept(PropertyNames.of(name)));
        List<MethodCode> copying = new MethodIndex<String>(graph, method -> method.calls,
                (Member call, Consumer<String> keys) -> keys.accept(call.name())).withAny(REFLECTIVE_COPIES);
        entriesOf(graph.withCallers(copying, false)).stream()
                .filter(entry -> entry.bean().definition().isSingleton() && entry.time() != CallTime.UNKNOWN)
                .forEach(entry -> reflectiveCopiers.putIfAbsent(entry.bean().name(), entry.position()));
    }

    /** The type of a bean that a {@link FactoryBean} makes is that of the product, while the factory's code reads values. */
    private Stream<DefinedBean> withItsFactory(DefinedBean bean) {
        return factory.containsSingleton(bean.name())
                && factory.getSingleton(bean.name()) instanceof FactoryBean<?> maker
                        ? Stream.of(bean,
                                new DefinedBean(bean.name(), ClassUtils.getUserClass(maker), bean.definition(),
                                        bean.factoryMethod(), null, false, false))
                        : Stream.of(bean);
    }

    /** Returns whether a class is in the packages of the application, as opposed to a library. */
    boolean isOwn(String type) {
        for (int dot = type.indexOf('.'); dot >= 0; dot = type.indexOf('.', dot + 1)) {
            if (packages.contains(type.substring(0, dot))) {
                return true;
            }
        }
        return packages.contains("") && !type.contains(".");
    }

    /** Feign and the load balancer create the beans of such classes in contexts of their own. */
    private List<Class<?>> childConfigurations(DefinedBean bean, Map<Class<?>, List<Class<?>>> known) {
        if (!isOwn(bean.type().getName())) {
            return List.of();
        }
        return known.computeIfAbsent(bean.type(), type -> MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY)
                .stream()
                .flatMap(found -> Stream.of("configuration", "defaultConfiguration")
                        .flatMap(name -> found.getValue(name).stream()))
                .flatMap(value -> value instanceof Class<?>[] types ? Stream.of(types) : Stream.<Class<?>>empty())
                .toList());
    }

    private void addEntries(DefinedBean bean, List<Class<?>> childConfigurations) {
        childConfigurations.stream().flatMap(type -> graph.methodsOf(type).stream())
                .forEach(code -> addEntry(bean, code, CallTime.UNKNOWN));
        Method made = bean.factoryMethod();
        if (made != null) {
            codeOf(made).forEach(code -> addEntry(bean, code, CallTime.START));
        } else {
            graph.methodsOf(bean.type()).stream().filter(MethodCode::isConstructor)
                    .forEach(code -> addEntry(bean, code, CallTime.START));
        }
        if (isOwn(bean.type().getName())) {
            ReflectionUtils.doWithMethods(bean.type(), method -> {
                CallTime time = CallTime.of(method, bean, this::isOwn);
                if (time != CallTime.EACH_TIME) {
                    codeOf(method).forEach(code -> addEntry(bean, code, time));
                }
            }, method -> isOwn(method.getDeclaringClass().getName()));
        }
    }

    private void addEntry(DefinedBean bean, MethodCode method, CallTime time) {
        entries.computeIfAbsent(method, key -> new ArrayList<>()).add(new Entry(entryCount++, bean, method, time));
        if (time != CallTime.UNKNOWN) {
            calledOnce.add(method);
        }
        if (time == CallTime.INIT) {
            initMethods.computeIfAbsent(bean.name(), key -> new HashSet<>()).add(method);
        }
    }

    private List<Entry> entriesOf(Set<MethodCode> methods) {
        List<Entry> found = new ArrayList<>();
        methods.forEach(method -> found.addAll(entries.getOrDefault(method, List.of())));
        found.sort(Comparator.comparingInt(Entry::position));
        return found;
    }

    private Stream<MethodCode> codeOf(Method method) {
        return graph.method(method.getDeclaringClass(), method.getName(), Type.getMethodDescriptor(method));
    }

    /** Returns the copies of a property of a bean that a refresh binds again. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<PropertyUse> ofProperty(DefinedBean bean, PropertyPath path) {
        List<PropertyPath.Step> steps = path.steps().stream().takeWhile(step -> isOwn(step.owner().getName())).toList();
        if (steps.isEmpty() || steps.stream().flatMap(step -> step.accessors().stream())
                .anyMatch(method -> !CallTime.libraryTypesWith(method, method.getDeclaringClass(), this::isOwn)
                        .isEmpty())) {
            return List.of(PropertyUse.unknown("a library may have copied it from bean '" + bean.shownName() + "'"));
        }
        // A rebind calls its setters and init methods again, so what they derive is as current as the property.
        Set<MethodCode> repeated = new HashSet<>(initMethods.getOrDefault(bean.name(), Set.of()));
        PropertyPath.Step last = steps.get(steps.size() - 1);
        Set<Field> fields = fieldsOf(last);
        for (MethodCode method : graph.withCallers(reading(fields), true)) {
            if (repeated.contains(method) || (method.owner == last.owner() && method.name.startsWith("set"))) {
                repeated.add(method);
                fields.addAll(resolve(method.writes));
            }
        }
        List<PropertyUse> uses = new ArrayList<>(of(reading(fields), repeated::contains));
        for (PropertyPath.Step step : steps.subList(0, steps.size() - 1)) {
            // Code that keeps a nested object may be left with the one of before the refresh.
            byDescriptorWritten.with(Type.getDescriptor(step.type())).stream()
                    .filter(method -> method.owner != step.owner() && !renewed.contains(method.owner)).forEach(
                            method -> uses
                                    .add(PropertyUse.unknown(method + " keeps the object that has the property")));
        }
        byDescriptorPassedToLibrary.with(Type.getDescriptor(bean.type()))
                .forEach(method -> uses.add(PropertyUse.unknown(method + " passes " + bean.label() + " to a library")));
        Stream.of(factory.getDependentBeans(bean.shownName()))
                .filter(name -> reflectiveCopiers.containsKey(name) && factory.containsSingleton(name))
                .sorted(Comparator.comparingInt(name -> reflectiveCopiers.getOrDefault(name, 0)))
                .forEach(name -> uses.add(PropertyUse.unknown("bean '" + name + "' may have copied it")));
        return uses;
    }

    private Set<Field> fieldsOf(PropertyPath.Step step) {
        Set<Field> fields = new HashSet<>();
        Stream.ofNullable(step.field()).forEach(fields::add);
        step.accessors().stream().flatMap(this::codeOf)
                .forEach(code -> fields.addAll(resolve(code.name.startsWith("set") ? code.writes : code.reads)));
        return fields;
    }

    private List<Field> resolve(Collection<Member> fields) {
        List<Field> found = new ArrayList<>();
        fields.forEach(field -> graph.field(field).ifPresent(found::add));
        return found;
    }

    private List<MethodCode> reading(Set<Field> fields) {
        return byFieldRead.withAny(fields);
    }

    /** Returns the copies of a {@code @Value} that a refresh injects again, or whose bean it creates again. */
    List<PropertyUse> ofValue(PlaceholderUse use) {
        if (use.element() instanceof Field field) {
            return of(reading(Set.of(field)), method -> false);
        }
        if (use.element() instanceof Method setter) {
            List<MethodCode> code = codeOf(setter).toList();
            return of(reading(code.stream().flatMap(method -> resolve(method.writes).stream())
                    .collect(Collectors.toSet())), code::contains);
        }
        // Where a parameter went is not known, so any call of the bean may return it.
        List<MethodCode> callers = byClassCalled
                .withAny(CallGraph.withSupertypes(use.bean().type()).stream().map(Class::getName).toList());
        return of(callers, method -> false).stream().filter(copy -> copy.state() == PropertyState.NEEDS_RESTART)
                .map(copy -> PropertyUse.unknown("bean '" + copy.holder() + "' called bean '" + use.bean().shownName()
                        + "' when it was created"))
                .toList();
    }

    /** Returns the methods that call a method of a matching class. It tests every class that is called. */
    List<MethodCode> calling(Predicate<String> type) {
        return byClassCalled.withAny(byClassCalled.keys().stream().filter(type).toList());
    }

    /** Returns the methods that may pass the property's name to the environment or a binder. */
    List<MethodCode> askingFor(ConfigurationPropertyName property) {
        return byPropertyAskedFor.with(property);
    }

    List<MethodCode> methodsNamed(String type, String name) {
        return graph.methodsNamed(type, name);
    }

    /**
     * Returns the copies of what some methods read.
     *
     * @param repeated tells the methods that the refresh has called again
     */
    List<PropertyUse> of(List<MethodCode> readers, Predicate<MethodCode> repeated) {
        Set<MethodCode> certain = graph.withCallers(readers, false);
        Set<MethodCode> possible = graph.withCallers(readers, true);
        List<PropertyUse> uses = new ArrayList<>();
        for (Entry entry : entriesOf(possible)) {
            String bean = entry.bean().name();
            boolean singleton = entry.bean().definition().isSingleton();
            if (repeated.test(entry.method())
                    || (singleton && !factory.containsSingleton(bean))) {
                continue;
            }
            Method made = entry.bean().factoryMethod();
            if (!certain.contains(entry.method()) && made != null && entry.method().name.equals(made.getName())
                    && CallTime.servesRequests(made.getReturnType())) {
                // Such as a health indicator written as a lambda.
                continue;
            }
            uses.add(singleton && entry.time() != CallTime.UNKNOWN && certain.contains(entry.method())
                    ? PropertyUse.needsRestart(bean, "bean '" + bean + "' read it once, in " + entry.method())
                    : PropertyUse.unknown("bean '" + bean + "' may have read it only once, in " + entry.method()));
        }
        possible.stream().filter(method -> method.stores() && !method.isConstructor() && !calledOnce.contains(method)
                && !repeated.test(method) && !renewed.contains(method.owner))
                .forEach(method -> uses.add(PropertyUse.unknown(method + " reads it and may cache it")));
        if (!graph.isComplete()) {
            uses.add(PropertyUse.unknown("the application's class files could not be searched for copies"));
        }
        return uses;
    }
}
