package dev.roster.spring.registration;

import dev.roster.api.registry.FailingIndicator;
import dev.roster.client.RosterClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/**
 * Registers instances in Roster and keeps them registered, by heartbeats, until they are deregistered. If Roster is
 * unreachable, an instance is registered once it is back. An instance that is out of service is not registered; before
 * it is deregistered, its callers are notified and their acknowledgements awaited.
 */
public final class RosterServiceRegistry implements ServiceRegistry<RosterRegistration> {
    /** The instance is registered in Roster. */
    public static final String UP = "UP";
    static final String DOWN = "DOWN";
    static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";
    static final String UNKNOWN = "UNKNOWN";
    private static final String CANCEL_OVERRIDE = "CANCEL_OVERRIDE";

    private final RosterClient client;
    private final Duration drainTimeout;
    private final InstantSource clock;
    private final boolean readOnly;
    private final Map<Key, ManagedInstance> instances = new ConcurrentHashMap<>();
    private volatile @Nullable Key observed;

    RosterServiceRegistry(RosterClient client, Duration drainTimeout, InstantSource clock, boolean readOnly) {
        this.client = client;
        this.drainTimeout = drainTimeout;
        this.clock = clock;
        this.readOnly = readOnly;
    }

    /** A read-only registry ignores registrations. It exists so that code that injects it still starts. */
    boolean isReadOnly() {
        return readOnly;
    }

    private record Key(String service, String id) {
        static Key of(RosterRegistration registration) {
            return new Key(registration.getServiceId(), registration.getInstanceId());
        }
    }

    @Override
    public void register(@Nullable RosterRegistration registration) {
        if (registration != null) {
            register(registration, true);
        }
    }

    /** Does as {@link #register(RosterRegistration)}, but lets an application that is not well wait until it is. */
    void register(RosterRegistration registration, boolean serving) {
        if (readOnly) {
            return;
        }
        // Its metadata may have changed since.
        find(registration).ifPresent(ManagedInstance::registrationChanged);
        instances.computeIfAbsent(Key.of(registration),
                key -> new ManagedInstance(client, registration, serving, drainTimeout, key.equals(observed), clock));
    }

    @Override
    public void deregister(@Nullable RosterRegistration registration) {
        ManagedInstance instance = registration == null ? null : instances.remove(Key.of(registration));
        if (instance != null) {
            instance.end();
        }
    }

    /** Does nothing: Spring Cloud calls this whenever an application stops, and it may start again. */
    @Override
    public void close() {}

    /**
     * Names the stream after the application's own instance, so that Roster can tell who follows a service. An id such as "1" gets the
     * service before it: of two streams with one name and user, a drain would wait for one only.
     */
    void subscribeAs(RosterRegistration own) {
        client.suggestSubscriber(
                SubscriberName.of(own.getServiceId(), own.getInstanceId(), own.getHost(), own.getPort()));
    }

    /** Lets Roster notice a crash of the application's own instance by its stream. Call it before registering. */
    void detectCrashOf(RosterRegistration own) {
        observed = Key.of(own);
    }

    /** Says whether the application behind a registration is well. Does nothing if it is not registered here. */
    void reportHealth(RosterRegistration registration, boolean serving) {
        ManagedInstance instance = instances.get(Key.of(registration));
        if (instance != null) {
            instance.health(serving, List.of());
        }
    }

    /** Reports the failing indicators of the application behind a registration. Does nothing if it is not registered here. */
    void reportUnhealthy(RosterRegistration registration, List<FailingIndicator> failing) {
        find(registration).ifPresent(instance -> instance.health(false, failing));
    }

    /**
     * Takes an instance out of service, or puts it back.
     *
     * @param status {@code UP} or {@code CANCEL_OVERRIDE}: determined by its health; {@code OUT_OF_SERVICE} or
     *     {@code DOWN}: out of service, regardless of its health, until it is {@code UP} again
     */
    @Override
    public void setStatus(RosterRegistration registration, String status) {
        String wanted = status.toUpperCase(Locale.ROOT);
        ManagedInstance instance = instances.get(Key.of(registration));
        switch (wanted) {
            case UP, CANCEL_OVERRIDE -> {
                if (instance == null) {
                    register(registration);
                } else {
                    instance.override(null);
                }
            }
            case OUT_OF_SERVICE, DOWN -> {
                if (instance != null) {
                    instance.override(wanted);
                }
            }
            default -> throw new IllegalArgumentException(
                    "status: expected UP, OUT_OF_SERVICE, DOWN or CANCEL_OVERRIDE, got '" + status + "'");
        }
    }

    /**
     * Returns {@code UP}, {@code OUT_OF_SERVICE}, {@code DOWN} while the application's health keeps it away, or {@code UNKNOWN} while
     * Roster has not confirmed the registration.
     */
    @Override
    // The signature is Spring Cloud's: the caller chooses the type, and all expect text.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> T getStatus(RosterRegistration registration) {
        ManagedInstance instance = instances.get(Key.of(registration));
        return (T) (instance == null ? OUT_OF_SERVICE : instance.status());
    }

    /**
     * Changes an entry of a registration's metadata. Roster receives it with the next heartbeat; the instance keeps its
     * traffic.
     *
     * @param value null removes the entry
     */
    public void setMetadata(RosterRegistration registration, String name, @Nullable String value) {
        registration.setMetadata(name, value);
        find(registration).ifPresent(ManagedInstance::registrationChanged);
    }

    /** Returns a registration that is not yet deregistered. */
    Optional<ManagedInstance> find(RosterRegistration registration) {
        return Optional.ofNullable(instances.get(Key.of(registration)));
    }

    /** Returns the registrations, including those withheld while unhealthy, in no particular order. Never blocks. */
    public List<RegistrationState> states() {
        return instances.values().stream()
                .map(instance -> new RegistrationState(instance.registration(), instance.status(), instance.keeper()))
                .toList();
    }
}
