package dev.roster.cli.takeover;

import dev.roster.cli.command.Refused;
import dev.roster.cli.takeover.ForeignRegistry.Entry;
import dev.roster.cli.takeover.ForeignRegistry.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Accesses instances through Consul's catalog. Copies have no checks, and are on nodes of their own, since an agent
 * removes unknown services from its node.
 */
record ConsulRegistry(ForeignServer server) implements ForeignRegistry {

    private static final Set<String> COPIED = Set.of("ID", "Service", "Tags", "Address", "Port", "Meta", "Weights");

    @Override
    public Listing read() throws Refused {
        JsonNode services = server.get("/v1/catalog/services");
        if (!services.isObject()) {
            throw server.misunderstood();
        }
        List<JsonNode> instances = new ArrayList<>();
        for (String service : services.propertyNames()) {
            if (!service.equals("consul")) {
                server.get("/v1/health/service/" + ForeignServer.segment(service)).forEach(instances::add);
            }
        }
        return Listing.of(instances, ConsulRegistry::entry);
    }

    @Override
    public void register(Entry copy) throws Refused {
        server.send("PUT", "/v1/catalog/register", copy.copy());
    }

    /** Consul keeps a node that has lost its last service. */
    @Override
    public void remove(Entry copy) throws Refused {
        String node = copy.copy().path("Node").asString("");
        ObjectNode whole = JsonMapper.shared().createObjectNode().put("Node", node);
        server.send("PUT", "/v1/catalog/deregister",
                whole.deepCopy().set("ServiceID", copy.copy().path("Service").path("ID")));
        JsonNode left = server.get("/v1/catalog/node/" + ForeignServer.segment(node));
        if (left.isObject() && left.path("Services").isEmpty()) {
            server.send("PUT", "/v1/catalog/deregister", whole);
        }
    }

    private static Optional<Entry> entry(JsonNode found) {
        if (!(found.path("Service") instanceof ObjectNode service) || !service.path("Kind").asString("").isEmpty()) {
            return Optional.empty();
        }
        String node = found.path("Node").path("Node").asString("");
        String id = service.path("ID").asString("");
        String name = (node + "/" + id).replace(SUFFIX, "");
        ObjectNode copy = JsonMapper.shared().createObjectNode().put("Node", node)
                .set("Address", found.path("Node").path("Address")).set("Service", service.retain(COPIED));
        if (node.endsWith(SUFFIX) && id.endsWith(SUFFIX)) {
            return Optional.of(new Entry(name, true, service.path("Meta").path(MARK).asString(""), copy));
        }
        if (found.path("Checks").valueStream()
                .anyMatch(check -> check.path("Status").asString("").equals("critical"))) {
            return Optional.empty();
        }
        String digest = ForeignRegistry.digest(copy);
        service.put("ID", id + SUFFIX).withObjectProperty("Meta").put(MARK, digest);
        return Optional.of(new Entry(name, false, digest, copy.put("Node", node + SUFFIX)));
    }
}
