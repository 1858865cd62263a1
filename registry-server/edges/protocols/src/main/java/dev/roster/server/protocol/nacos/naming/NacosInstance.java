package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.SharedLease;
import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.CheckId;
import dev.roster.server.registry.name.ForeignNames;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An instance as a client of Nacos describes it, and its form in the registry.
 *
 * @param id its own {@code instanceId}, empty for the one that follows from its address
 */
record NacosInstance(GroupedName service, Address address, String id, double weight, boolean enabled, boolean healthy,
        Map<String, String> metadata) {

    static final String DEFAULT_CLUSTER = "DEFAULT";
    static final CheckId BEAT = new CheckId("beat");

    /** Long enough for a client to notice a member that hangs, and to register at another. */
    static final Duration CONNECTION_TTL = Duration.ofSeconds(30);

    private static final String PROTOCOL = Protocol.NACOS.label();

    // Details of the origin.
    private static final String ID = "instanceId";
    private static final String CONNECTION = "connection";
    private static final String BEFORE_UPDATE = "beforeUpdate";

    private static final Pattern MILLIS = Pattern.compile("\\d{1,18}");
    private static final CheckMethod TCP = new CheckMethod.Tcp(null,
            new CheckMethod.Schedule(Duration.ofSeconds(5), Duration.ofSeconds(3), 1, 2));

    /** The identity of an instance within a service. */
    record Address(String ip, int port, String cluster) {
        private static final Pattern CLUSTER = Pattern.compile("[\\w.-]{1,63}");
        private static final Pattern IP = Pattern.compile("\\p{Graph}{1,253}");

        static Address read(Fields fields) {
            String ip = fields.required("ip");
            if (!IP.matcher(ip).matches()) {
                throw new InvalidArgumentException("ip", ip, "an IP address or the name of a host");
            }
            String cluster = fields.text("clusterName", fields.text("cluster", DEFAULT_CLUSTER));
            if (!CLUSTER.matcher(cluster).matches()) {
                throw new InvalidArgumentException("clusterName", cluster,
                        "1 to 63 letters, digits, dots, hyphens and underscores");
            }
            var _ = fields.required("port");
            return new Address(ip, fields.number("port", 0, 65_535, 0), cluster);
        }

        static Address of(RegisteredInstance instance) {
            Origin origin = instance.registration().origin();
            Endpoint endpoint = instance.registration().endpoint();
            String cluster = Objects.requireNonNullElse(instance.registration().traits().cluster(), DEFAULT_CLUSTER);
            return origin == null
                    ? new Address(endpoint.host(), endpoint.port(), cluster)
                    : new Address(origin.declared().host(), origin.declared().port(), cluster);
        }

        InstanceKey key(ServiceKey service) {
            return new InstanceKey(service, ForeignNames.id(toString()));
        }

        @Override
        public String toString() {
            return ip + ':' + port + ':' + cluster;
        }
    }

    static NacosInstance read(GroupedName service, Fields fields) {
        return new NacosInstance(service, Address.read(fields), fields.text(ID), Traits.DEFAULT_WEIGHT, true,
                fields.flag("healthy", true),
                Map.of()).with(fields);
    }

    /** Returns an instance of any origin as consumers are to see it. */
    static NacosInstance shown(RegisteredInstance instance) {
        Map<String, String> metadata = new TreeMap<>(ForeignRegistration.shown(instance).metadata());
        if (instance.registration().endpoint().secure()) {
            metadata.putIfAbsent("secure", "true");
        }
        return of(instance, instance.weight(), instance.status(), metadata);
    }

    /** Returns a detail of the origin, empty if there is none or the instance is not of Nacos. */
    static String detail(RegisteredInstance instance, String name) {
        Origin origin = instance.origin(PROTOCOL);
        return origin == null ? "" : origin.details().getOrDefault(name, "");
    }

    /** Returns the id of the connection that has registered an instance last, empty if it is bound to none. */
    static String connection(RegisteredInstance instance) {
        return detail(instance, CONNECTION);
    }

    /** Returns a registration after an update by the open API. It records the previous state, for {@link #over}. */
    static Registration updated(RegisteredInstance present, Fields update) {
        Origin origin = present.origin(PROTOCOL);
        if (origin == null) {
            throw new ProblemException(ProblemReport.of(ProblemKind.CONFLICT,
                    "Instance " + present.key()
                            + " was not registered through Nacos; override it in Roster's console or API"));
        }
        NacosInstance before = registered(present);
        Map<String, String> details = new HashMap<>(origin.details());
        details.putIfAbsent(BEFORE_UPDATE, before.fingerprint());
        return before.with(update).registration(present.registration().ttl(), present.registration().checks(), details);
    }

    /** Validates an update, and returns the text in which it waits for its instance. */
    static String deferred(Fields update) {
        NacosInstance valid = read(GroupedName.read(update), update);
        var _ = valid.persistent(null);
        return new String(Json.bytes(Map.of("weight", update.text("weight"), "enabled",
                update.text("enabled", update.text("enable")), "metadata", valid.metadata)), StandardCharsets.UTF_8);
    }

    /** Registers it in one of the forms below, with an update that has waited for it. */
    void register(ServiceCatalog catalog, Caller caller, InstanceKey key,
            Function<@Nullable RegisteredInstance, Registration> form) {
        register(catalog, caller, key, null, form);
    }

    void register(ServiceCatalog catalog, Caller caller, InstanceKey key, @Nullable SharedLease lease,
            Function<@Nullable RegisteredInstance, Registration> form) {
        String waiting = catalog.deferredUpdates().find(key).orElse(null);
        catalog.mergeSharing(caller, key, lease, present -> {
            Registration own = form.apply(present);
            if (waiting == null || present != null) {
                return own;
            }
            Map<String, String> details = new HashMap<>(Objects.requireNonNull(own.origin()).details());
            details.put(BEFORE_UPDATE, fingerprint());
            return with(fields(waiting)).registration(own.ttl(), own.checks(),
                    details);
        });
        // Only now has the replica every update that was stored before the registration.
        catalog.deferredUpdates().find(key).ifPresent(update -> {
            catalog.amend(caller, key, present -> updated(present, fields(update)));
            catalog.deferredUpdates().remove(key);
        });
    }

    private static Fields fields(String deferred) {
        return new Fields(JsonMapper.shared().readTree(deferred));
    }

    /** Returns its registration for as long as a connection lasts. */
    Registration connected(String connection, @Nullable RegisteredInstance present) {
        return over(present, CONNECTION_TTL, List.of(), Map.of(CONNECTION, connection));
    }

    /** Returns its registration for as long as it sends beats. */
    Registration beating(@Nullable RegisteredInstance present) {
        return over(present, time("preserved.ip.delete.timeout", 30),
                List.of(check(BEAT, new CheckMethod.Report(time("preserved.heart.beat.timeout", 15)))), Map.of());
    }

    /** Returns its registration until it is removed. As in Nacos, its port is checked. */
    Registration persistent(@Nullable RegisteredInstance present) {
        return over(present, null, address.port == 0 ? List.of() : List.of(check(new CheckId("tcp"), TCP)), Map.of());
    }

    Duration beatInterval() {
        return time("preserved.heart.beat.interval", 5);
    }

    /** Returns about how much memory it takes. */
    long bytes() {
        return 256L + service.name().length() + id.length()
                + metadata.entrySet().stream()
                        .mapToLong(entry -> 96L + entry.getKey().length() + entry.getValue().length()).sum();
    }

    ObjectNode json(boolean ephemeral) {
        return Json.object()
                .put(ID, id.isEmpty() ? address.ip + '#' + address.port + '#' + address.cluster + '#' + service : id)
                .put("ip", address.ip).put("port", address.port).put("weight", weight).put("healthy", healthy)
                .put("enabled", enabled)
                .put("ephemeral", ephemeral).put("clusterName", address.cluster).put("serviceName", service.toString())
                .putPOJO("metadata", metadata);
    }

    private static NacosInstance registered(RegisteredInstance instance) {
        return of(instance, instance.registration().traits().weight(), instance.registration().status(),
                ForeignRegistration.of(instance).metadata());
    }

    private static NacosInstance of(RegisteredInstance instance, double weight, InstanceStatus status,
            Map<String, String> metadata) {
        return new NacosInstance(GroupedName.of(instance.key().service(), detail(instance, GroupedName.ENTRY)),
                Address.of(instance),
                detail(instance, ID), weight, status.isMeantToServe(), status != InstanceStatus.DOWN, metadata);
    }

    private NacosInstance with(Fields fields) {
        Map<String, String> all = new HashMap<>(metadata);
        all.putAll(fields.map("metadata"));
        return new NacosInstance(service, address, id, fields.decimal("weight", 0, Traits.MAX_WEIGHT, weight),
                fields.flag("enabled", fields.flag("enable", enabled)), healthy, Map.copyOf(all));
    }

    /** A client repeats its registration after each reconnect, which must not bring back an instance that an operator has disabled. */
    private Registration over(@Nullable RegisteredInstance present, @Nullable Duration ttl, List<Check> checks,
            Map<String, String> more) {
        Map<String, String> details = new HashMap<>(more);
        details.put(GroupedName.ENTRY, service.toString());
        if (!id.isEmpty()) {
            details.put(ID, id);
        }
        if (present == null || !detail(present, BEFORE_UPDATE).equals(fingerprint())) {
            return registration(ttl, checks, details);
        }
        details.put(BEFORE_UPDATE, fingerprint());
        NacosInstance kept = registered(present);
        return new NacosInstance(service, address, id, kept.weight, kept.enabled, healthy, kept.metadata)
                .registration(ttl, checks, details);
    }

    private Registration registration(@Nullable Duration ttl, List<Check> checks, Map<String, String> details) {
        ForeignRegistration declared = new ForeignRegistration(service.key(NamespaceName.DEFAULT).name().value(),
                address.toString(),
                address.ip, address.port, List.of(), metadata);
        // If there is a check, the check determines health.
        InstanceStatus health = healthy || !checks.isEmpty() ? InstanceStatus.UP : InstanceStatus.DOWN;
        return new Registration(declared.endpoint(Boolean.parseBoolean(metadata.get("secure")), Map.of()), ttl,
                enabled ? health : InstanceStatus.OUT_OF_SERVICE,
                declared.traits(metadata.get("zone"), address.cluster, metadata.get("version"), weight),
                checks, declared.origin(PROTOCOL, details, Set.of()));
    }

    private Check check(CheckId check, CheckMethod method) {
        return new Check(check, method, healthy ? CheckStatus.PASSING : CheckStatus.CRITICAL, null);
    }

    private String fingerprint() {
        return UUID.nameUUIDFromBytes(Json.bytes(List.of(weight, enabled, new TreeMap<>(metadata)))).toString();
    }

    /** As in Nacos, a non-numeric value counts as absent. */
    private Duration time(String entry, int usualSeconds) {
        String millis = metadata.getOrDefault(entry, "");
        return MILLIS.matcher(millis).matches()
                ? Duration.ofMillis(
                        Math.clamp(Long.parseLong(millis), TimeUnit.SECONDS.toMillis(1), TimeUnit.DAYS.toMillis(1)))
                : Duration.ofSeconds(usualSeconds);
    }
}
