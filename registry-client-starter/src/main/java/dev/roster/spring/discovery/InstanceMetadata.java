package dev.roster.spring.discovery;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The metadata keys under which an instance exposes its attributes to Spring Cloud callers, which see only metadata.
 * {@code zone} and {@code weight} are those of Spring Cloud LoadBalancer, {@code management.*} those of Spring Boot
 * Admin.
 */
public final class InstanceMetadata {
    /** Failure domain. */
    public static final String ZONE = "zone";
    /** Share of the requests, a number in decimal. */
    public static final String WEIGHT = "weight";
    /** Labels, separated by commas. */
    public static final String TAGS = "tags";
    /** Key prefix of additional ports. */
    public static final String PORT_PREFIX = "port.";
    /** Port of the gRPC server, under the name that the grpc-spring starters publish and look for. */
    public static final String GRPC_PORT = "gRPC_port";
    /** Path below which the instance serves: the context path of a servlet application, the base path of WebFlux. */
    public static final String CONTEXT_PATH = "context-path";

    /** Port of Actuator. */
    public static final String MANAGEMENT_PORT = "management.port";
    /** Path of Actuator. */
    public static final String MANAGEMENT_PATH = "management.context-path";
    /** Version of Spring Boot, by whose rules the instance reads its configuration. */
    public static final String SPRING_BOOT = "spring-boot.version";

    /** Version of the application, from its build information or its manifest. */
    public static final String BUILD_VERSION = "build.version";

    /** Abbreviated id of the commit that the application was built from. */
    public static final String COMMIT = "git.commit";

    /** When the application started, in ISO 8601. */
    public static final String START_TIME = "start-time";

    /** Active profiles, separated by commas. */
    public static final String PROFILES = "profiles";

    /** Version of Java. */
    public static final String JAVA = "java.version";

    private static final Pattern TAG = Pattern.compile("[^,\\s]{1,63}");
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
    private static final int GREATEST_PORT = 65_535;

    private InstanceMetadata() {}

    /**
     * Writes tags as one value.
     *
     * @throws IllegalArgumentException if one is empty, longer than 63 characters, or has a comma or white space in it
     */
    public static String joinTags(List<String> tags) {
        tags.forEach(tag -> {
            if (!TAG.matcher(tag).matches()) {
                throw new IllegalArgumentException(
                        "tags: expected 1 to 63 characters without comma and white space, got '" + tag + "'");
            }
        });
        return String.join(",", tags);
    }

    /** Returns one value of an instance's metadata, null if there is none. Instances of other registries may have no metadata. */
    public static @Nullable String find(ServiceInstance instance, String name) {
        Map<String, String> metadata = instance.getMetadata();
        return metadata == null ? null : metadata.get(name);
    }

    /** Returns the weight in metadata, 0 or more; null if there is none, or it is not such a number. */
    public static @Nullable Double weight(@Nullable Map<String, String> metadata) {
        String weight = metadata == null ? null : metadata.get(WEIGHT);
        if (weight == null) {
            return null;
        }
        try {
            double value = Double.parseDouble(weight);
            return Double.isFinite(value) && value >= 0 ? value : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Returns the port in a value of metadata; null if it is missing, or no number from 1 to 65535. */
    public static @Nullable Integer port(@Nullable String value) {
        return value != null && PORT.matcher(value).matches() && Integer.parseInt(value) <= GREATEST_PORT
                ? Integer.valueOf(value)
                : null;
    }

    /** Returns the tags of an instance; empty if it has none. */
    public static Set<String> tags(ServiceInstance instance) {
        String joined = Objects.requireNonNullElse(find(instance, TAGS), "");
        return joined.isEmpty() ? Set.of() : Set.copyOf(List.of(joined.split(",")));
    }
}
