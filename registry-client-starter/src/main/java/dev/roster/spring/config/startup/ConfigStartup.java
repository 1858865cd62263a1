package dev.roster.spring.config.startup;

import dev.roster.spring.client.RosterConnectionDetails;
import dev.roster.spring.client.SpringTests;
import dev.roster.spring.config.RosterConfigSource;
import dev.roster.spring.config.live.LoggingLevelRefresher;
import dev.roster.spring.config.load.ImportedItems;
import dev.roster.spring.config.load.ItemDecoders;
import dev.roster.spring.config.load.ItemSources;
import dev.roster.spring.config.usage.PropertyReads;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanInstanceSupplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.Profiles;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.docker.compose.lifecycle.DockerComposeProperties;
import org.springframework.cloud.bootstrap.BootstrapApplicationListener;
import org.springframework.cloud.bootstrap.BootstrapConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;

/**
 * The import of one application, in the steps in which Spring makes settings known:
 *
 * <ol>
 * <li>While Spring Boot reads its files, each import only {@linkplain #reserve reserves} its place.
 * <li>When it has read them all, the items are {@linkplain #filesRead loaded}.
 * <li>Before the first condition is evaluated, they are loaded again if settings have changed since, as by
 *     {@code @DynamicPropertySource} or a service connection. Then the client becomes a bean.
 * </ol>
 *
 * <p>{@link LateSettings} names what comes later still. Spring Cloud's refresh repeats the first two steps on a copy of
 * the environment. Used by one thread at a time.
 */
final class ConfigStartup {

    /** Enough to try a second address. */
    private static final Duration WAIT_IN_TESTS = Duration.ofSeconds(1);

    /** Bootstrap configurations that locate no remote properties, and so need none of Roster's. */
    private static final List<String> LOCAL_BOOTSTRAP = List.of("org.springframework.cloud.bootstrap.",
            "org.springframework.cloud.autoconfigure.", "org.springframework.cloud.netflix.",
            "org.springframework.boot.", "com.ulisesbocchio.");

    private final ImportPlaces places = new ImportPlaces(this::placeRead);
    private final ItemImporter importer;

    /** The environment into which Spring Boot is reading its files. */
    private @Nullable ConfigurableEnvironment reading;
    private @Nullable Profiles profiles;
    private @Nullable RuntimeException failure;
    /** What the items in the environment were loaded with; null if they have yet to be. */
    private @Nullable ImportSettings loadedWith;
    private Set<String> sourcesOfFiles = Set.of();
    private boolean importing;
    private boolean finished;
    private boolean promoted;
    private volatile boolean started;

    private ConfigStartup(ConfigurableBootstrapContext bootstrap) {
        this.importer = new ItemImporter(bootstrap, places);
        bootstrap.addCloseListener(closed -> {
            ConfigurableApplicationContext context = closed.getApplicationContext();
            if (importing) {
                context.addBeanFactoryPostProcessor((BeanDefinitionRegistryPostProcessor) registry -> finish(context));
            }
        });
    }

    static ConfigStartup of(ConfigurableBootstrapContext bootstrap) {
        if (!bootstrap.isRegistered(ConfigStartup.class)) {
            bootstrap.register(ConfigStartup.class, InstanceSupplier.of(new ConfigStartup(bootstrap)));
        }
        return Objects.requireNonNull(bootstrap.get(ConfigStartup.class));
    }

    /** Notes that the further steps will be called for this environment. */
    void beforeFiles(ConfigurableEnvironment environment) {
        reading = environment;
        if (!finished && mayGetLateSettings()) {
            importer.tolerate(Duration.ZERO, true);
        }
    }

    private static boolean mayGetLateSettings() {
        return SpringTests.isStartingContext() || hasDockerCompose();
    }

    private static boolean hasDockerCompose() {
        try {
            return ClassUtils.isVisible(DockerComposeProperties.class, null);
        } catch (NoClassDefFoundError e) {
            return false;
        }
    }

    void useProfiles(Profiles resolved) {
        profiles = resolved;
    }

