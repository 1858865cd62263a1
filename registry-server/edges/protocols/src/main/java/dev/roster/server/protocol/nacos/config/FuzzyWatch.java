package dev.roster.server.protocol.nacos.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.ItemSignals.Subscription;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.KnownNames;
import dev.roster.server.protocol.nacos.KnownNames.Change;
import dev.roster.server.protocol.nacos.Push;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pushes the names that match a pattern: each push is a part of the difference between the client's list and the
 * current one. Confined to the connection's thread, except for the listing.
 */
final class FuzzyWatch {

    private static final Logger log = LoggerFactory.getLogger(FuzzyWatch.class);

    private final ClientConnection connection;
    private final NamePattern pattern;
    private final Executor readers;
    private final KnownNames names;

    private @Nullable Subscription subscription;
    private boolean initializing;
    private boolean closed;

    FuzzyWatch(ClientConnection connection, NamePattern pattern, Fields request, Executor readers) {
        this.connection = connection;
        this.pattern = pattern;
        this.readers = readers;
        this.names = new KnownNames(request.texts("receivedGroupKeys"), connection.peer()::hold);
        this.initializing = request.flag("initializing", false);
    }

    void start(Reading first, ItemSignals signals, NamespaceName namespace) {
        if (!closed) {
            Recheck recheck = new Recheck(readers, () -> list(first.again()), this::fail);
            subscription = signals.followNames(namespace, recheck);
            recheck.run();
        }
    }

    void close() {
        closed = true;
        if (subscription != null) {
            subscription.cancel();
        }
        connection.withdraw(pattern);
        names.clear();
    }

    /** Waits for the connection to take the list, so that lists do not pile up. */
    private void list(Reading reading) {
        Set<String> keys = reading.names(pattern::matches).stream()
                .map(name -> String.join("+", name.dataId(), name.group(), pattern.tenant()))
                .collect(Collectors.toSet());
        CompletableFuture.runAsync(() -> show(keys), connection.peer().executor()).join();
    }

    private void show(Set<String> keys) {
        if (!closed) {
            names.compareWith(keys);
            connection.push(pattern, this::next);
        }
    }

    private @Nullable Push next() {
        if (closed || (names.areCurrent() && !initializing)) {
            return null;
        }
        if (names.areCurrent()) {
            initializing = false;
            return sync("FINISH_FUZZY_WATCH_INIT_NOTIFY");
        }
        connection.push(pattern, this::next);
        return sync(initializing ? "FUZZY_WATCH_INIT_NOTIFY" : "FUZZY_WATCH_RESOURCE_CHANGED");
    }

    private Push sync(String type) {
        ObjectNode body = Json.object().put("groupKeyPattern", pattern.text()).put("syncType", type);
        ArrayNode contexts = body.putArray("contexts");
        for (Change change : names.takeSome()) {
            contexts.addObject().put("groupKey", change.name()).put("changedType",
                    change.added() ? "ADD_CONFIG" : "DELETE_CONFIG");
        }
        return new Push("ConfigFuzzyWatchSyncRequest", body);
    }

    private void fail(RuntimeException failure) {
        if (connection.isOpen()) {
            log.warn("A fuzzy watch of the Nacos client at {} has failed; it will connect again",
                    connection.peer().address(), failure);
            connection.reset();
        }
    }
}
