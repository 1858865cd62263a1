package dev.roster.server.config.spring;

import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigData.Option;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;

/** Gives Spring Boot the documents, with the options that the starter gives to its own. */
final class DocumentLoader implements ConfigDataLoader<DocumentResource> {

    @Override
    public ConfigData load(ConfigDataLoaderContext context, DocumentResource resource) {
        return new ConfigData(resource.sources(), Option.IGNORE_IMPORTS, Option.IGNORE_PROFILES,
                Option.PROFILE_SPECIFIC);
    }
}
