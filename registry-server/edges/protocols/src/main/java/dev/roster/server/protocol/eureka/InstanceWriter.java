package dev.roster.server.protocol.eureka;

import dev.roster.server.registry.RegisteredInstance;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Writes the fields of one instance, in Eureka's order and with its choice between texts and numbers. */
final class InstanceWriter {

    private final Document document;
    private final ListedInstance listed;
    private final RegisteredInstance instance;
    private final EurekaInstance shown;

    InstanceWriter(Document document, ListedInstance listed) {
        this.document = document;
        this.listed = listed;
        this.instance = listed.instance();
        this.shown = listed.shown();
    }

    void write() {
        writeAs(action());
    }

    void writeAs(String action) {
        document.text("instanceId", listed.id());
        document.text("hostName", shown.declared().host());
        document.text("app", listed.app());
        text(Detail.IP_ADDRESS);
        ifSaid(Detail.SID);
        document.text("status", shown.status().name());
        document.override(shown.text(Detail.OVERRIDE));
        document.port("port", shown.number(Detail.PORT), shown.text(Detail.PORT_ENABLED));
        document.port("securePort", shown.number(Detail.SECURE_PORT), shown.text(Detail.SECURE_PORT_ENABLED));
        number(Detail.COUNTRY);
        document.element("dataCenterInfo", this::dataCenter);
        document.element("leaseInfo", this::lease);
        document.element("metadata", this::metadata);
        Detail.TEXTS.forEach(this::ifSaid);
        text(Detail.COORDINATING);
        document.text("lastUpdatedTimestamp", Long.toString(updatedAt().toEpochMilli()));
        text(Detail.DIRTY_AT);
        document.text("actionType", action);
        ifSaid(Detail.SCALING_GROUP);
    }

    private void dataCenter() {
        boolean amazon = shown.text(Detail.DATA_CENTER).equals(InstanceReader.AMAZON);
        document.type(
                amazon ? "com.netflix.appinfo.AmazonInfo" : "com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo");
        document.text("name", shown.text(Detail.DATA_CENTER));
        if (amazon) {
            document.element("metadata",
                    () -> entries(shown.details(), Detail.DATA_CENTER_PREFIX).forEach(document::entry));
        }
    }

    /** Heartbeats are not stored, so the last change stands for the last renewal. */
    private void lease() {
        boolean hasBeenUp = shown.status() != Status.STARTING
                || instance.healthySince().isBefore(instance.statusSince());
        number(Detail.RENEWAL_SECONDS);
        number(Detail.LEASE_SECONDS);
        document.number("registrationTimestamp", instance.registeredAt().toEpochMilli());
        document.number("lastRenewalTimestamp", updatedAt().toEpochMilli());
        document.number("evictionTimestamp", 0);
        document.number("serviceUpTimestamp", hasBeenUp ? instance.healthySince().toEpochMilli() : 0);
    }

    private void metadata() {
        Map<String, String> entries = entries(shown.declared().metadata(), "");
        if (entries.isEmpty()) {
            document.type("java.util.Collections$EmptyMap");
        }
        entries.forEach(document::entry);
    }

    /** Returns the entries below a prefix, but for those that clients cannot read. */
    private static Map<String, String> entries(Map<String, String> all, String prefix) {
        Map<String, String> entries = new TreeMap<>();
        all.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                entries.put(name.substring(prefix.length()), value);
            }
        });
        entries.remove("");
        entries.remove(InstanceReader.CLASS_ENTRY);
        return entries;
    }

    private Instant updatedAt() {
        return isModified() ? instance.statusSince() : instance.registeredAt();
    }

    private String action() {
        if (listed.isGone()) {
            return "DELETED";
        }
        return isModified() ? "MODIFIED" : "ADDED";
    }

    private boolean isModified() {
        return instance.statusSince().isAfter(instance.registeredAt());
    }

    private void ifSaid(Detail detail) {
        if (shown.details().containsKey(detail.label())) {
            text(detail);
        }
    }

    private void text(Detail detail) {
        document.text(detail.label(), shown.text(detail));
    }

    private void number(Detail detail) {
        document.number(detail.label(), shown.number(detail));
    }
}
