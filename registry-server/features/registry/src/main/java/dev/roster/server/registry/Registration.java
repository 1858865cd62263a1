package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.store.Command.GrantLease;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The data with which an instance is registered, by itself or on its behalf.
 *
 * @param endpoint where consumers reach it
 * @param ttl how long it lives without a heartbeat, {@link GrantLease#MIN_TTL} to {@link GrantLease#MAX_TTL}; null for
 *     a persistent one, which sends none and lives until it is removed
 * @param status its self-reported status
 * @param traits attributes for selection and load balancing
 * @param checks health checks, up to {@value #MAX_CHECKS}, with unique ids
 * @param origin extra data from another registry's client; null if registered through the API
 */
public record Registration(Endpoint endpoint, @Nullable Duration ttl, InstanceStatus status, Traits traits,
        List<Check> checks, @Nullable Origin origin) {

    /** The default TTL: three heartbeats at the usual 10 s. */
    public static final Duration DEFAULT_TTL = Duration.ofSeconds(30);

    /**
     * Limit (Service discovery): Health checks of an instance.
     *
     * <p>Each is recurring work for a member.
     */
    public static final int MAX_CHECKS = 8;

    /** Rejects out-of-range values with {@link InvalidArgumentException}, which names the field. */
    public Registration {
        if (ttl != null && (ttl.compareTo(GrantLease.MIN_TTL) < 0 || ttl.compareTo(GrantLease.MAX_TTL) > 0)) {
            throw new InvalidArgumentException("ttl", ttl, GrantLease.MIN_TTL + " (1 second) to " + GrantLease.MAX_TTL
                    + " (1 day), as an ISO 8601 duration");
        }
        if (checks.size() > MAX_CHECKS) {
            throw new InvalidArgumentException("checks", checks.size() + " checks",
                    "at most " + MAX_CHECKS + " checks");
        }
        Set<CheckId> ids = new HashSet<>();
        for (Check check : checks) {
            if (!ids.add(check.id())) {
                throw new InvalidArgumentException("checks", check.id(), "each id once");
            }
        }
        checks = List.copyOf(checks);
    }

    /** Creates a registration without an origin. */
    public Registration(Endpoint endpoint, @Nullable Duration ttl, InstanceStatus status, Traits traits,
            List<Check> checks) {
        this(endpoint, ttl, status, traits, checks, null);
    }

    /** Creates a registration with status UP, the default weight and no checks. */
    public Registration(String host, int port, boolean secure, Duration ttl, @Nullable String zone,
            Map<String, String> metadata) {
        this(new Endpoint(host, port, secure, Map.of()), ttl, InstanceStatus.UP,
                new Traits(zone, null, null, List.of(), Traits.DEFAULT_WEIGHT, metadata), List.of());
    }

    /** Returns a copy with another status. */
    public Registration withStatus(InstanceStatus other) {
        return new Registration(endpoint, ttl, other, traits, checks, origin);
    }

    /** Returns a copy with other traits. */
    public Registration withTraits(Traits other) {
        return new Registration(endpoint, ttl, status, other, checks, origin);
    }

    /** Returns a copy with other checks. */
    public Registration withChecks(List<Check> other) {
        return new Registration(endpoint, ttl, status, traits, other, origin);
    }

    /** Returns a copy with another origin. */
    public Registration withOrigin(@Nullable Origin other) {
        return new Registration(endpoint, ttl, status, traits, checks, other);
    }

    /** Returns whether the instance lives until it is removed. */
    public boolean isPersistent() {
        return ttl == null;
    }
}
