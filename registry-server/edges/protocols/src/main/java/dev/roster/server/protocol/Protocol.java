package dev.roster.server.protocol;

import java.util.Locale;

/** The protocols of other systems that a member can speak. */
public enum Protocol {
    /** etcd v3 and v2. */
    ETCD,
    /** Netflix Eureka. */
    EUREKA,
    /** Spring Cloud Config. */
    CONFIG,
    /** Consul's HTTP API. */
    CONSUL,
    /** DNS, with Consul's names. */
    DNS,
    /** Nacos, by HTTP and gRPC. */
    NACOS,
    /** Apache ZooKeeper. */
    ZOOKEEPER,
    /** Apollo's meta and config service. */
    APOLLO;

    private final String label = name().toLowerCase(Locale.ROOT);

    /** Returns how far above its port clients expect a second one, 0 if they do not. */
    public int secondPortAbove() {
        return this == NACOS ? 1000 : 0;
    }

    /** Returns its name in settings, metrics and the audit log. */
    public String label() {
        return label;
    }
}
