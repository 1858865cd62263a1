package dev.roster.spring.config.usage;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PropertyNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;

/**
 * What is known about the properties of Spring and other libraries. A refresh binds their properties beans again, but
 * most were read once, to build a server, pool or client. {@code PropertyStatesIT} compares this with real behavior.
 */
final class LibraryProperties {
    private static final String GATEWAY_CLIENT = "spring.cloud.gateway.server.webflux.httpclient";

    /** Packages whose properties beans are read when beans are created. */
    private static final List<String> READ_ONCE = List.of("org.springframework.boot.", "com.zaxxer.hikari.",
            "org.springframework.cloud.openfeign.", "io.github.resilience4j.");

    /** The names that this class compares properties with, parsed once. */
    private static final Map<String, ConfigurationPropertyName> PARENTS = new ConcurrentHashMap<>();

    private final ConfigurableListableBeanFactory beans;
    private final boolean refreshesFeignOptions;

    /** The simple class names, in lower case, of Resilience4j's beans in {@code @RefreshScope}. */
    private final Set<String> refreshedResilience4j;

    LibraryProperties(ConfigurableListableBeanFactory beans, List<DefinedBean> defined) {
        this.beans = beans;
        this.refreshesFeignOptions = Stream.of(beans.getBeanDefinitionNames())
                .anyMatch(name -> name.startsWith("scopedTarget.feign.Request.Options"));
        this.refreshedResilience4j = defined.stream()
                .filter(bean -> bean.isRefreshScoped() && bean.maker().getName().startsWith("io.github.resilience4j."))
                .map(bean -> bean.type().getSimpleName().toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    /** Returns what a property does that Boot reads without a properties bean; null for any other. */
    @Nullable
    PropertyUse withoutBean(ConfigurationPropertyName property) {
        if (isBelow(property, "info") && beans.containsBean("envInfoContributor")) {
            return PropertyUse.IN_EFFECT;
        }
        if (isBelow(property, "logging.group.web", "logging.group.sql")) {
            return PropertyUse.unknown("once replaced, the members of a built-in group may return only with a restart");
        }
        if (isBelow(property, "logging.level", "logging.group")) {
            return PropertyUse.IN_EFFECT;
        }
        if (isBelow(property, "spring.cloud.stream") && beans.containsBean("bindingService")) {
            return PropertyUse.unknown("a binder may read it in a context of its own, when it creates a binding");
        }
        if (isBelow(property, "spring.config", "spring.profiles")) {
            return new PropertyUse(PropertyState.NOT_USED, null, "imports and profiles in an item are ignored");
        }
        return isBelow(property, "logging", "spring.main", "spring.cloud.gateway.routes")
                ? PropertyUse.needsRestart(PropertyUse.START, "it is read once, at the start")
                : null;
    }

    /** Returns what a property of a library's bean with setters does after a rebind. */
    PropertyUse of(DefinedBean bean, ConfigurationPropertyName property) {
        if (isBelow(property, GATEWAY_CLIENT + ".response-timeout")) {
            return PropertyUse.IN_EFFECT;
        }
        String type = bean.type().getName();
        boolean once = READ_ONCE.stream().anyMatch(type::startsWith) || isBelow(property, GATEWAY_CLIENT);
        boolean maybeAgain = isBelow(property, "server.error", "spring.web.error")
                || Stream.of(beans.getDependentBeans(bean.name())).anyMatch(name -> name.startsWith("scopedTarget."))
                || (type.contains(".openfeign.") && refreshesFeignOptions);
        return once && !maybeAgain
                ? PropertyUse.needsRestart(bean.name(), "what was built from " + bean.label() + " keeps the old value")
                : PropertyUse.unknown(bean.label() + " has the value, but its library may have read it only once");
    }

    /** Returns whether Resilience4j's registry for the property is in {@code @RefreshScope}, as on Boot 4. */
    boolean hasRefreshedRegistry(ConfigurationPropertyName property) {
        if (!isBelow(property, "resilience4j") || property.getNumberOfElements() <= 2) {
            return false;
        }
        String registry = property.getElement(1, Form.UNIFORM) + "registry";
        return refreshedResilience4j.contains(registry) || refreshedResilience4j.contains("inmemory" + registry);
    }

    /** Returns whether a property of Resilience4j is one of a named instance, as opposed to a shared configuration. */
    static boolean isOfInstance(ConfigurationPropertyName property) {
        return property.getElement(2, Form.UNIFORM).equals("instances");
    }

    /** Returns whether a class hands out circuit breakers, retries and the like. */
    static boolean createsFromRegistry(String type) {
        return type.matches("io\\.github\\.resilience4j\\..*Registry|org\\.springframework\\..*CircuitBreakerFactory");
    }

    /** Returns whether the starter needs a property before it has loaded any item. */
    static boolean selectsItems(ConfigurationPropertyName property) {
        return isBelow(property, "roster.client", "roster.config.name", "roster.config.timeout");
    }

    private static boolean isBelow(ConfigurationPropertyName property, String... parents) {
        for (String parent : parents) {
            if (PropertyNames.contains(PARENTS.computeIfAbsent(parent, PropertyNames::of), property)) {
                return true;
            }
        }
        return false;
    }
}
