package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.kv.etcd2.Listing;
import dev.roster.server.kv.etcd2.Node;
import dev.roster.server.kv.etcd2.NodeEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/** Events and listings as etcd writes them: its order of fields, and none that is zero or empty but the value of a file. */
final class EventJson {

    private EventJson() {}

    static String of(NodeEvent event) {
        return Json.line(json -> {
            json.writeStartObject().writeStringProperty("action", action(event));
            write(json.writeName("node"), event.node(), List.of(), event.time());
            if (event.previous() != null) {
                write(json.writeName("prevNode"), event.previous(), List.of(), event.time());
            }
            json.writeEndObject();
        });
    }

    static String of(Listing listing, Instant now) {
        return Json.line(json -> {
            json.writeStartObject().writeStringProperty("action", "get");
            write(json.writeName("node"), listing.node(), listing.children(), now);
            json.writeEndObject();
        });
    }

    static String action(NodeEvent event) {
        return switch (event.action()) {
            case SET -> "set";
            case CREATE -> "create";
            case UPDATE -> "update";
            case COMPARE_AND_SWAP -> "compareAndSwap";
            case DELETE -> "delete";
            case COMPARE_AND_DELETE -> "compareAndDelete";
            case EXPIRE -> "expire";
        };
    }

    private static void write(JsonGenerator json, Node node, List<Listing> children, Instant now) {
        json.writeStartObject();
        if (!node.path().isRoot()) {
            json.writeStringProperty("key", node.path().text());
        }
        if (node.value() != null) {
            json.writeStringProperty("value", node.value());
        }
        if (node.directory()) {
            json.writeBooleanProperty("dir", true);
        }
        if (node.expiry() != null) {
            json.writeStringProperty("expiration", node.expiry().at().toString());
            Duration left = Duration.between(now, node.expiry().at());
            if (left.isPositive()) {
                json.writeNumberProperty("ttl", left.minusNanos(1).toSeconds() + 1);
            }
        }
        if (!children.isEmpty()) {
            json.writeArrayPropertyStart("nodes");
            children.forEach(child -> write(json, child.node(), child.children(), now));
            json.writeEndArray();
        }
        if (!node.path().isRoot()) {
            json.writeNumberProperty("modifiedIndex", node.modified()).writeNumberProperty("createdIndex",
                    node.created());
        }
        json.writeEndObject();
    }
}
