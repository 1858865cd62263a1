package dev.roster.routing;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A subset of the instances of a service, with its share of a rule's requests.
 *
 * @param version null for any
 * @param tags all are required
 * @param metadata all entries are required
 * @param percent 0 to 100
 */
public record Destination(@Nullable String version, List<String> tags, Map<String, String> metadata, double percent) {

    public Destination {
        tags = List.copyOf(tags);
        metadata = Map.copyOf(metadata);
    }

    /** Returns whether an instance is in the subset. */
    public boolean matches(InstanceLabels instance) {
        return (version == null || version.equals(instance.version())) && instance.tags().containsAll(tags)
                && instance.metadata().entrySet().containsAll(metadata.entrySet());
    }

    /** Describes the subset, such as {@code version=2.0, tag=blue}. */
    public String selector() {
        StringJoiner text = new StringJoiner(", ");
        if (version != null) {
            text.add("version=" + version);
        }
        tags.forEach(tag -> text.add("tag=" + tag));
        new TreeMap<>(metadata).forEach((name, value) -> text.add("metadata." + name + "=" + value));
        return text.toString();
    }
}
