package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Push;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tells a client which services fit a pattern: each push is a part of what it does not know yet. Belongs to the thread of the connection. */
final class CatalogWatch {
    private static final int NAMES_PER_PUSH = 200;

    /** About what a name takes beside its characters. */
    private static final long NAME_BYTES = 100;

    private final ClientConnection connection;
    private final String pattern;
    private final Set<String> told;
    private final Deque<String> differing = new ArrayDeque<>();
    private boolean initializing;
    private boolean ended;
    private long heldBytes;

    CatalogWatch(ClientConnection connection, String pattern, Fields request) {
        this.connection = connection;
        this.pattern = pattern;
        this.told = new HashSet<>(request.texts("receivedGroupKeys"));
        this.initializing = request.flag("initializing", false);
    }

    /** Takes the services that fit now, each as {@code tenant@@group@@name}. */
    void show(Set<String> present) {
        if (!ended) {
            differing.clear();
            told.stream().filter(name -> !present.contains(name)).forEach(differing::add);
            present.stream().filter(name -> !told.contains(name)).forEach(differing::add);
            hold(Stream.concat(told.stream(), differing.stream()).mapToLong(name -> NAME_BYTES + name.length()).sum());
            connection.push(this, this::next);
        }
    }

    void end() {
        ended = true;
        told.clear();
        differing.clear();
        connection.withdraw(this);
        hold(0);
    }

    private @Nullable Push next() {
        if (ended || (differing.isEmpty() && !initializing)) {
            return null;
        }
        connection.push(this, this::next);
        if (!initializing) {
            return new Push("NamingFuzzyWatchChangeNotifyRequest",
                    takeChange().put("syncType", "FUZZY_WATCH_RESOURCE_CHANGED"));
        }
        initializing = !differing.isEmpty();
        ObjectNode body = Json.object().put("groupKeyPattern", pattern).put("syncType",
                initializing ? "FUZZY_WATCH_INIT_NOTIFY" : "FINISH_FUZZY_WATCH_INIT_NOTIFY");
        ArrayNode contexts = body.putArray("contexts");
        while (!differing.isEmpty() && contexts.size() < NAMES_PER_PUSH) {
            contexts.add(takeChange());
        }
        return new Push("NamingFuzzyWatchSyncRequest", body);
    }

    private ObjectNode takeChange() {
        String name = differing.remove();
        boolean gone = told.remove(name);
        if (!gone) {
            told.add(name);
        }
        return Json.object().put("serviceKey", name).put("changedType", gone ? "DELETE_SERVICE" : "ADD_SERVICE");
    }

    private void hold(long bytes) {
        connection.peer().hold(bytes - heldBytes);
        heldBytes = bytes;
    }
}
