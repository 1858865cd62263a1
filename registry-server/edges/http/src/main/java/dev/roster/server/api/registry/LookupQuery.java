package dev.roster.server.api.registry;

import dev.roster.server.registry.name.ServiceKey;
import org.jspecify.annotations.Nullable;

/** The cache key of a lookup. The hash is precomputed, since repeated requests reuse the same instance. */
final class LookupQuery {
    private final ServiceKey service;
    private final Object how;
    private final boolean held;
    private final int hash;

    /**
     * Creates a query.
     *
     * @param how what else the response depends on, compared by equality
     * @param held whether self-preservation is active, which responses report
     */
    LookupQuery(ServiceKey service, Object how, boolean held) {
        this.service = service;
        this.how = how;
        this.held = held;
        this.hash = (31 * service.hashCode() + how.hashCode()) * 31 + Boolean.hashCode(held);
    }

    ServiceKey service() {
        return service;
    }

    /** A kind of response that also depends on keys outside the service. */
    interface Dependent {
        boolean changedSince(ServiceKey service, long revision);
    }

    boolean dependencyChangedSince(long revision) {
        return how instanceof Dependent dependent && dependent.changedSince(service, revision);
    }

    /** Returns this query for the given state of self-preservation. */
    LookupQuery held(boolean now) {
        return now == held ? this : new LookupQuery(service, how, now);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof LookupQuery that && hash == that.hash && held == that.held
                && service.equals(that.service) && how.equals(that.how));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
