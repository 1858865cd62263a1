package dev.roster.server.trust;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.config.secret.KeyWrapping;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.secretstore.RemoteKeyWrapping;
import dev.roster.server.secretstore.StoreClients;
import dev.roster.server.settings.RosterProperties;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A member's own master keys, and those in key management services. One provider wraps and all unwrap, so that data
 * keys can move between any two. Thread-safe.
 */
public final class KeyProviders implements KeyWrapping, AutoCloseable {
    private static final String LOCAL = "local";

    private final KeyWrapping local;
    private final List<RemoteKeyWrapping> services;
    private final KeyWrapping current;
    private final Duration checkInterval;

    private KeyProviders(KeyWrapping local, List<RemoteKeyWrapping> services, KeyWrapping current,
            Duration checkInterval) {
        this.local = local;
        this.services = services;
        this.current = current;
        this.checkInterval = checkInterval;
    }

    /**
     * Adds the configured services, without calling them.
     *
     * @throws StartRefusedException if their settings are invalid
     */
    public static KeyProviders of(KeyWrapping local, RosterProperties.Secrets settings, Map<String, String> environment,
            RejectedSignIns rejections, InstantSource clock) {
        StoreClients clients = settings.clients(environment, rejections, clock);
        Map<String, RemoteKeyWrapping> services = new TreeMap<>();
        try {
            settings.transit().open(clients).ifPresent(service -> services.put("transit", service));
            settings.awsKms().open(clients, environment).ifPresent(service -> services.put("aws-kms", service));
            return new KeyProviders(local, List.copyOf(services.values()), choose(settings.provider(), local, services),
                    settings.checkInterval());
        } catch (IllegalArgumentException e) {
            services.values().forEach(RemoteKeyWrapping::close);
            throw new StartRefusedException(e.getMessage() + ".",
                    "Correct that; docs/operating/encryption-keys.md has examples.");
        }
    }

    private static KeyWrapping choose(@Nullable String provider, KeyWrapping local,
            Map<String, RemoteKeyWrapping> services) {
        if (provider == null && services.size() < 2) {
            return services.isEmpty() ? local : services.values().iterator().next();
        }
        Map<String, KeyWrapping> all = new LinkedHashMap<>(services);
        all.put(LOCAL, local);
        KeyWrapping chosen = all.get(provider);
        if (chosen == null) {
            throw new IllegalArgumentException(
                    "roster.secrets.provider is " + Objects.requireNonNullElse(provider, "not set")
                            + ", expected one of those that are configured: " + String.join(", ", all.keySet()));
        }
        return chosen;
    }

    /** Returns the configured services. */
    public List<RemoteKeyWrapping> services() {
        return services;
    }

    /** Returns whether the periodic check may skip a master key, since a service may charge for each call. */
    public boolean isConfirmed(String masterKey) {
        return services.stream().anyMatch(service -> service.workedWithin(masterKey, checkInterval));
    }

    @Override
    public String current() {
        return current.current();
    }

    @Override
    public Wrapped wrap(byte[] key, byte[] context) {
        return current.wrap(key, context);
    }

    @Override
    public byte[] unwrap(Wrapped wrapped, byte[] context) {
        for (RemoteKeyWrapping service : services) {
            if (service.owns(wrapped.masterKey())) {
                return service.unwrap(wrapped, context);
            }
        }
        return local.unwrap(wrapped, context);
    }

    @Override
    public boolean isConfigured() {
        return current.isConfigured();
    }

    @Override
    public void renew() {
        current.renew();
    }

    @Override
    public void close() {
        services.forEach(RemoteKeyWrapping::close);
    }
}
