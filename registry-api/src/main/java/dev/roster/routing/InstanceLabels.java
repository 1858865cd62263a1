package dev.roster.routing;

import dev.roster.api.registry.Instance;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What rules select an instance by.
 *
 * @param version the registered version; without one, the metadata entry {@code version} or {@code build.version}
 */
public record InstanceLabels(@Nullable String version, Collection<String> tags, Map<String, String> metadata) {

    public InstanceLabels {
        version = version != null ? version : metadata.getOrDefault("version", metadata.get("build.version"));
    }

    /** Returns the version, or the empty text for an instance without one. */
    public String versionOrEmpty() {
        return version == null ? "" : version;
    }

    /** Returns the labels of an instance. */
    public static InstanceLabels of(Instance instance) {
        return new InstanceLabels(instance.version(), instance.tags(), instance.metadata());
    }
}
