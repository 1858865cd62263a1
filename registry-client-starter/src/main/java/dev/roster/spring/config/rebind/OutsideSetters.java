package dev.roster.spring.config.rebind;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the setter of a changed property, and calls it on the running bean if it does more than writing fields can, such
 * as resizing a running pool or writing a static field.
 */
final class OutsideSetters {

    private final ConfigurableListableBeanFactory beans;
    private final String bean;
    private final ConfigurationPropertyName prefix;
    private final Object live;
    /** The values of the static fields of its class before its first binding, which are the defaults. */
    private final Map<String, @Nullable Object> statics = new HashMap<>();
    private final Map<Method, MethodEffects> effects = new HashMap<>();

    /**
     * How a property is set.
     *
     * @param owner the path to the object that has the property
     * @param setter null if binding changes an object that the twin shares with the bean
     * @param fields those of the owner that are to have the twin's values afterwards
     */
    record Call(ConfigurationPropertyName name, List<Field> owner, @Nullable Method setter, boolean reachesOutside,
            Set<String> fields) {}

    /** To be called before the bean is bound. */
    OutsideSetters(ConfigurableListableBeanFactory beans, String bean, ConfigurationPropertyName prefix, Object live) {
        this.beans = beans;
        this.bean = bean;
        this.prefix = prefix;
        this.live = live;
        ReflectionUtils.doWithFields(ClassUtils.getUserClass(live),
                field -> statics.put(Members.key(field.getName()), new StateCopy().ofValue(field.get(null))),
                field -> Modifier.isStatic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers())
                        && Members.of(live).hasSetter(field) && field.trySetAccessible());
    }

    /** Returns a copy of the default of a property that is kept in a static field; null for any other. */
    @Nullable
    Object staticDefault(ConfigurationPropertyName property) {
        return statics.isEmpty() || !prefix.isParentOf(property)
                ? null
                : new StateCopy().ofValue(statics.get(property.getLastElement(Form.UNIFORM)));
    }

    boolean anyReachesOutside() {
        return Members.of(live).setters.values().stream().anyMatch(setter -> effectsOf(live, setter).reachesOutside);
    }

    /** Returns whether the setter of another property assigns a field. */
    boolean assignedByOthers(Field field) {
        return Members.of(live).setters.entrySet().stream()
                .anyMatch(setter -> !setter.getKey().equals(Members.key(field.getName()))
                        && effectsOf(live, setter.getValue()).written.contains(field.getName()));
    }

    private MethodEffects effectsOf(Object owner, Method setter) {
        return effects.computeIfAbsent(setter, key -> new MethodEffects(ClassUtils.getUserClass(owner), List.of(setter),
                type -> Initialization.isBean(beans, type), type -> false));
    }

    /** Returns null for a property without a setter, such as an entry of a map that has only a getter. */
    @Nullable
    Call callFor(ConfigurationPropertyName property, Object twin) {
        List<Field> path = new ArrayList<>();
        Object owner = live;
        for (int i = prefix.getNumberOfElements(); i < property.getNumberOfElements(); i++) {
            String key = property.getElement(i, Form.UNIFORM);
            Field field = Members.of(owner).field(key);
            Method setter = Members.of(owner).setters.get(key);
            Object value = field == null ? null : ReflectionUtils.getField(field, owner);
            if (field != null && value != null && i + 1 < property.getNumberOfElements()
                    && !Containers.isContainer(value) && !value.getClass().isArray()) {
                path.add(field);
                Object ofTwin = Members.read(twin, path);
                if (Difference.isIdentical(value, ofTwin)) {
                    return new Call(property, path, null, true, Set.of());
                } else if (ofTwin != null && Members.of(value).nested) {
                    owner = value;
                    continue;
                }
                path.remove(path.size() - 1);
            }
            if (setter == null) {
                return null;
            }
            MethodEffects does = effectsOf(owner, setter);
            // Other fields of one that reaches outside may hold what only the running bean has.
            Set<String> own = field == null ? Set.of() : Set.of(field.getName());
            return new Call(property.chop(i + 1), path, setter, does.reachesOutside,
                    does.reachesOutside ? own : does.written);
        }
        return null;
    }

    /**
     * Makes calls, with the values of the environment or else with the defaults.
     *
     * @param twin a state that has the defaults of the properties that are not set
     * @return the properties that are not set and whose default is not known
     */
    List<ConfigurationPropertyName> call(Collection<Call> calls, Object twin,
            Predicate<ConfigurationPropertyName> isSet) {
        List<ConfigurationPropertyName> bound = calls.stream().filter(call -> call.setter() != null).map(Call::name)
                .filter(isSet).toList();
        if (!bound.isEmpty()) {
            PartialBinding.bindOnly(beans, live, bean, bound, true, this::staticDefault);
        }
        return calls.stream().filter(call -> !isSet.test(call.name()) && !reset(call, twin)).map(Call::name).toList();
    }

    /** Takes back what a twin has written into a static field for a property that is not set. */
    void resetStatics(Collection<ConfigurationPropertyName> changed, Predicate<ConfigurationPropertyName> isSet) {
        changed.stream().filter(prefix::isAncestorOf).map(name -> name.chop(prefix.getNumberOfElements() + 1))
                .distinct()
                .filter(isSet.negate()).forEach(name -> {
                    String key = name.getLastElement(Form.UNIFORM);
                    Method setter = Members.of(live).setters.get(key);
                    if (setter != null && statics.containsKey(key)) {
                        invoke(setter, live, staticDefault(name));
                    }
                });
    }

    private boolean reset(Call call, Object twin) {
        Method setter = call.setter();
        Object owner = Members.read(live, call.owner());
        Object defaults = Members.read(twin, call.owner());
        if (setter == null || owner == null || defaults == null) {
            return false;
        }
        String key = call.name().getLastElement(Form.UNIFORM);
        Field field = Members.of(defaults).field(key);
        if (field == null) {
            return call.owner().isEmpty() && statics.containsKey(key)
                    && invoke(setter, owner, staticDefault(call.name()));
        }
        return invoke(setter, owner, new StateCopy().ofValue(ReflectionUtils.getField(field, defaults)));
    }

    private static boolean invoke(Method setter, Object owner, @Nullable Object value) {
        try {
            ReflectionUtils.makeAccessible(setter);
            ReflectionUtils.invokeMethod(setter, owner, value);
            return true;
        } catch (RuntimeException e) {
            // A start never passes the default, so the setter need not take it.
            return false;
        }
    }
}
