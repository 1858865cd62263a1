package dev.roster.spring.config.startup;

import dev.roster.spring.config.load.ItemSources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.cloud.bootstrap.BootstrapApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/** Binders whose results can be compared over the steps of one start. */
final class SettingsBinders {

    private final PropertySource<?> random = new RandomValuePropertySource() {
        private final Map<String, Object> drawn = new HashMap<>();

        @Override
        public @Nullable Object getProperty(String name) {
            return drawn.computeIfAbsent(name, super::getProperty);
        }
    };

    /** Returns one for the whole environment. */
    Binder all(ConfigurableEnvironment environment) {
        return of(environment, source -> true);
    }

    /** Returns one without the items, which cannot decide where they come from. */
    Binder local(ConfigurableEnvironment environment) {
        return of(environment, source -> !ItemSources.isOfItem(source));
    }

    private Binder of(ConfigurableEnvironment environment, Predicate<PropertySource<?>> included) {
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getUnderlyingSource() instanceof PropertySource<?> underlying && included.test(underlying)
                    && !underlying.getName().equals(ItemSources.READS)
                    && !underlying.getName().equals(LateSettings.GUARD)) {
                sources.add(source);
            }
        }
        // Spring Cloud moves the bootstrap files below the application's only when the context is created.
        sources.sort(Comparator.comparing(
                source -> underlying(source).getName().equals(BootstrapApplicationListener.DEFAULT_PROPERTIES)));
        List<PropertySource<?>> placeholders = new ArrayList<>(List.of(random));
        sources.forEach(source -> placeholders.add(underlying(source)));
        return new Binder(sources, new PropertySourcesPlaceholdersResolver(placeholders));
    }

    private static PropertySource<?> underlying(ConfigurationPropertySource source) {
        return (PropertySource<?>) Objects.requireNonNull(source.getUnderlyingSource());
    }
}
