package dev.roster.server.curator;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The znode of an instance. Service and id come from its path, for which access was checked, not from its data. */
record Announcement(String path) {

    private static final String PROTOCOL = "zookeeper";
    private static final String ZNODE = "znode";
    private static final int MAX_BYTES = 65_536;

    /** The path is shown with the copy, so it must not hold credentials. */
    Announcement {
        path = DubboProvider.isAt(path) ? DubboProvider.masked(path) : path;
    }

    /** Returns the znode that an instance is the copy of, empty if it was registered in another way. */
    static Optional<Announcement> of(@Nullable RegisteredInstance instance) {
        return Optional.ofNullable(instance).map(one -> one.registration().origin())
                .filter(origin -> origin.protocol().equals(PROTOCOL))
                .map(origin -> origin.detail(ZNODE)).map(Announcement::new);
    }

    boolean isSourceOf(@Nullable RegisteredInstance instance) {
        return of(instance).filter(this::equals).isPresent();
    }

    InstanceKey key(NamespaceName namespace) {
        return new InstanceKey(new ServiceKey(namespace, ForeignNames.service(service())), ForeignNames.id(id()));
    }

    /**
     * Reads Dubbo's URL, or the JSON of Curator's discovery, and the metadata that Spring Cloud Zookeeper has in its payload.
     *
     * @throws InvalidArgumentException if the data is something else
     */
    Registration read(Value data) {
        if (DubboProvider.isAt(path)) {
            return new DubboProvider(path).read(this::origin);
        }
        JsonNode json = parse(data);
        String address = json.path("address").asString("");
        if (address.isEmpty()) {
            throw new InvalidArgumentException("address", address, "the host of the instance");
        }
        int port = json.path("port").asInt(0);
        int sslPort = json.path("sslPort").asInt(0);
        boolean secure = sslPort > 0;
        Map<String, String> metadata = json.path("payload").path("metadata").propertyStream()
                .filter(entry -> entry.getValue().isString())
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().asString()));
        ForeignRegistration declared = new ForeignRegistration(service(), id(), address, secure ? sslPort : port,
                List.of(), metadata);
        return new Registration(
                declared.endpoint(secure, secure && port > 0 && port != sslPort ? Map.of("plain", port) : Map.of()),
                null,
                status(json, metadata),
                declared.traits(metadata.get("zone"), null, metadata.get("version"), Traits.DEFAULT_WEIGHT),
                List.of(), origin(declared));
    }

    private Origin origin(ForeignRegistration declared) {
        return declared.origin(PROTOCOL, Map.of(ZNODE, path), Set.of());
    }

    private static InstanceStatus status(JsonNode json, Map<String, String> metadata) {
        String said = metadata.getOrDefault("instance_status", "");
        boolean enabled = !json.hasNonNull("enabled") || json.path("enabled").asBoolean(true);
        return enabled && (said.isBlank() || said.equalsIgnoreCase("UP"))
                ? InstanceStatus.UP
                : InstanceStatus.OUT_OF_SERVICE;
    }

    private static JsonNode parse(Value data) {
        if (data.size() > MAX_BYTES) {
            throw new InvalidArgumentException("data", data.size() + " bytes", "at most " + MAX_BYTES + " bytes");
        }
        try {
            return JsonMapper.shared().readTree(data.toBytes());
        } catch (JacksonException _) {
            throw new InvalidArgumentException("data", data.size() + " bytes", "JSON");
        }
    }

    private String service() {
        return DubboProvider.isAt(path)
                ? new DubboProvider(path).service()
                : DiscoveryRoots.name(DiscoveryRoots.parent(path));
    }

    private String id() {
        return DubboProvider.isAt(path) ? new DubboProvider(path).id() : DiscoveryRoots.name(path);
    }
}
