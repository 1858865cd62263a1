package dev.roster.spring.config;

import dev.roster.api.config.PropertyState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * What is known about the properties of Spring and other libraries. A refresh binds their properties beans again, but
 * most were read once, to build a server, pool or client. {@code PropertyStatesIT} compares this with real behavior.
 */
final class LibraryProperties {
    private static final String GATEWAY_CLIENT = "spring.cloud.gateway.server.webflux.httpclient";

    /** Packages whose properties beans are read when beans are created. */
    private static final List<String> READ_ONCE = List.of("org.springframework.boot.", "com.zaxxer.hikari.",
            "org.springframework.cloud.openfeign.", "io.github.resilience4j.");

    private LibraryProperties() {}

    /** Returns what a property does that Boot reads without a properties bean; null for any other. */
    static @Nullable PropertyUse withoutBean(ConfigurationPropertyName property, BeanFactory beans) {
        if (isBelow(property, "info") && beans.containsBean("envInfoContributor")) {
            return PropertyUse.IN_EFFECT;
        }
        if (isBelow(property, "logging.level")) {
            // Brackets are left to Spring Cloud, which does not reset a level.
            return property.toString().contains("[")
                    ? PropertyUse.unknown("the logger's name is in brackets")
                    : PropertyUse.IN_EFFECT;
        }
        if (isBelow(property, "spring.config", "spring.profiles")) {
            return new PropertyUse(PropertyState.NOT_USED, null, "imports and profiles in an item are ignored");
        }
        return isBelow(property, "logging", "spring.main", "spring.cloud.gateway.routes")
                ? PropertyUse.needsRestart(PropertyUse.START, "it is read once, at the start")
                : null;
    }

    /** Returns what a property of a library's bean with setters does after a rebind. */
    static PropertyUse of(DefinedBean bean, ConfigurationPropertyName property, ConfigurableListableBeanFactory beans) {
        if (isBelow(property, GATEWAY_CLIENT + ".response-timeout")) {
            return PropertyUse.IN_EFFECT;
        }
        String type = bean.type().getName();
        boolean once = READ_ONCE.stream().anyMatch(type::startsWith) || isBelow(property, GATEWAY_CLIENT);
        boolean maybeAgain = isBelow(property, "server.error", "spring.web.error")
                || Stream.of(beans.getDependentBeans(bean.name())).anyMatch(name -> name.startsWith("scopedTarget."))
                || (type.contains(".openfeign.") && Stream.of(beans.getBeanDefinitionNames())
                        .anyMatch(name -> name.startsWith("scopedTarget.feign.Request.Options")));
        return once && !maybeAgain
                ? PropertyUse.needsRestart(bean.name(), "what was built from " + bean.label() + " keeps the old value")
                : PropertyUse.unknown(bean.label() + " has the value, but its library may have read it only once");
    }

    private static boolean isBelow(ConfigurationPropertyName property, String... parents) {
        return Stream.of(parents).anyMatch(parent -> PropertyNames.contains(PropertyNames.of(parent), property));
    }
}
