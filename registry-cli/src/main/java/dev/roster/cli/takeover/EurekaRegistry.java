package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import dev.roster.cli.takeover.ForeignRegistry.Entry;
import dev.roster.cli.takeover.ForeignRegistry.Listing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Accesses instances through Eureka's REST API. */
record EurekaRegistry(ForeignServer server) implements ForeignRegistry {

    /** Eureka counts heartbeats to decide on self-preservation, and expects this interval. */
    static final Duration RENEW_EVERY = Duration.ofSeconds(30);

    /** Fields that describe the server's record, not the instance. */
    private static final Set<String> OF_THE_SERVER = Set.of("leaseInfo", "actionType", "lastUpdatedTimestamp",
            "lastDirtyTimestamp", "overriddenStatus", "overriddenstatus");

    @Override
    public Listing read() throws Refused {
        JsonNode applications = server.get("/apps/").path("applications").path("application");
        if (!applications.isArray()) {
            throw server.misunderstood();
        }
        List<JsonNode> instances = applications.valueStream()
                .flatMap(application -> application.path("instance").valueStream())
                .toList();
        return Listing.of(instances, EurekaRegistry::entry);
    }

    @Override
    public void register(Entry copy) throws Refused {
        server.send("POST", application(copy), JsonMapper.shared().createObjectNode().set("instance", copy.copy()));
    }

    /** Eureka's lists come from a cache, so the copy may be gone already. */
    @Override
    public void remove(Entry copy) throws Refused {
        server.ifPresent("DELETE", path(copy));
    }

    /** One failure must not let the remaining copies expire. */
    @Override
    public void renewCopies() throws Refused {
        Refused failure = null;
        for (Entry copy : read().entries().stream().filter(Entry::isCopy).toList()) {
            try {
                server.ifPresent("PUT", path(copy));
            } catch (Refused e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private static Optional<Entry> entry(JsonNode instance) {
        String id = instance.path(instance.hasNonNull("instanceId") ? "instanceId" : "hostName").asString("");
        String name = instance.path("app").asString("") + "/" + id.replace(SUFFIX, "");
        if (id.endsWith(SUFFIX)) {
            return Optional.of(new Entry(name, true, instance.path("metadata").path(MARK).asString(""), instance));
        }
        if (!instance.path("status").asString("").equals("UP")) {
            return Optional.empty();
        }
        ObjectNode copy = ((ObjectNode) instance).remove(OF_THE_SERVER).put("instanceId", id + SUFFIX);
        String digest = ForeignRegistry.digest(copy);
        copy.withObjectProperty("metadata").put(MARK, digest).remove("@class");
        copy.putObject("leaseInfo").put("renewalIntervalInSecs", RENEW_EVERY.toSeconds()).put("durationInSecs",
                RENEW_EVERY.multipliedBy(3).toSeconds());
        return Optional.of(new Entry(name, false, digest, copy));
    }

    private static String application(Entry copy) {
        return "/apps/" + ForeignServer.segment(copy.copy().path("app").asString(""));
    }

    private static String path(Entry copy) {
        return application(copy) + "/" + ForeignServer.segment(copy.copy().path("instanceId").asString(""));
    }
}
