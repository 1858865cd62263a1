package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.FreeText;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An instance as a client of another registry declared it. Such clients often ignore errors, so values that are invalid
 * in Roster are not rejected: key, endpoint and traits take the valid parts, and the {@link Origin} keeps the rest for
 * {@link #shown}.
 *
 * @param service name of its service
 * @param id its id
 * @param host where it is reached
 * @param port 0 to 65535; 0 if it has none
 * @param tags in the client's order
 * @param metadata free text by name
 */
public record ForeignRegistration(String service, String id, String host, int port, List<String> tags,
        Map<String, String> metadata) {

    /** Placeholder for a missing port, which an endpoint requires: the discard service (RFC 863). */
    private static final int NO_PORT = 9;

    public ForeignRegistration {
        tags = List.copyOf(tags);
        metadata = Map.copyOf(metadata);
    }

    /** Returns any instance as it was registered. */
    public static ForeignRegistration of(RegisteredInstance instance) {
        return spelled(instance, instance.registration().traits().metadata());
    }

    /** Returns any instance as consumers see it, including operator metadata. */
    public static ForeignRegistration shown(RegisteredInstance instance) {
        return spelled(instance, instance.metadata());
    }

    /** Returns all tags of any instance. */
    public static List<String> tagsOf(RegisteredInstance instance) {
        Origin origin = instance.registration().origin();
        return origin == null ? List.copyOf(instance.registration().traits().tags()) : origin.declared().tags;
    }

    /** Returns its key, if its id is unique within its service. */
    public InstanceKey key(NamespaceName namespace) {
        return keyWithId(namespace, id);
    }

    /** Returns its key, if its id is unique only within a scope such as its host. */
    public InstanceKey key(NamespaceName namespace, String scope) {
        // With a colon in the scope, two pairs could make the same text. No id has a line break, so this one is hashed.
        return keyWithId(namespace, id + (scope.contains(":") ? '\n' : ':') + scope);
    }

    /**
     * Returns where Roster's own clients reach it.
     *
     * @throws InvalidArgumentException if a port is out of range
     */
    public Endpoint endpoint(boolean secure, Map<String, Integer> ports) {
        return new Endpoint(ForeignNames.host(host), port == 0 ? NO_PORT : port, secure, ports);
    }

    /** Returns a copy at an address if its host is invalid, as {@code Büro-PC} is. Use it for the endpoint only. */
    public ForeignRegistration orAt(@Nullable String address) {
        return address == null || ForeignNames.isHost(host) || !ForeignNames.isHost(address)
                ? this
                : new ForeignRegistration(service, id, address, port, tags, metadata);
    }

    /** Returns its traits, dropping invalid values and clamping the weight. */
    public Traits traits(@Nullable String zone, @Nullable String cluster, @Nullable String version, double weight) {
        return new Traits(ifName(zone), ifName(cluster), ifName(version),
                tags.stream().filter(FreeText::isName).distinct().limit(Traits.MAX_TAGS).toList(),
                Double.isNaN(weight) ? Traits.DEFAULT_WEIGHT : Math.clamp(weight, 0, Traits.MAX_WEIGHT),
                fittingMetadata());
    }

    /**
     * Returns its origin.
     *
     * @throws InvalidArgumentException if it exceeds the bounds of an {@link Origin}
     */
    public Origin origin(String protocol, Map<String, String> details, Set<String> aliases) {
        Map<String, String> rest = new HashMap<>(metadata);
        rest.keySet().removeAll(fittingMetadata().keySet());
        return new Origin(protocol, withMetadata(rest), details, aliases);
    }

    /** Returns a copy with other metadata. */
    public ForeignRegistration withMetadata(Map<String, String> other) {
        return new ForeignRegistration(service, id, host, port, tags, other);
    }

    private static ForeignRegistration spelled(RegisteredInstance instance, Map<String, String> metadata) {
        Origin origin = instance.registration().origin();
        if (origin == null) {
            Endpoint endpoint = instance.registration().endpoint();
            return new ForeignRegistration(instance.key().service().name().value(), instance.key().id().value(),
                    endpoint.host(),
                    endpoint.port(), tagsOf(instance), metadata);
        }
        Map<String, String> all = new HashMap<>(origin.declared().metadata);
        all.putAll(metadata);
        return origin.declared().withMetadata(all);
    }

    private InstanceKey keyWithId(NamespaceName namespace, String unique) {
        return new InstanceKey(new ServiceKey(namespace, ForeignNames.service(service)), ForeignNames.id(unique));
    }

    private Map<String, String> fittingMetadata() {
        return metadata.entrySet().stream()
                .filter(entry -> FreeText.isName(entry.getKey())
                        && entry.getValue().length() <= FreeText.MAX_VALUE_CHARACTERS)
                .sorted(Map.Entry.comparingByKey()).limit(FreeText.MAX_ENTRIES)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static @Nullable String ifName(@Nullable String text) {
        return text != null && FreeText.isName(text) ? text : null;
    }
}
