package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.InstanceId;
import dev.roster.server.registry.name.ServiceKey;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A predicate on instances, created by {@link #parse} or composed from parts. */
public sealed interface InstanceFilter {

    /** Every instance. */
    InstanceFilter EVERY = new All(List.of());

    boolean matches(RegisteredInstance instance);

    /**
     * Parses a filter: comparisons joined by {@code and}, {@code or}, {@code not} and parentheses.
     *
     * <ul>
     *   <li>{@code zone == "a"}, {@code zone != "a"}, {@code version like "1.*"}, where an asterisk stands for any
     *       characters. On the left: service, id, host, port, status, zone, cluster, version, or {@code metadata.name}
     *       (with a name that is no word: {@code metadata["a name"]}). A missing attribute equals no value. Single
     *       words need no quotes.
     *   <li>{@code "canary" in tags}, {@code "canary" not in tags};
     *   <li>{@code healthy}, {@code secure}, {@code persistent}.
     * </ul>
     *
     * @param field the argument name for error messages
     * @throws InvalidArgumentException if the syntax is invalid
     */
    static InstanceFilter parse(String field, String text) {
        return new FilterParser(field, text).parse();
    }

    /** What an instance can be compared by. */
    sealed interface Attribute {

        /** Returns the value of an instance, null if it has none. */
        @Nullable
        String of(RegisteredInstance instance);
    }

    /** An attribute that every filter can name. */
    enum Named implements Attribute {
        SERVICE, ID, HOST, PORT, STATUS, ZONE, CLUSTER, VERSION;

        @Override
        public @Nullable String of(RegisteredInstance instance) {
            Endpoint endpoint = instance.registration().endpoint();
            Traits traits = instance.registration().traits();
            return switch (this) {
                case SERVICE -> instance.key().service().name().value();
                case ID -> instance.key().id().value();
                case HOST -> endpoint.host();
                case PORT -> Integer.toString(endpoint.port());
                case STATUS -> instance.status().label();
                case ZONE -> traits.zone();
                case CLUSTER -> traits.cluster();
                case VERSION -> traits.version();
            };
        }
    }

    /**
     * An entry of metadata.
     *
     * @param name its name
     */
    record Metadata(String name) implements Attribute {
        @Override
        public @Nullable String of(RegisteredInstance instance) {
            return instance.metadata().get(name);
        }
    }

    /**
     * Matches the listed instances of a service.
     *
     * @param service the service
     * @param ids which ones
     * @param also an additional filter
     */
    record Listed(ServiceKey service, Set<InstanceId> ids, InstanceFilter also) implements InstanceFilter {
        public Listed {
            ids = Set.copyOf(ids);
        }

        @Override
        public boolean matches(RegisteredInstance instance) {
            return instance.key().service().equals(service) && ids.contains(instance.key().id())
                    && also.matches(instance);
        }
    }

    /** A boolean property of an instance. */
    enum Flag implements InstanceFilter {
        HEALTHY, SECURE, PERSISTENT;

        @Override
        public boolean matches(RegisteredInstance instance) {
            return switch (this) {
                case HEALTHY -> instance.status().isHealthy();
                case SECURE -> instance.registration().endpoint().secure();
                case PERSISTENT -> instance.registration().isPersistent();
            };
        }
    }

    /** Conjunction; an empty one matches every instance. */
    record All(List<InstanceFilter> parts) implements InstanceFilter {
        public All {
            parts = List.copyOf(parts);
        }

        @Override
        public boolean matches(RegisteredInstance instance) {
            return parts.stream().allMatch(part -> part.matches(instance));
        }
    }

    /** Disjunction. */
    record Any(List<InstanceFilter> parts) implements InstanceFilter {
        public Any {
            parts = List.copyOf(parts);
        }

        @Override
        public boolean matches(RegisteredInstance instance) {
            return parts.stream().anyMatch(part -> part.matches(instance));
        }
    }

    /** Negation. */
    record Not(InstanceFilter part) implements InstanceFilter {
        @Override
        public boolean matches(RegisteredInstance instance) {
            return !part.matches(instance);
        }
    }

    /** Matches an exact attribute value. */
    record Equal(Attribute attribute, String value) implements InstanceFilter {
        @Override
        public boolean matches(RegisteredInstance instance) {
            return value.equals(attribute.of(instance));
        }
    }

    /** Matches an attribute against a wildcard pattern. */
    record Like(Attribute attribute, Wildcard pattern) implements InstanceFilter {
        @Override
        public boolean matches(RegisteredInstance instance) {
            String value = attribute.of(instance);
            return value != null && pattern.matches(value);
        }
    }

    /** Matches instances that have a tag. */
    record Tagged(String tag) implements InstanceFilter {
        @Override
        public boolean matches(RegisteredInstance instance) {
            return instance.registration().traits().tags().contains(tag);
        }
    }
}
