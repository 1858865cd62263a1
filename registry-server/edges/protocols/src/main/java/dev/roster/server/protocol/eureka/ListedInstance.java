package dev.roster.server.protocol.eureka;

import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredInstance.StatusSource;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.ForeignNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An instance of any origin as Eureka's clients see it.
 *
 * @param isGone whether a delta reports its removal
 * @param isRenamed whether it is listed by its {@linkplain HostNames host name}
 */
record ListedInstance(RegisteredInstance instance, Status status, boolean isGone, boolean isRenamed) {

    /**
     * Lists an instance. Clients call exactly the instances that are {@code UP}, so that status is given to exactly
     * those that Roster's own clients call.
     */
    static ListedInstance of(RegisteredInstance instance, boolean isCallable) {
        Status status = statusOf(instance);
        Status unused = status == Status.UP ? Status.OUT_OF_SERVICE : status;
        return new ListedInstance(instance, isCallable ? Status.UP : unused, false, false);
    }

    static ListedInstance gone(RegisteredInstance instance) {
        return new ListedInstance(instance, statusOf(instance), true, false);
    }

    /** Returns it under its host name. What a client of Eureka has registered keeps its name. */
    ListedInstance renamed() {
        boolean keeps = HostNames.of(service()).equals(service()) || instance.origin(EurekaInstance.PROTOCOL) != null
                || !service().equals(instance.key().service().name().value());
        return keeps ? this : new ListedInstance(instance, status, isGone, true);
    }

    /** Returns whether a name is that of its application or of its service. */
    boolean belongsTo(String name) {
        return app().equalsIgnoreCase(name)
                || instance.key().service().name().value().equalsIgnoreCase(ForeignNames.service(name).value());
    }

    private static Status statusOf(RegisteredInstance instance) {
        return instance.statusSource() == StatusSource.REGISTERED
                ? Status.saidBy(instance)
                : Status.of(instance.status());
    }

    String app() {
        return (isRenamed ? HostNames.of(service()) : service()).toUpperCase(Locale.ROOT);
    }

    /** Ids of other protocols need not be unique in a service, so their instances use Roster's id. */
    String id() {
        Origin origin = instance.origin(EurekaInstance.PROTOCOL);
        return origin == null ? instance.key().id().value() : origin.declared().id();
    }

    /** Tells whether a name is among its VIPs of a kind. That of an instance of another origin is the name of its service. */
    boolean answersTo(Detail kind, String vip) {
        String vips = instance.origin(EurekaInstance.PROTOCOL) == null ? vip() : kind.of(instance);
        return EurekaInstance.split(vips).anyMatch(vip::equalsIgnoreCase);
    }

    /** Returns its Eureka registration, or one derived from another origin, with operators' overrides applied. */
    EurekaInstance shown() {
        ForeignRegistration declared = ForeignRegistration.shown(instance);
        Map<String, String> metadata = new HashMap<>(declared.metadata());
        Origin origin = instance.origin(EurekaInstance.PROTOCOL);
        if (origin == null) {
            addTraits(metadata, declared.tags());
        }
        if (instance.weight() != EurekaInstance.weightIn(metadata)) {
            // Spring Cloud LoadBalancer reads whole numbers only.
            metadata.put(EurekaInstance.WEIGHT, Long.toString((long) Math.ceil(instance.weight())));
        }
        Map<String, String> details = origin == null ? derivedDetails(metadata) : new HashMap<>(origin.details());
        if (instance.statusSource() == StatusSource.OVERRIDDEN || instance.statusSource() == StatusSource.MAINTENANCE) {
            Detail.OVERRIDE.put(details, status);
        }
        return new EurekaInstance(declared.withMetadata(metadata), status, details);
    }

    private String service() {
        Origin origin = instance.registration().origin();
        return origin == null ? instance.key().service().name().value() : origin.declared().service();
    }

    private void addTraits(Map<String, String> metadata, List<String> tags) {
        Traits traits = instance.registration().traits();
        if (traits.zone() != null) {
            metadata.putIfAbsent(EurekaInstance.ZONE, traits.zone());
        }
        if (traits.version() != null) {
            metadata.putIfAbsent(EurekaInstance.VERSION, traits.version());
        }
        if (!tags.isEmpty()) {
            metadata.putIfAbsent(EurekaInstance.TAGS, String.join(",", tags));
        }
    }

    private Map<String, String> derivedDetails(Map<String, String> metadata) {
        Endpoint endpoint = instance.registration().endpoint();
        Map<String, String> details = new HashMap<>();
        Detail.IP_ADDRESS.put(details, endpoint.host());
        Detail.PORT.put(details, endpoint.port());
        Detail.SECURE_PORT.put(details, endpoint.port());
        if (endpoint.secure()) {
            Detail.PORT_ENABLED.put(details, false);
            Detail.SECURE_PORT_ENABLED.put(details, true);
        }
        Duration ttl = instance.registration().ttl();
        if (ttl != null) {
            Detail.LEASE_SECONDS.put(details, ttl.toSeconds());
            Detail.RENEWAL_SECONDS.put(details, Math.ceilDiv(ttl.toSeconds(), 3));
        }
        Detail.VIP.put(details, vip());
        Detail.SECURE_VIP.put(details, vip());
        Detail.DIRTY_AT.put(details, instance.registeredAt().toEpochMilli());
        addPages(details, endpoint, metadata);
        return details;
    }

    /** Clients would split a name with commas into several VIPs, to which the instance has no right. */
    private String vip() {
        if (isRenamed) {
            return HostNames.of(service()) + "," + service();
        }
        return service().contains(",") ? instance.key().service().name().value() : service();
    }

    /** Monitors that read Eureka expect every instance to name these pages. */
    private static void addPages(Map<String, String> details, Endpoint endpoint, Map<String, String> metadata) {
        String host = endpoint.host().contains(":") ? "[" + endpoint.host() + "]" : endpoint.host();
        String base = (endpoint.secure() ? "https://" : "http://") + host + ":";
        String actuator = base + metadata.getOrDefault("management.port", Integer.toString(endpoint.port()))
                + metadata.getOrDefault("management.context-path", "/actuator");
        Detail.HOME_PAGE.put(details, base + endpoint.port() + "/");
        Detail.STATUS_PAGE.put(details, actuator + "/info");
        Detail.HEALTH_PAGE.put(details, actuator + "/health");
    }
}
