package dev.roster.spring.config.startup;

import dev.roster.spring.client.RosterClientCustomizer;
import dev.roster.spring.client.RosterConnectionDetails;
import dev.roster.spring.config.load.ItemDecoders;
import dev.roster.spring.config.load.ItemSources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.Profiles;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Loads the items of a starting application, with a new client whenever the settings have changed. */
final class ItemImporter {

    private static final String PLACE = "place";

    private final ConfigurableBootstrapContext bootstrap;
    private final ImportPlaces places;
    private final SettingsBinders binders = new SettingsBinders();
    private final StartTrials trials = new StartTrials();

    private @Nullable Connection connection;
    private @Nullable ItemDecoders decoders;
    private @Nullable Duration waitAfterFailure;
    private boolean quiet;

    ItemImporter(ConfigurableBootstrapContext bootstrap, ImportPlaces places) {
        this.bootstrap = bootstrap;
        this.places = places;
    }

    /** Returns null if the import is switched off, or nothing has been loaded. */
    @Nullable
    Connection connection() {
        return connection;
    }

    @Nullable
    ItemDecoders decoders() {
        return decoders;
    }

    void decodeWith(ItemDecoders value) {
        decoders = value;
    }

    /**
     * Sets how the following loads treat a server that does not answer.
     *
     * @param wait after the first failure; null to wait as long as configured
     * @param silently whether a new client logs nothing until it reaches one
     */
    void tolerate(@Nullable Duration wait, boolean silently) {
        waitAfterFailure = wait;
        quiet = silently;
    }

    /** Returns the settings that count, which are those outside the items. */
    ImportSettings settings(ConfigurableEnvironment environment) {
        return settings(binders.local(environment));
    }

    ImportSettings settingsWithItems(ConfigurableEnvironment environment) {
        return settings(binders.all(environment));
    }

    private ImportSettings settings(Binder binder) {
        return ImportSettings.of(binder,
                Objects.requireNonNullElse(bootstrap.getOrElse(BindHandler.class, null), BindHandler.DEFAULT));
    }

    /**
     * Shows the items in their places, as far as the settings so far can load them.
     *
     * @param connect whether these settings may replace the client
     */
    void preview(Binder binder, Profiles profiles, boolean connect) {
        for (ConfigDataLocation location : places.withoutPreview()) {
            StandardEnvironment scratch = new StandardEnvironment();
            scratch.setActiveProfiles(profiles.getActive().toArray(String[]::new));
            scratch.setDefaultProfiles(profiles.getDefault().toArray(String[]::new));
            scratch.getPropertySources().addLast(new MapPropertySource(PLACE, Map.of()));
            try {
                Connection open = connect ? connect(settings(binder), null, binder) : connection;
                if (open != null) {
                    // The default address may yet be replaced by that of a profile.
                    boolean given = open.settings.set().keySet().stream()
                            .anyMatch(name -> name.startsWith("roster.client.addresses"));
                    open.items.waitAfterFailure(given ? waitAfterFailure : Duration.ZERO);
                    open.items.sources().insert(Map.of(PLACE, location), scratch, open.log);
                    places.preview(location, scratch.getPropertySources().stream().toList());
                }
            } catch (RuntimeException e) {
                // The load has all settings, and reports what is still wrong.
                LogFactory.getLog(ItemImporter.class).debug("No preview of " + location, e);
            }
        }
    }

    /** Returns the settings that it has used. */
    ImportSettings load(ConfigurableEnvironment environment, @Nullable RosterConnectionDetails details) {
        List<PropertySource<?>> before = environment.getPropertySources().stream().toList();
        Binder binder = binders.local(environment);
        ImportSettings settings = settings(binder);
        connect(settings, details, binder);
        replaceItems(before, environment);
        return settings;
    }

    /** Falls back on last good copies where that is known to be needed. */
    void tryVersions(ConfigurableEnvironment environment) {
        if (connection != null) {
            trials.beforeLogging(connection, environment, decoders);
        }
    }

    /**
     * Loads and tries the items again if the identity has changed, by which a gray release selects a version. An item may
     * set the port or labels.
     *
     * @return whether it has
     */
    boolean followIdentity(ConfigurableEnvironment environment) {
        Connection open = connection;
        if (open == null) {
            return false;
        }
        Binder binder = binders.all(environment);
        ConfigIdentity identity;
        try {
            identity = ConfigIdentity.of(open.settings.application(), binder);
        } catch (BindException | IllegalArgumentException e) {
            // The trial of beans rejects the version.
            return false;
        }
        if (identity.equals(open.identity)) {
            return false;
        }
        disconnect();
        connection = new Connection(open.settings, identity, open.details, binder, customizer());
        replaceItems(environment.getPropertySources().stream().toList(), environment);
        tryVersions(environment);
        return true;
    }

    void tryVersionsOnBeans(ConfigurableApplicationContext context) {
        trials.beforeBeans(context);
    }

    void startFailed(Throwable failure, @Nullable ConfigurableApplicationContext context) {
        trials.startFailed(failure, context);
    }

    private void replaceItems(List<PropertySource<?>> before, ConfigurableEnvironment environment) {
        before.stream().filter(ItemSources::isOfItem)
                .forEach(source -> environment.getPropertySources().remove(source.getName()));
        if (connection != null) {
            connection.items.waitAfterFailure(waitAfterFailure);
            connection.items.sources().insert(places.in(environment), environment, connection.log);
        }
        if (decoders != null) {
            decoders.postProcess(before, environment);
        }
    }

    private @Nullable Connection connect(ImportSettings settings, @Nullable RosterConnectionDetails details,
            Binder binder) {
        if (connection == null || !connection.settings.connectsLike(settings)) {
            disconnect();
            connection = settings.enabled()
                    ? new Connection(settings, settings.identity(), details, binder, customizer())
                    : null;
        }
        return connection;
    }

    private @Nullable RosterClientCustomizer customizer() {
        RosterClientCustomizer own = bootstrap.getOrElse(RosterClientCustomizer.class, null);
        return !quiet ? own : builder -> {
            builder.untilConnected(failure -> {});
            Optional.ofNullable(own).ifPresent(customizer -> customizer.customize(builder));
        };
    }

    void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
