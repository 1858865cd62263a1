package dev.roster.spring.config.pool;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.roster.api.config.PropertyState;
import dev.roster.spring.config.RosterConfigEvent.Problem;
import dev.roster.spring.config.binding.RosterConfigRejectedException;
import dev.roster.spring.config.live.LiveProperties.Effect;
import dev.roster.spring.config.live.PendingChanges;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives one Hikari pool the sizes, timeouts and credentials that a restart would give it. A value that differed from its
 * properties when the pool was created comes from the application's code, and is left alone.
 */
final class LivePool {
    private static final Logger LOG = LoggerFactory.getLogger(LivePool.class);
    private static final Outcome IN_EFFECT = new Outcome(PropertyState.IN_EFFECT, null);
    private static final Outcome SET_ELSEWHERE = new Outcome(PropertyState.UNKNOWN,
            "not applied, since the pool did not get this setting from its properties");

    private static final Outcome KEEPS_URL = new Outcome(PropertyState.NEEDS_RESTART,
            "a running pool keeps its URL and driver");
    private static final Duration HOUSEKEEPING = Duration
            .ofMillis(Long.getLong("com.zaxxer.hikari.housekeeping.periodMs", 30_000));

    /** With a margin for the commit of the version, and for a housekeeper that is late. */
    private static final Outcome AWAITS_HOUSEKEEPER = new Outcome(PropertyState.UNKNOWN,
            "Hikari picks it up within " + HOUSEKEEPING.toSeconds() + " seconds", HOUSEKEEPING.plusSeconds(2));

    private final String name;
    private final HikariDataSource pool;
    private final HikariProperties properties;
    private final Environment environment;
    private final HikariConnections connections;
    private final HikariConfig created;
    private final HikariConfig configuredAtCreation;
    private final Optional<String> driverAtCreation;

    /** The properties of the last accepted version. */
    private HikariConfig configured;
    private Credentials login;

    private record Outcome(PropertyState state, @Nullable String reason, @Nullable Duration inEffectAfter) {

        Outcome(PropertyState state, @Nullable String reason) {
            this(state, reason, null);
        }
    }

    LivePool(String name, HikariDataSource pool, HikariProperties properties, Environment environment, Executor later) {
        this.name = name;
        this.pool = pool;
        this.properties = properties;
        this.environment = environment;
        this.connections = new HikariConnections(name, pool, later);
        this.created = HikariProperties.copy(pool);
        this.configuredAtCreation = properties.bind(environment);
        this.driverAtCreation = properties.connection(Binder.get(environment), "driver-class-name");
        this.configured = configuredAtCreation;
        this.login = configured.getCredentials();
    }

    /** Validates the properties, and leaves the change of the pool to the pending changes. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<Effect> prepare(Set<String> changed, PendingChanges pending) {
        if (pool.isClosed() || !properties.concern(changed)) {
            return List.of();
        }
        HikariConfig wanted = properties.bind(environment);
        HikariConfig valid = validated(wanted, changed);
        HikariConfig before = HikariProperties.validated(configured, name);
        HikariConfig expected = HikariProperties.validated(configuredAtCreation, name);
        HikariConfig actual = HikariProperties.validated(created, name);
        List<Effect> effects = new ArrayList<>();
        List<HikariSetting> settings = new ArrayList<>();
        for (HikariSetting setting : HikariSetting.values()) {
            boolean fromProperties = setting.of(expected) == setting.of(actual);
            if (fromProperties && setting.of(valid) != setting.of(before)) {
                settings.add(setting);
            }
            add(effects, properties.ofPool(changed, setting.property()),
                    fromProperties ? outcome(setting, wanted, valid) : SET_ELSEWHERE);
        }
        boolean newLogin = prepareLogin(changed, wanted, effects);
        addUrlAndDriver(changed, wanted, effects);
        pending.add(() -> commit(wanted, valid, settings, newLogin));
        return effects;
    }

    /** Returns what a change of each property would do. Hikari logs warnings when it validates, so that is left out. */
    List<Effect> forecast(Set<String> names) {
        List<Effect> effects = new ArrayList<>();
        Set<String> own = names.stream().filter(one -> !pool.isClosed() && properties.concern(Set.of(one)))
                .collect(Collectors.toSet());
        for (HikariSetting setting : HikariSetting.values()) {
            // A pool that was built from a HikariConfig has replaced the -1 of a size that is not set.
            boolean fromProperties = setting.of(configuredAtCreation) == setting.of(created)
                    || setting.of(configuredAtCreation) == -1;
            add(effects, properties.ofPool(own, setting.property()),
                    fromProperties ? outcome(setting, pool, pool) : SET_ELSEWHERE);
        }
        addLogin(own, Objects.requireNonNullElse(obstacle(configured), IN_EFFECT), effects);
        add(effects, properties.ofConnection(own, "url"), KEEPS_URL);
        add(effects, properties.ofPool(own, "jdbc-url"), KEEPS_URL);
        add(effects, properties.ofConnection(own, "driver-class-name"), KEEPS_URL);
        return effects;
    }

