package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.KnownNames;
import dev.roster.server.protocol.nacos.KnownNames.Change;
import dev.roster.server.protocol.nacos.Push;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pushes the services that match a pattern: each push is a part of what the client does not know yet. Confined to the
 * connection's thread.
 */
final class CatalogWatch {
    private final ClientConnection connection;
    private final String pattern;
    private final KnownNames names;
    private boolean initializing;
    private boolean ended;

    CatalogWatch(ClientConnection connection, String pattern, Fields request) {
        this.connection = connection;
        this.pattern = pattern;
        this.names = new KnownNames(request.texts("receivedGroupKeys"), connection.peer()::hold);
        this.initializing = request.flag("initializing", false);
    }

    /** Takes the services that fit now, each as {@code tenant@@group@@name}. */
    void show(Set<String> present) {
        if (!ended) {
            names.compareWith(present);
            connection.push(this, this::next);
        }
    }

    void end() {
        ended = true;
        names.clear();
        connection.withdraw(this);
    }

    private @Nullable Push next() {
        if (ended || (names.areCurrent() && !initializing)) {
            return null;
        }
        connection.push(this, this::next);
        if (!initializing) {
            return new Push("NamingFuzzyWatchChangeNotifyRequest",
                    json(names.takeOne()).put("syncType", "FUZZY_WATCH_RESOURCE_CHANGED"));
        }
        initializing = !names.areCurrent();
        ObjectNode body = Json.object().put("groupKeyPattern", pattern).put("syncType",
                initializing ? "FUZZY_WATCH_INIT_NOTIFY" : "FINISH_FUZZY_WATCH_INIT_NOTIFY");
        ArrayNode contexts = body.putArray("contexts");
        names.takeSome().forEach(change -> contexts.add(json(change)));
        return new Push("NamingFuzzyWatchSyncRequest", body);
    }

    private static ObjectNode json(Change change) {
        return Json.object().put("serviceKey", change.name()).put("changedType",
                change.added() ? "ADD_SERVICE" : "DELETE_SERVICE");
    }
}
