package dev.roster.server.overview;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceName;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A page of a timeline.
 *
 * @param application null for the whole namespace
 * @param contains text that the names of items, services and hosts must contain, in lower case
 * @param since the oldest time wanted
 * @param before only what is older than this
 */
public record TimelineQuery(NamespaceName namespace, @Nullable ServiceName application, Set<TimelineEntry.Topic> topics,
        String contains, Instant since, TimelineEntry.Position before, int limit) {

    boolean wants(TimelineEntry.Topic topic, String name) {
        return topics.contains(topic) && name.toLowerCase(Locale.ROOT).contains(contains);
    }
}
