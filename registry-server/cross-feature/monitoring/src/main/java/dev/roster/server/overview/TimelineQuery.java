package dev.roster.server.overview;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceName;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A page of a timeline.
 *
 * @param application null for the whole namespace
 * @param contains text that the names of items, services and hosts must contain, in lower case
 * @param by text that the name of an author must contain, in lower case
 * @param since the oldest time wanted
 * @param before only what is older than this
 */
public record TimelineQuery(NamespaceName namespace, @Nullable ServiceName application, Set<TimelineEntry.Topic> topics,
        String contains, String by, Instant since, TimelineEntry.Position before, int limit) {

    boolean wants(TimelineEntry.Topic topic, String name) {
        return topics.contains(topic) && name.toLowerCase(Locale.ROOT).contains(contains);
    }

    boolean wants(Stream<String> authors) {
        return authors.anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(by));
    }

    /** A query for instances alone gets every step of a restart. */
    boolean foldsRestarts() {
        return topics.size() > 1;
    }
}
