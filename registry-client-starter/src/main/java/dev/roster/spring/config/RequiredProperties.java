package dev.roster.spring.config;

import dev.roster.api.config.RequiredProperty;
import dev.roster.api.config.StartRequirements;
import dev.roster.spring.config.binding.BindingProblems;
import dev.roster.spring.config.binding.DefinedBean;
import dev.roster.spring.config.binding.PlaceholderUse;
import dev.roster.spring.config.binding.PropertyNames;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import dev.roster.spring.config.binding.TrialBinding;
import dev.roster.spring.config.load.ItemSources;
import dev.roster.spring.config.usage.PropertyLayers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/** Finds the properties that items set and that a start cannot do without. Used for one forecast. */
final class RequiredProperties {

    private static final int MAX_ITEMS = 100;
    private static final int MAX_TEXT = 500;

    /** Spring's annotations whose placeholders must be resolved when the bean is created. */
    private static final Pattern STRICT = Pattern
            .compile("org\\.springframework\\..*\\.(Value|Scheduled|FeignClient|\\w+Listener|\\w+Mapping)");
    /** A placeholder, and whether it has a default. Its default may hold others, which are then optional too. */
    private static final Pattern PLACEHOLDER = Pattern
            .compile("(?<!\\\\)\\$\\{([^${}:]+)(:(?:[^{}]|\\{[^{}]*})*+)?}");
    private static final String DATABASE_URL = "spring.datasource.url";
    /** With it, Spring Boot starts on an embedded database if there is no URL. */
    private static final String EMBEDDED_DRIVER = "org.h2.Driver";

    private final ConfigurableApplicationContext context;
    private final ConfigRefresh refresher;
    private final List<PropertySource<?>> sources;
    private final PropertyLayers all;
    private final PropertyLayers withoutItems;
    private final Set<ConfigurationPropertyName> followed = new HashSet<>();
    private final Map<List<String>, RequiredProperty> found = new LinkedHashMap<>();

    RequiredProperties(ConfigurableApplicationContext context, ConfigRefresh refresher) {
        this.context = context;
        this.refresher = refresher;
        this.sources = context.getEnvironment().getPropertySources().stream().toList();
        this.all = new PropertyLayers(sources);
        this.withoutItems = new PropertyLayers(sources.stream().filter(one -> !ItemSources.isOfItem(one)).toList());
    }

    StartRequirements find() {
        for (DefinedBean bean : DefinedBean.allOf(context.getBeanFactory())) {
            if (bean.isEager()) {
                PlaceholderUse.allOf(bean).stream()
                        .filter(use -> STRICT.matcher(use.annotation().getType().getName()).matches())
                        .forEach(use -> follow(use.text(), use.place(), null));
                validate(bean);
            }
        }
        if (buildsPoolFromUrl()) {
            require(DATABASE_URL, "bean 'dataSource'", null);
            follow("${" + DATABASE_URL + "}", "bean 'dataSource'", null);
        }
        List<String> items = new ArrayList<>(sources.stream().map(ItemSources::itemOf).filter(Objects::nonNull)
                .map(item -> item.shownIn("")).distinct().limit(MAX_ITEMS).toList());
        Collections.reverse(items);
        return new StartRequirements(items, List.of(context.getEnvironment().getActiveProfiles()),
                found.values().stream().limit(StartRequirements.MAX_PROPERTIES).toList());
    }

    /** A default does not help with a placeholder in the value that is found instead. */
    private void follow(String text, String by, @Nullable String through) {
        PLACEHOLDER.matcher(text).results().forEach(placeholder -> {
            String name = placeholder.group(1).strip();
            if (placeholder.group(2) == null) {
                require(name, by, through);
            }
            ConfigurationPropertyName property = PropertyNames.of(name);
            if (followed.add(property)) {
                all.textOf(property).values()
                        .forEach(value -> follow(value, by, all.isFromItem(property) ? name : through));
            }
        });
    }

    /** Constraints such as {@code @NotNull} show when the bean is bound without the items. */
    private void validate(DefinedBean bean) {
        if (bean.prefix() != null && bean.factoryMethod() == null
                && MergedAnnotations.from(bean.type()).isPresent(Validated.class)) {
            try {
                refresher.withoutItems(() -> new TrialBinding(context).bind(bean));
            } catch (RosterConfigRejectedException e) {
                if (BindingProblems.find(e, BindValidationException.class) != null) {
                    e.problems().stream().filter(problem -> problem.origin() == null)
                            .forEach(problem -> require(problem.property(), "the validation of " + bean.label(), null));
                }
            }
        }
    }

    private boolean buildsPoolFromUrl() {
        return context.containsBeanDefinition("dataSource")
                && DefinedBean.of(context.getBeanFactory(), "dataSource")
                        .filter(bean -> bean.maker().getName().startsWith("org.springframework.boot.")).isPresent()
                && !ClassUtils.isPresent(EMBEDDED_DRIVER, context.getClassLoader());
    }

    private void require(String name, String by, @Nullable String through) {
        ConfigurationPropertyName property = PropertyNames.of(name);
        if (all.isFromItem(property) && !withoutItems.isSet(property)
                && Stream.of(name, by, String.valueOf(through)).allMatch(text -> text.length() <= MAX_TEXT)) {
            found.putIfAbsent(List.of(name, String.valueOf(through)), new RequiredProperty(name, by, through));
        }
    }
}
