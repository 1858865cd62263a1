package dev.roster.spring.flags;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.NoOpProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.exceptions.OpenFeatureError;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a provider for the life of an application context. OpenFeature's API is a singleton of the JVM, so each
 * context gets a domain of its own, and becomes the default only if no other provider is. The provider of a context
 * with Roster disabled gives way, since tests keep such contexts open.
 */
final class ProviderRegistration implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderRegistration.class);
    private static final AtomicInteger CONTEXTS = new AtomicInteger();

    private final String domain = "roster-" + CONTEXTS.incrementAndGet();
    private final OpenFeatureAPI api;
    private final FeatureProvider provider;

    ProviderRegistration(OpenFeatureAPI api, FeatureProvider provider) {
        this.api = api;
        this.provider = provider;
        try {
            api.setProviderAndWait(domain, provider);
        } catch (OpenFeatureError e) {
            LOG.warn("Feature flags use the defaults in the code until Roster responds: {}", e.getMessage());
        }
        if (api.getProvider() instanceof NoOpProvider || api.getProvider() instanceof PropertyFlagProvider) {
            api.setProvider(provider);
        }
    }

    /** Follows the default provider, which the application may set itself, unless that is or may become another context's. */
    Client client() {
        return provider instanceof PropertyFlagProvider
                || (api.getProvider() instanceof RosterFeatureProvider other && !other.equals(provider))
                        ? api.getClient(domain)
                        : api.getClient();
    }

    @Override
    public void close() {
        if (provider.equals(api.getProvider())) {
            api.setProvider(new NoOpProvider());
        }
        api.setProvider(domain, new NoOpProvider());
    }
}