    PropertySource<?> reserve(ConfigDataLocation location, Binder binder) {
        importing = true;
        PropertySource<?> place = places.reserve(location);
        if (reading == null) {
            // Code that calls Spring Boot's loader by itself may call nothing else.
            preview(binder);
        }
        return place;
    }

    void preview(Binder binder) {
        if (profiles != null) {
            importer.preview(binder, profiles, !finished);
        }
    }

    /** Another post-processor may come between Spring Boot's and the starter's, and must find the items too. */
    private void placeRead(String name) {
        ConfigurableEnvironment environment = reading;
        if (environment != null && environment.getPropertySources().contains(name)) {
            filesRead(environment);
            places.previewItemsIn(environment);
        }
    }

    void afterFiles(ConfigurableEnvironment environment, Log log) {
        if (reading != null) {
            filesRead(environment);
        }
        if (!isBootstrapContext(environment)) {
            places.endPreviews();
        }
        if (finished) {
            ImportPlaces.remove(environment);
        }
        RuntimeException thrown = failure;
        if (thrown != null) {
            failure = null;
            Optional.ofNullable(importer.connection()).ifPresent(open -> open.log.replayTo(log));
            if (!finished) {
                importer.disconnect();
            }
            throw thrown;
        }
    }

    private void filesRead(ConfigurableEnvironment environment) {
        reading = null;
        places.endPreviews();
        try {
            Connection open = importer.connection();
            if (!finished) {
                loadAtStart(environment);
            } else if (open != null) {
                open.items.sources().insert(places.in(environment), environment, LogFactory.getLog(ItemSources.class));
            }
        } catch (RuntimeException e) {
            failure = e;
        }
        sourcesOfFiles = names(environment);
    }

    private void loadAtStart(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        if (sources.contains("refreshArgs") || sources.stream().anyMatch(ItemSources::isOfItem)) {
            // A context that Spring Cloud derives from the application's, for a refresh or a stream binder.
            ImportPlaces.remove(environment);
        }
        ImportPlaces.addThoseOfBootstrap(environment);
        importing = !isBootstrapContext(environment) && !places.in(environment).isEmpty();
        if (!importing) {
            // The bootstrap context leaves its imports to the application, whose files have settings too.
            if (isBootstrapContext(environment) && locatesRemoteProperties()) {
                preview(Binder.get(environment));
            }
            importer.disconnect();
        } else if (mayGetLateSettings()) {
            loadIfServerAnswers(environment);
        } else {
            loadedWith = importer.load(environment, null);
        }
    }

    private static boolean isBootstrapContext(ConfigurableEnvironment environment) {
        return environment.getPropertySources().contains(BootstrapApplicationListener.BOOTSTRAP_PROPERTY_SOURCE_NAME);
    }

    // Spring Cloud finds them by the same method.
    @SuppressWarnings("deprecation")
    private static boolean locatesRemoteProperties() {
        return SpringFactoriesLoader.loadFactoryNames(BootstrapConfiguration.class, ClassUtils.getDefaultClassLoader())
                .stream().anyMatch(name -> LOCAL_BOOTSTRAP.stream().noneMatch(name::startsWith));
    }

    /** The server's address may come later, so a failure is left to the last step. */
    private void loadIfServerAnswers(ConfigurableEnvironment environment) {
        try {
            ImportSettings settings = importer.load(environment, null);
            Connection open = importer.connection();
            loadedWith = open == null || open.items.isFromServer() ? settings : null;
        } catch (RuntimeException e) {
            LogFactory.getLog(ConfigStartup.class).debug("Configuration is loaded when all settings are known", e);
        }
    }