    /** Returns the effects of a version that the pool does not get. */
    List<Effect> unchanged(Set<String> changed, String reason) {
        return changed.stream().filter(property -> properties.concern(Set.of(property)))
                .map(property -> new Effect(property, name, PropertyState.UNKNOWN, reason)).toList();
    }

    private HikariConfig validated(HikariConfig wanted, Set<String> changed) {
        Optional<String> driver = properties.connection(Binder.get(environment), "driver-class-name");
        if (!driver.equals(driverAtCreation) && driver.isPresent() && !ClassUtils.isPresent(driver.get(), null)) {
            throw rejected(properties.connectionPrefix() + ".driver-class-name", "expected a driver on the class path",
                    new IllegalArgumentException("No class " + driver.get()));
        }
        try {
            return HikariProperties.validated(wanted, name);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw rejected(properties.suspect(changed), "Hikari would not start with it, see the log", e);
        }
    }

    private Outcome outcome(HikariSetting setting, HikariConfig wanted, HikariConfig valid) {
        if (setting.of(wanted) >= 0 && setting.of(wanted) != setting.of(valid)) {
            return new Outcome(PropertyState.NOT_USED,
                    "out of range for the pool's other settings, so Hikari uses another value");
        }
        if (setting == HikariSetting.IDLE_TIMEOUT && valid.getMinimumIdle() == valid.getMaximumPoolSize()) {
            return new Outcome(PropertyState.NOT_USED, "has no effect unless minimum-idle is below maximum-pool-size");
        }
        return setting.waitsForHousekeeper() && pool.isRunning()
                ? AWAITS_HOUSEKEEPER
                : IN_EFFECT;
    }

    /** Returns whether the pool is to switch to the wanted credentials. */
    private boolean prepareLogin(Set<String> changed, HikariConfig wanted, List<Effect> effects) {
        Outcome outcome = obstacle(wanted);
        boolean switches = outcome == null && !isSame(wanted.getCredentials(), login);
        if (outcome == null) {
            outcome = switches ? tryLogin(wanted.getCredentials(), changed) : IN_EFFECT;
        }
        addLogin(changed, outcome, effects);
        return switches;
    }

    private void addLogin(Set<String> changed, Outcome outcome, List<Effect> effects) {
        for (String property : List.of("username", "password")) {
            add(effects, properties.ofPool(changed, property), outcome);
            add(effects, properties.ofConnection(changed, property), properties.isSetOnPool(environment, property)
                    ? new Outcome(PropertyState.NOT_USED, properties.poolPrefix() + "." + property + " is used instead")
                    : outcome);
        }
    }

    /** Returns why the running pool cannot use the wanted credentials; null if it can. */
    private @Nullable Outcome obstacle(HikariConfig wanted) {
        if (!isSame(pool.getCredentials(), login) || hasCredentialsProvider()) {
            return SET_ELSEWHERE;
        }
        if (!Objects.equals(server(wanted), server(configuredAtCreation))) {
            return new Outcome(PropertyState.NEEDS_RESTART, "the credentials belong to the changed URL");
        }
        // Hikari then leaves the login to the driver properties, which keep the credentials of the start.
        boolean incomplete = wanted.getUsername() == null
                || (wanted.getPassword() == null && created.getPassword() != null);
        if (incomplete && !isSame(wanted.getCredentials(), login)) {
            return new Outcome(PropertyState.NEEDS_RESTART, "a running pool needs both a user name and a password");
        }
        return null;
    }

