package dev.roster.routing;

import dev.roster.api.registry.ServiceDefinition;
import dev.roster.api.registry.ServiceInstances;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What canaries have found out about the versions of a service. Like the {@link CanaryShare}, it reaches callers in the
 * metadata of the service's definition. Instances without a version have the empty one.
 *
 * @param share of the current canary; null while it is zero
 * @param stable the version that was promoted last, if it is known
 * @param standby versions that were replaced, or whose canary ended without a verdict
 * @param rejected versions that were rolled back
 */
public record KnownVersions(@Nullable CanaryShare share, Set<String> stable, Set<String> standby,
        Set<String> rejected) {
    /** The metadata entry, such as {@code share=&rejected=3&stable=2&standby=1}. */
    public static final String METADATA = "roster.canary-versions";

    /** Nothing is known. */
    public static final KnownVersions NONE = new KnownVersions(null, Set.of(), Set.of(), Set.of());

    public KnownVersions {
        stable = Set.copyOf(stable);
        standby = Set.copyOf(standby);
        rejected = Set.copyOf(rejected);
    }

    /** Reads a definition's metadata. Ignores an entry that was written with another share, which stored definitions may have. */
    public static KnownVersions in(Map<String, String> metadata) {
        CanaryShare share = CanaryShare.in(metadata);
        String text = metadata.getOrDefault(METADATA, "");
        List<String> parts = text.startsWith(head(share) + "&") ? List.of(text.split("&", -1)) : List.of();
        try {
            return new KnownVersions(share, values(parts, "stable="), values(parts, "standby="),
                    values(parts, "rejected="));
        } catch (IllegalArgumentException e) {
            return new KnownVersions(share, Set.of(), Set.of(), Set.of());
        }
    }

    /** Reads those of a service. */
    public static KnownVersions of(ServiceInstances service) {
        ServiceDefinition definition = service.definition();
        return definition == null ? NONE : in(definition.metadata());
    }

    /** Returns the value of the metadata entry with as many versions as fit, rejected ones first; null if there are none. */
    public @Nullable String text(int maxCharacters) {
        StringBuilder text = new StringBuilder(head(share));
        int empty = text.length();
        for (var group : List.of(Map.entry("&rejected=", rejected), Map.entry("&stable=", stable),
                Map.entry("&standby=", standby))) {
            for (String version : new TreeSet<>(group.getValue())) {
                String part = group.getKey() + URLEncoder.encode(version, StandardCharsets.UTF_8);
                if (text.length() + part.length() <= maxCharacters) {
                    text.append(part);
                }
            }
        }
        return text.length() == empty ? null : text.toString();
    }

    private static String head(@Nullable CanaryShare share) {
        return "share=" + (share == null ? "" : URLEncoder.encode(share.text(), StandardCharsets.UTF_8));
    }

    private static Set<String> values(List<String> parts, String prefix) {
        return parts.stream().filter(part -> part.startsWith(prefix))
                .map(part -> URLDecoder.decode(part.substring(prefix.length()), StandardCharsets.UTF_8))
                .collect(Collectors.toSet());
    }
}
