package dev.roster.server.protocol.eureka;

import dev.roster.server.registry.Origin;
import dev.roster.server.registry.RegisteredInstance;
import java.util.List;
import java.util.Map;

/**
 * The fields of a Eureka instance that Roster has no equivalent for. They are stored in the instance's origin, unless
 * they have their default value. Labels and defaults are therefore part of the stored data, and must never change.
 */
enum Detail {
    /** The address, which may differ from the host. */
    IP_ADDRESS("ipAddr", ""),
    /** An id that only old clients set. */
    SID("sid", "na"),
    /** Only kept while it is {@code UNKNOWN}, which is {@code down} to Roster. */
    STATUS("status", ""),
    /** Eureka's override, which applications set themselves. */
    OVERRIDE("overriddenStatus", "UNKNOWN"),
    /** The port without TLS. */
    PORT("port", "7001"), PORT_ENABLED("portEnabled", "true"),
    /** The port with TLS. Callers prefer it if it is enabled. */
    SECURE_PORT("securePort", "7002"), SECURE_PORT_ENABLED("securePortEnabled", "false"),
    /** Where it runs. */
    COUNTRY("countryId", "1"), DATA_CENTER("dataCenter", "MyOwn"),
    /** The lease as it was asked for. */
    RENEWAL_SECONDS("renewalIntervalInSecs", "30"), LEASE_SECONDS("durationInSecs", "90"),
    /** What it belongs to. */
    GROUP("appGroupName", ""), SCALING_GROUP("asgName", ""),
    /** Pages for people. */
    HOME_PAGE("homePageUrl", ""), STATUS_PAGE("statusPageUrl", ""),
    /** Pages for monitors. Like Eureka, Roster does not call them. */
    HEALTH_PAGE("healthCheckUrl", ""), SECURE_HEALTH_PAGE("secureHealthCheckUrl", ""),
    /** The names by which callers find it, separated by commas. */
    VIP("vipAddress", ""), SECURE_VIP("secureVipAddress", ""),
    /** Whether it is a Eureka server. */
    COORDINATING("isCoordinatingDiscoveryServer", "false"),
    /** When the client last changed its instance, in milliseconds by its own clock. */
    DIRTY_AT("lastDirtyTimestamp", "0");

    /** What the labels of the data center's metadata begin with. */
    static final String DATA_CENTER_PREFIX = "dataCenter.";

    /** Optional texts that pass through as they are, in the order of Eureka's responses. */
    static final List<Detail> TEXTS = List.of(GROUP, HOME_PAGE, STATUS_PAGE, HEALTH_PAGE, SECURE_HEALTH_PAGE, VIP,
            SECURE_VIP);

    private final String label;
    private final String usual;

    Detail(String label, String usual) {
        this.label = label;
        this.usual = usual;
    }

    String label() {
        return label;
    }

    String in(Map<String, String> details) {
        return details.getOrDefault(label, usual);
    }

    String of(RegisteredInstance instance) {
        Origin origin = instance.origin(EurekaInstance.PROTOCOL);
        return origin == null ? usual : in(origin.details());
    }

    /** Sets it; an empty text means the default. */
    void put(Map<String, String> details, Object value) {
        String text = value.toString();
        if (text.isEmpty() || text.equals(usual)) {
            details.remove(label);
        } else {
            details.put(label, text);
        }
    }
}