    private Outcome tryLogin(Credentials wanted, Set<String> changed) {
        RuntimeException failure = connections.tryLogin(wanted).orElse(null);
        if (failure == null) {
            return IN_EFFECT;
        }
        String state = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(SQLException.class::isInstance).map(cause -> ((SQLException) cause).getSQLState())
                .filter(Objects::nonNull).findFirst().orElse("unknown");
        // Class 28 is a denied login. Not all drivers use it, but then the old credentials show that the database is up.
        if (state.startsWith("28") || connections.tryLogin(login).isEmpty()) {
            String property = Stream.of("password", "username")
                    .flatMap(key -> Stream.concat(properties.ofPool(changed, key).stream(),
                            properties.ofConnection(changed, key).stream()))
                    .findFirst().orElseGet(() -> properties.suspect(changed));
            throw new RosterConfigRejectedException(List.of(new Problem(property, null,
                    "the database denied the login (SQL state " + state
                            + "). Change it in the database first, then publish again; a rotation is retried")),
                    failure, true);
        }
        LOG.warn("{} gets new credentials without a trial: {}", name, failure.getMessage());
        return new Outcome(PropertyState.UNKNOWN,
                "new connections use it, but the database was unreachable for a trial");
    }

    private void addUrlAndDriver(Set<String> changed, HikariConfig wanted, List<Effect> effects) {
        if (!Objects.equals(wanted.getJdbcUrl(), configuredAtCreation.getJdbcUrl())) {
            add(effects, properties.ofConnection(changed, "url"), KEEPS_URL);
            add(effects, properties.ofPool(changed, "jdbc-url"), KEEPS_URL);
        }
        if (!properties.connection(Binder.get(environment), "driver-class-name").equals(driverAtCreation)) {
            add(effects, properties.ofConnection(changed, "driver-class-name"), KEEPS_URL);
        }
    }

    private void commit(HikariConfig wanted, HikariConfig valid, List<HikariSetting> settings, boolean newLogin) {
        configured = wanted;
        // The lock under which a pool starts.
        synchronized (pool) {
            settings.forEach(setting -> setting.copy(valid, pool));
            if (newLogin) {
                login = wanted.getCredentials();
                pool.setCredentials(login);
            }
        }
        if (pool.isRunning() && settings.contains(HikariSetting.MAXIMUM_POOL_SIZE)) {
            connections.closeSurplus();
        }
        if (pool.isRunning() && (newLogin || settings.stream().anyMatch(HikariSetting::isPerConnection))) {
            connections.replaceAll();
        }
    }

    private static RuntimeException rejected(String property, String reason, RuntimeException cause) {
        return new RosterConfigRejectedException(List.of(new Problem(property, null, reason)), cause);
    }

    private void add(List<Effect> effects, List<String> names, Outcome outcome) {
        names.forEach(property -> effects
                .add(new Effect(property, name, outcome.state(), outcome.reason(), outcome.inEffectAfter())));
    }

    /** Hikari 7 has such providers, and then ignores user name and password. */
    private boolean hasCredentialsProvider() {
        return Arrays.stream(HikariConfig.class.getMethods())
                .anyMatch(method -> method.getName().equals("getCredentialsProvider")
                        && ReflectionUtils.invokeMethod(method, pool) != null);
    }

    /** Returns the URL without its parameters. */
    private static @Nullable String server(HikariConfig config) {
        return config.getJdbcUrl() == null ? null : config.getJdbcUrl().split("[?;]", 2)[0];
    }

    private static boolean isSame(Credentials one, Credentials other) {
        return Objects.equals(one.getUsername(), other.getUsername())
                && Objects.equals(one.getPassword(), other.getPassword());
    }
}
