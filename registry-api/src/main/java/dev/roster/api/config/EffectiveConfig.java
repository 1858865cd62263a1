package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effective configuration of an application.
 *
 * @param namespace where it is
 * @param application name of the application
 * @param profiles its active profiles
 * @param revision the store revision that this shows
 * @param items every item that the application asks for, whether or not it exists; later ones win
 * @param properties ordered by name, at most 20,000
 * @param complete whether these are all of them
 * @param springBoot version of Spring Boot by whose rules this was decided, that of the server
 * @param otherSpringBoot other versions, ignoring patch levels, that registered instances of the application have:
 *     their rules may differ
 * @param documents those documents of the items that are inactive, or that only the application can evaluate
 * @param running what its running instances use, null unless that was asked for
 */
public record EffectiveConfig(String namespace, String application, List<String> profiles, long revision,
        List<EffectiveItem> items, List<EffectiveProperty> properties, boolean complete, String springBoot,
        List<String> otherSpringBoot, List<EffectiveDocument> documents, @Nullable RunningValues running) {
    public EffectiveConfig {
        profiles = List.copyOf(profiles);
        items = List.copyOf(items);
        properties = List.copyOf(properties);
        otherSpringBoot = otherSpringBoot == null ? List.of() : List.copyOf(otherSpringBoot);
        documents = documents == null ? List.of() : List.copyOf(documents);
    }
}
