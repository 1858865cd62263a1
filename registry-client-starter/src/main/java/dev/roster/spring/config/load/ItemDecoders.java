package dev.roster.spring.config.load;

import dev.roster.spring.config.binding.RosterConfigRejectedException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.support.EnvironmentPostProcessorsFactory;
import org.springframework.cloud.bootstrap.encrypt.DecryptEnvironmentPostProcessor;
import org.springframework.cloud.bootstrap.encrypt.EnvironmentDecryptApplicationInitializer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Repeats for new property sources of items what the application did to those of its start, such as decrypting values.
 * Spring Cloud's refresh does so by loading the whole environment again, which a push must not.
 */
public final class ItemDecoders {

    private static final Logger LOG = LoggerFactory.getLogger(ItemDecoders.class);

    /** Post-processors of these packages set defaults or load remote configuration, and derive nothing from items. */
    private static final List<String> INDEPENDENT = List.of("org.springframework.", "com.azure.", "io.awspring.",
            "com.google.cloud.", "com.ctrip.", "com.alibaba.", "dev.roster.spring.config.startup.");

    private final SpringApplication application;
    private final Set<String> derived;
    private final SingletonSupplier<List<EnvironmentPostProcessor>> processors;

    /**
     * Creates the decoders of an application.
     *
     * @param derived names of the property sources that post-processors have added after the import
     */
    public ItemDecoders(SpringApplication application, Set<String> derived) {
        this.application = application;
        this.derived = new HashSet<>(derived);
        this.processors = SingletonSupplier.of(() -> EnvironmentPostProcessorsFactory
                .fromSpringFactories(application.getClassLoader())
                .getEnvironmentPostProcessors(Supplier::get, new DefaultBootstrapContext()).stream()
                .dropWhile(processor -> !(processor instanceof ConfigDataEnvironmentPostProcessor)).skip(1)
                .filter(processor -> processor instanceof DecryptEnvironmentPostProcessor
                        || INDEPENDENT.stream().noneMatch(processor.getClass().getName()::startsWith))
                .toList());
    }

    /**
     * Calls the decoders that are beans: that of Spring Cloud's bootstrap context for <code>{cipher}</code>, and Jasypt,
     * which by itself wraps new property sources only after beans could have read them.
     */
    public static void wrap(ConfigurableApplicationContext context) {
        ApplicationContext parent = context.getParent();
        if (parent != null && hasCiphers(context.getEnvironment())) {
            parent.getBeanProvider(EnvironmentDecryptApplicationInitializer.class)
                    .ifUnique(decrypter -> decrypter.initialize(context));
        }
        String name = "encryptablePropertySourceConverter";
        if (context.containsBean(name)) {
            Object converter = context.getBean(name);
            Method convert = ReflectionUtils.findMethod(converter.getClass(), "convertPropertySources",
                    MutablePropertySources.class);
            if (convert != null) {
                ReflectionUtils.invokeMethod(convert, converter, context.getEnvironment().getPropertySources());
            }
        }
    }

    private static boolean hasCiphers(ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream()
                .anyMatch(source -> source.getName()
                        .equals(EnvironmentDecryptApplicationInitializer.DECRYPTED_PROPERTY_SOURCE_NAME)
                        || (ItemSources.isOfItem(source) && source.getSource() instanceof Map<?, ?> values
                                && values.values().stream()
                                        .anyMatch(value -> value.toString().startsWith("{cipher}"))));
    }

    /**
     * Runs the application's environment post-processors on copies of the environment before and after a change of
     * items, and takes over the property sources that differ between the two. Others may come from elsewhere, and stay.
     *
     * @param before the property sources before the change
     */
    public synchronized void postProcess(List<PropertySource<?>> before, ConfigurableEnvironment environment) {
        MutablePropertySources target = environment.getPropertySources();
        MutablePropertySources old;
        try {
            if (processors.obtain().isEmpty()) {
                return;
            }
            old = run(before, environment);
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("An environment post-processor cannot run again, so it does not see the new configuration", e);
            return;
        }
        MutablePropertySources fresh;
        try {
            fresh = run(target.stream().toList(), environment);
        } catch (RuntimeException e) {
            // It may have called another server, so the next start should try again.
            throw new RosterConfigRejectedException(List.of(), e, true);
        }
        String previous = null;
        for (PropertySource<?> source : fresh) {
            String name = source.getName();
            if (ItemSources.isOfItem(source)) {
                // One that was there before is decoded already.
                if (before.stream().noneMatch(known -> isSame(known, target.get(name)))) {
                    target.replace(name, source);
                }
            } else if (isDerived(source, target) && !content(source).equals(content(old.get(name)))) {
                derived.add(name);
                put(source, previous, target);
            }
            previous = target.contains(name) ? name : previous;
        }
        old.stream().filter(source -> isDerived(source, target) && !fresh.contains(source.getName()))
                .forEach(source -> target.remove(source.getName()));
    }

    /** Property sources are equal by name. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Object one, @Nullable Object other) {
        return one == other;
    }

    private boolean isDerived(PropertySource<?> source, MutablePropertySources target) {
        return !ItemSources.isOfItem(source)
                && (derived.contains(source.getName()) || !target.contains(source.getName()));
    }

    private static void put(PropertySource<?> source, @Nullable String previous, MutablePropertySources target) {
        if (target.contains(source.getName())) {
            target.replace(source.getName(), source);
        } else if (previous != null) {
            target.addAfter(previous, source);
        } else if (target.contains(ItemSources.READS)) {
            target.addAfter(ItemSources.READS, source);
        } else {
            target.addFirst(source);
        }
    }

    private MutablePropertySources run(List<PropertySource<?>> sources, ConfigurableEnvironment environment) {
        ConfigurableEnvironment copy = new AbstractEnvironment() {};
        copy.setActiveProfiles(environment.getActiveProfiles());
        copy.setDefaultProfiles(environment.getDefaultProfiles());
        sources.stream().filter(source -> !derived.contains(source.getName())
                && !source.getName().equals(ItemSources.READS)
                && !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .forEach(copy.getPropertySources()::addLast);
        ConfigurationPropertySources.attach(copy);
        processors.obtain().forEach(processor -> processor.postProcessEnvironment(copy, application));
        copy.getPropertySources().stream().filter(ConfigurationPropertySources::isAttachedConfigurationPropertySource)
                .forEach(attached -> copy.getPropertySources().remove(attached.getName()));
        return copy.getPropertySources();
    }

    private static Map<String, String> content(@Nullable PropertySource<?> source) {
        Map<String, String> content = new HashMap<>();
        if (source instanceof EnumerablePropertySource<?> enumerable) {
            for (String name : enumerable.getPropertyNames()) {
                content.put(name, String.valueOf(source.getProperty(name)));
            }
        }
        return content;
    }
}
