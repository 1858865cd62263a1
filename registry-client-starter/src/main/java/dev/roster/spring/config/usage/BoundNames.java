package dev.roster.spring.config.usage;

import dev.roster.spring.config.binding.PropertyNames;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.BoundConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;

/** The properties that Spring Boot has bound to any bean. Thread-safe. */
final class BoundNames {
    private final ApplicationContext context;
    private Set<ConfigurationPropertyName> lists = Set.of();
    private int indexed;

    BoundNames(ApplicationContext context) {
        this.context = context;
    }

    /** Returns their number. Boot never removes one, so it changes whenever they do. */
    int count() {
        return names().size();
    }

    /** Returns whether a property was bound, or an element of it if it is a list. */
    synchronized boolean contains(ConfigurationPropertyName property) {
        Set<ConfigurationPropertyName> names = names();
        if (names.size() != indexed) {
            indexed = names.size();
            lists = names.stream().flatMap(PropertyNames::listsOf).collect(Collectors.toSet());
        }
        return names.contains(property) || lists.contains(property);
    }

    private Set<ConfigurationPropertyName> names() {
        BoundConfigurationProperties bound = BoundConfigurationProperties.get(context);
        return bound == null ? Set.of() : bound.getAll().keySet();
    }
}
