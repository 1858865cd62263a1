package dev.roster.routing;

import dev.roster.api.registry.ServiceDefinition;
import dev.roster.api.registry.ServiceInstances;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The percentage of requests that a canary gets now. The server keeps it in the metadata of the service's definition,
 * so it reaches callers with the instances, also through agents and in last good copies.
 */
public record CanaryShare(String version, int percent) {
    /** The metadata entry, such as {@code 5% 2.0}. Absent while the share is zero. */
    public static final String METADATA = "roster.canary-share";

    private static final Pattern FORM = Pattern.compile("(100|[1-9][0-9]?)% (.+)", Pattern.DOTALL);

    /** Reads the share from a definition's metadata; null if it has none. */
    public static @Nullable CanaryShare in(Map<String, String> metadata) {
        Matcher matcher = FORM.matcher(metadata.getOrDefault(METADATA, ""));
        return matcher.matches() ? new CanaryShare(matcher.group(2), Integer.parseInt(matcher.group(1))) : null;
    }

    /** Reads the share of a service; null if it has none. */
    public static @Nullable CanaryShare of(ServiceInstances service) {
        ServiceDefinition definition = service.definition();
        return definition == null ? null : in(definition.metadata());
    }

    /** Returns the value of the metadata entry. */
    public String text() {
        return percent + "% " + version;
    }
}
