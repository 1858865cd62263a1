package dev.roster.server.config.spring;

import java.util.List;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.Profiles;

/** Resolves the documents in the same phase as the starter's resolver, with profile-specific locations. */
final class DocumentResolver implements ConfigDataLocationResolver<DocumentResource> {
    static final String LOCATION = "documents:";

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.getValue().equals(LOCATION);
    }

    @Override
    public List<DocumentResource> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return List.of();
    }

    @Override
    public List<DocumentResource> resolveProfileSpecific(ConfigDataLocationResolverContext context,
            ConfigDataLocation location, Profiles profiles) {
        return List.of(context.getBootstrapContext().get(DocumentResource.class));
    }
}
