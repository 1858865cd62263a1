package dev.roster.server.protocol.eureka;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.Origin;
import java.math.BigInteger;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads the instance of a registration. Clients in other languages send numbers and booleans as strings, so both are
 * accepted. Anything that Eureka's clients could not read back is rejected: one such instance would make the entire
 * registry unreadable for them.
 */
final class InstanceReader {

    static final String AMAZON = "Amazon";

    /** The entry by which Eureka's JSON names the Java class of a map. */
    static final String CLASS_ENTRY = "@class";

    private static final List<String> DATA_CENTERS = List.of("MyOwn", AMAZON, "Netflix");
    private static final int MAX_PORT = 65_535;

    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,19}");

    private final JsonNode instance;
    private final Map<String, String> details = new HashMap<>();

    private InstanceReader(JsonNode instance) {
        this.instance = instance;
    }

    /**
     * Reads an instance.
     *
     * @param app the application that the path names
     * @param now the default for the time of its last change
     */
    static EurekaInstance read(String app, JsonNode instance, Instant now) {
        if (!instance.isObject()) {
            throw new InvalidArgumentException("instance", null,
                    "an object with hostName, ipAddr, app and dataCenterInfo");
        }
        EurekaInstance read = new InstanceReader(instance).instanceOf(app, now);
        if (read.otherVips().size() > Origin.MAX_ALIASES) {
            throw new InvalidArgumentException("vipAddress", read.otherVips().size() + " names",
                    "at most " + Origin.MAX_ALIASES + " names besides that of the application");
        }
        return read;
    }

    /** Reads a {@code lastDirtyTimestamp}, which is 0 if it is empty. */
    static long dirtyAt(String text) {
        return text.isEmpty() ? 0 : number(Detail.DIRTY_AT.label(), text, 0, Long.MAX_VALUE);
    }

    /** Reads a field as text, which is empty if it is absent. */
    private static String text(JsonNode parent, String field) {
        JsonNode node = parent.path(field);
        if (node.isObject() || node.isArray()) {
            throw new InvalidArgumentException(field, node, "a text or a number");
        }
        return node.isMissingNode() || node.isNull() ? "" : node.asString();
    }

    private EurekaInstance instanceOf(String app, Instant now) {
        String host = required("hostName");
        Detail.IP_ADDRESS.put(details, required("ipAddr"));
        if (!required("app").equalsIgnoreCase(app)) {
            throw new InvalidArgumentException("app", required("app"), "the application that the path names");
        }
        Stream.concat(Detail.TEXTS.stream(), Stream.of(Detail.SID, Detail.SCALING_GROUP))
                .forEach(detail -> detail.put(details, text(instance, detail.label())));
        Detail.GROUP.put(details, Detail.GROUP.in(details).toUpperCase(Locale.ROOT));
        Detail.COORDINATING.put(details, Boolean.parseBoolean(text(instance, Detail.COORDINATING.label())));
        Detail.OVERRIDE.put(details, status("overriddenStatus", status("overriddenstatus", Status.UNKNOWN)));
        String dirtyAt = text(instance, Detail.DIRTY_AT.label());
        Detail.DIRTY_AT.put(details, dirtyAt.isEmpty() ? now.toEpochMilli() : dirtyAt(dirtyAt));
        readDataCenter();
        readNumbers();
        return new EurekaInstance(
                new ForeignRegistration(service(app), id(host), host, readPorts(), List.of(), metadata(instance)),
                status("status", Status.UP), details);
    }

    /** Clients send the application in upper case. Only the VIP keeps the spelling that others look up. */
    private String service(String app) {
        return EurekaInstance.split(Detail.VIP.in(details)).filter(app::equalsIgnoreCase).findFirst()
                .orElse(app.toLowerCase(Locale.ROOT));
    }

    private String id(String host) {
        return Stream
                .of(text(instance, "instanceId"), details.getOrDefault(Detail.DATA_CENTER_PREFIX + "instance-id", ""))
                .filter(id -> !id.isEmpty()).findFirst().orElse(host);
    }

    private void readDataCenter() {
        JsonNode center = instance.path("dataCenterInfo");
        String name = text(center, "name");
        if (!DATA_CENTERS.contains(name)) {
            throw new InvalidArgumentException("dataCenterInfo.name", name.isEmpty() ? null : name,
                    "one of " + DATA_CENTERS);
        }
        Detail.DATA_CENTER.put(details, name);
        if (name.equals(AMAZON)) {
            metadata(center).forEach((key, value) -> details.put(Detail.DATA_CENTER_PREFIX + key, value));
        }
    }

    private void readNumbers() {
        integer(instance, Detail.COUNTRY).ifPresent(country -> Detail.COUNTRY.put(details, country));
        for (Detail time : List.of(Detail.LEASE_SECONDS, Detail.RENEWAL_SECONDS)) {
            integer(instance.path("leaseInfo"), time).filter(seconds -> seconds > 0)
                    .ifPresent(seconds -> time.put(details, seconds));
        }
    }

    /** Returns the port that callers use. */
    private int readPorts() {
        int plain = readPort(Detail.PORT, Detail.PORT_ENABLED);
        int secure = readPort(Detail.SECURE_PORT, Detail.SECURE_PORT_ENABLED);
        return Boolean.parseBoolean(Detail.SECURE_PORT_ENABLED.in(details)) ? secure : plain;
    }

    private int readPort(Detail port, Detail enabled) {
        JsonNode node = instance.path(port.label());
        String given = node.isObject() ? text(node, "$") : text(instance, port.label());
        if (!given.isEmpty()) {
            port.put(details, number(port.label(), given, 0, MAX_PORT));
        }
        if (node.hasNonNull("@enabled")) {
            enabled.put(details, Boolean.parseBoolean(text(node, "@enabled")));
        }
        return Integer.parseInt(port.in(details));
    }

    private static Map<String, String> metadata(JsonNode parent) {
        JsonNode node = parent.path("metadata");
        if (!node.isObject() && !node.isEmpty()) {
            throw new InvalidArgumentException("metadata", node, "an object of texts");
        }
        return node.propertyNames().stream().filter(name -> !name.equals(CLASS_ENTRY) && node.hasNonNull(name))
                .collect(Collectors.toMap(name -> name, name -> text(node, name)));
    }

    private Status status(String field, Status absent) {
        String name = text(instance, field);
        return name.isEmpty() ? absent : Status.find(name).orElse(Status.UNKNOWN);
    }

    private String required(String field) {
        String value = text(instance, field);
        if (value.isBlank()) {
            throw new InvalidArgumentException(field, null, "a text that is not blank");
        }
        return value;
    }

    private static Optional<Long> integer(JsonNode parent, Detail detail) {
        return Optional.of(text(parent, detail.label())).filter(text -> !text.isEmpty())
                .map(text -> number(detail.label(), text, Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    private static long number(String field, String text, long least, long most) {
        return Optional.of(text.strip()).filter(WHOLE_NUMBER.asMatchPredicate()).map(BigInteger::new)
                .filter(value -> value.bitLength() < Long.SIZE).map(BigInteger::longValue)
                .filter(value -> value >= least && value <= most)
                .orElseThrow(() -> new InvalidArgumentException(field, text,
                        "a whole number from " + least + " to " + most));
    }
}
