package dev.roster.server.federation;

import dev.roster.server.argument.NamespaceName;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data centers that this one follows, and those that follow it.
 *
 * @param name this data center's name; null only if there are no others
 * @param follows in the order of failover
 * @param followers the user or application of each data center that may follow, by its name
 * @param brokenAfter after which silence a link counts as broken
 */
public record Topology(@Nullable String name, List<Source> follows, Map<String, String> followers,
        Duration brokenAfter) {
    /** Limit (Cluster): Namespaces in {@code services} or {@code configs} of a followed data center. */
    public static final int MAX_NAMESPACES = 100;

    public Topology {
        follows = List.copyOf(follows);
        followers = Map.copyOf(followers);
    }

    /**
     * A data center that is followed.
     *
     * @param services the namespace here for each of its namespaces whose services are followed
     * @param configs the same for configuration
     * @param maxBytes most memory that the copies may take
     */
    public record Source(String name, Map<NamespaceName, NamespaceName> services,
            Map<NamespaceName, NamespaceName> configs, long maxBytes) {
        public Source {
            services = Collections.unmodifiableMap(new TreeMap<>(services));
            configs = Collections.unmodifiableMap(new TreeMap<>(configs));
        }

        /** Returns a text that differs when other namespaces are followed. It is stored. */
        String scope() {
            return "services " + services + ", configs " + configs;
        }
    }

    /** Returns the other ends of all links. */
    List<Partner> partners() {
        return Stream.concat(follows.stream().map(source -> Partner.followed(source.name())),
                followers.keySet().stream().sorted().map(Partner::follower)).toList();
    }
}