    private static Set<String> names(ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream().map(PropertySource::getName)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Runs before logging is set up, when the other post-processors of the environment have run. */
    void environmentPrepared(ConfigurableEnvironment environment, SpringApplication application) {
        if (importing) {
            Set<String> derived = names(environment);
            derived.removeAll(sourcesOfFiles);
            importer.decodeWith(new ItemDecoders(application, derived));
            environment.getPropertySources().addFirst(new PropertyReads());
            if (loadedWith != null) {
                importer.tryVersions(environment);
                importer.followIdentity(environment);
            }
        }
    }

    /** Also ends the preview of a bootstrap context, whose places the application inherits. */
    void ready() {
        places.endPreviews();
        Connection open = importer.connection();
        if (open != null && started) {
            open.items.ready();
        }
    }

    /** Once the application has started, its context closes the client, after the deregistration. */
    void failed(Throwable failure, @Nullable ConfigurableApplicationContext context) {
        Connection open = importer.connection();
        if (open == null) {
            return;
        }
        if (!promoted) {
            open.log.replayTo(ItemSources.class);
        }
        importer.startFailed(failure, context);
        if (!started) {
            importer.disconnect();
        }
    }

    private void finish(ConfigurableApplicationContext context) {
        ConfigurableEnvironment environment = context.getEnvironment();
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        finished = true;
        places.endPreviews();
        RosterConnectionDetails details = serviceConnection(beans);
        ImportSettings settings = importer.settings(environment);
        importer.tolerate(mayDoWithout(settings, environment) ? WAIT_IN_TESTS : null, false);
        ImportSettings used = loadedWith;
        boolean again = used == null || !used.connectsLike(settings) || (details != null && settings.enabled());
        if (again) {
            importer.disconnect();
            importer.load(environment, details);
            importer.tryVersions(environment);
        }
        if (importer.followIdentity(environment) || again) {
            ItemDecoders.wrap(context);
            LoggingLevelRefresher.refreshLevels(context);
        }
        ImportPlaces.remove(environment);
        Connection open = importer.connection();
        beans.registerSingleton("rosterLateSettings", new LateSettings(again || used == null ? settings : used, open,
                () -> importer.settingsWithItems(environment), beans));
        if (open != null) {
            LateSettings.guardSwitches(open.settings, environment);
            promote(open, context);
        }
    }

    /** A test that has no server should not wait for one. */
    private boolean mayDoWithout(ImportSettings settings, ConfigurableEnvironment environment) {
        return SpringTests.isStartingContext() && !settings.set().containsKey("roster.config.timeout")
                && places.in(environment).values().stream().allMatch(ConfigDataLocation::isOptional);
    }

    /** Returns one that Spring Boot has registered for Docker Compose or for a container in a test's field. */
    private static @Nullable RosterConnectionDetails serviceConnection(ConfigurableListableBeanFactory beans) {
        return Arrays.stream(beans.getBeanNamesForType(RosterConnectionDetails.class, true, false))
                .filter(name -> beans.containsSingleton(name)
                        || (beans.getBeanDefinition(name) instanceof AbstractBeanDefinition definition
                                && definition.getInstanceSupplier() != null
                                && !(definition.getInstanceSupplier() instanceof BeanInstanceSupplier)))
                .findFirst().map(name -> beans.getBean(name, RosterConnectionDetails.class)).orElse(null);
    }

    @SuppressWarnings("ReferenceEquality")
    private void promote(Connection open, ConfigurableApplicationContext context) {
        promoted = true;
        ImportedItems items = open.items;
        open.log.switchTo(ItemSources.class);
        items.accept();
        importer.tryVersionsOnBeans(context);
        context.addApplicationListener(new ApplicationListener<ContextRefreshedEvent>() {
            @Override
            public void onApplicationEvent(ContextRefreshedEvent refreshed) {
                if (refreshed.getApplicationContext() == context) {
                    started = true;
                    items.started();
                }
            }
        });
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        ItemDecoders decoders = importer.decoders();
        if (decoders != null) {
            beans.registerSingleton("rosterItemDecoders", decoders);
        }
        beans.registerSingleton("rosterImportedItems", items);
        beans.registerSingleton("rosterConfigSource", new RosterConfigSource(items));
        beans.registerSingleton("rosterClient", items.client());
        if (beans instanceof DefaultSingletonBeanRegistry registry) {
            // A start that fails destroys the beans before its exception is known, and still has to report it.
            registry.registerDisposableBean("rosterClient", () -> {
                if (started) {
                    open.close();
                }
            });
        }
    }
}
