package dev.roster.server.protocol.eureka;

import dev.roster.server.protocol.Protocol;
import dev.roster.server.registry.ForeignRegistration;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.Registration;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.registry.name.ForeignNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance as Eureka knows it, with Eureka's rules for changing it.
 *
 * @param status what counts after Eureka's override
 * @param details by the labels of {@link Detail}
 */
record EurekaInstance(ForeignRegistration declared, Status status, Map<String, String> details) {

    static final String PROTOCOL = Protocol.EUREKA.label();

    /** Entries of metadata that mean something to Spring Cloud LoadBalancer and to Roster's starter. */
    static final String ZONE = "zone";
    static final String WEIGHT = "weight";
    static final String TAGS = "tags";
    static final String VERSION = "version";

    private static final long MAX_TTL_SECONDS = Duration.ofDays(1).toSeconds();
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9})?");
    private static final Pattern COMMA = Pattern.compile(",");

    EurekaInstance {
        details = Map.copyOf(details);
    }

    /** Returns the Eureka registration of an instance; empty if it registered through another protocol. */
    static Optional<EurekaInstance> of(RegisteredInstance instance) {
        return Optional.ofNullable(instance.origin(PROTOCOL))
                .map(origin -> new EurekaInstance(ForeignRegistration.of(instance), Status.saidBy(instance),
                        origin.details()));
    }

    /** Returns the alias under which the index finds the instances that have a VIP other than the name of their service. */
    static String alias(String vip) {
        return "vip:" + ForeignNames.fold(vip);
    }

    static Stream<String> split(String list) {
        return COMMA.splitAsStream(list).filter(name -> !name.isBlank());
    }

    static double weightIn(Map<String, String> metadata) {
        String weight = metadata.getOrDefault(WEIGHT, "");
        return NUMBER.matcher(weight).matches()
                ? Math.min(Double.parseDouble(weight), Traits.MAX_WEIGHT)
                : Traits.DEFAULT_WEIGHT;
    }

    String text(Detail detail) {
        return detail.in(details);
    }

    long number(Detail detail) {
        return Long.parseLong(text(detail));
    }

    /** Returns the names by which callers find it, besides that of its service. */
    List<String> otherVips() {
        return Stream.of(Detail.VIP, Detail.SECURE_VIP).flatMap(detail -> split(text(detail)))
                .filter(vip -> !vip.equalsIgnoreCase(declared.service())).distinct().toList();
    }

    /**
     * Merges this registration with the existing one. A late request loses to a newer one. A status that means "cannot
     * serve" is accepted; between {@code UP} and {@code OUT_OF_SERVICE} the override decides, else the server's status.
     */
    EurekaInstance arrivingAt(@Nullable EurekaInstance present) {
        if (present != null && present.number(Detail.DIRTY_AT) > number(Detail.DIRTY_AT)) {
            return present;
        }
        Status override = present != null && present.override() != Status.UNKNOWN ? present.override() : override();
        if (!status.isAble()) {
            return with(status, override);
        }
        if (override != Status.UNKNOWN) {
            return with(override, override);
        }
        return present != null && present.status.isAble() ? with(present.status, override) : this;
    }

    EurekaInstance overridden(Status value) {
        return value == status ? this : with(value, value);
    }

    EurekaInstance withoutOverride(Status value) {
        return override() == Status.UNKNOWN ? this : with(value, Status.UNKNOWN);
    }

    EurekaInstance withEntries(Map<String, String> entries) {
        Map<String, String> metadata = new HashMap<>(declared.metadata());
        metadata.putAll(entries);
        return new EurekaInstance(declared.withMetadata(metadata), status, details);
    }

    Registration registration() {
        Map<String, String> metadata = declared.metadata();
        ForeignRegistration tagged = new ForeignRegistration(declared.service(), declared.id(), declared.host(),
                declared.port(),
                split(metadata.getOrDefault(TAGS, "")).map(String::strip).limit(Traits.MAX_TAGS).toList(), metadata);
        Map<String, String> kept = new HashMap<>(details);
        Detail.STATUS.put(kept, status == Status.UNKNOWN ? status : "");
        String zone = metadata.getOrDefault(ZONE, details.get(Detail.DATA_CENTER_PREFIX + "availability-zone"));
        Set<String> aliases = otherVips().stream().map(EurekaInstance::alias).collect(Collectors.toSet());
        return new Registration(
                tagged.orAt(text(Detail.IP_ADDRESS)).endpoint(Boolean.parseBoolean(text(Detail.SECURE_PORT_ENABLED)),
                        Map.of()),
                ttl(),
                status.inRoster(), tagged.traits(zone, null, metadata.get(VERSION), weightIn(metadata)), List.of(),
                tagged.origin(PROTOCOL, kept, aliases));
    }

    /** Eureka waits twice the lease, so clients whose lease equals their heartbeat interval work there. */
    private Duration ttl() {
        long lease = number(Detail.LEASE_SECONDS);
        long pause = number(Detail.RENEWAL_SECONDS);
        boolean reliesOnTwice = lease <= pause && pause < 2 * lease;
        return Duration.ofSeconds(Math.min(reliesOnTwice ? 2 * lease : lease, MAX_TTL_SECONDS));
    }

    private Status override() {
        return Status.valueOf(text(Detail.OVERRIDE));
    }

    private EurekaInstance with(Status other, Status override) {
        Map<String, String> changed = new HashMap<>(details);
        Detail.OVERRIDE.put(changed, override);
        return new EurekaInstance(declared, other, changed);
    }
}
