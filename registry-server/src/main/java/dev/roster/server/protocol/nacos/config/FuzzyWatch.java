package dev.roster.server.protocol.nacos.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.ItemSignals.Subscription;
import dev.roster.server.config.nacos.NacosItems.Reading;
import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.Fields;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Push;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells a client which names fit a pattern: each push is a part of the difference between what it knows and what is there. Belongs
 * to the thread of the connection; only the listing is done elsewhere.
 */
final class FuzzyWatch {

    private static final int NAMES_PER_PUSH = 200;

    /** About what a name takes beside its characters. */
    private static final long NAME_BYTES = 100;

    private static final Logger log = LoggerFactory.getLogger(FuzzyWatch.class);

    private final ClientConnection connection;
    private final NamePattern pattern;
    private final Executor readers;
    private final Set<String> told;

    private Set<String> present = Set.of();
    private @Nullable Subscription subscription;
    private boolean initializing;
    private boolean closed;
    private long heldBytes;

    FuzzyWatch(ClientConnection connection, NamePattern pattern, Fields request, Executor readers) {
        this.connection = connection;
        this.pattern = pattern;
        this.readers = readers;
        this.told = new HashSet<>(request.texts("receivedGroupKeys"));
        this.initializing = request.flag("initializing", false);
        hold(bytes(told));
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
        told.clear();
        present = Set.of();
        hold(0);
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
            present = keys;
            hold(Math.max(bytes(told), bytes(keys)) + bytes(keys));
            connection.push(pattern, this::next);
        }
    }

    private @Nullable Push next() {
        List<String> differing = Stream
                .concat(told.stream().filter(key -> !present.contains(key)),
                        present.stream().filter(key -> !told.contains(key)))
                .limit(NAMES_PER_PUSH).toList();
        if (closed || (differing.isEmpty() && !initializing)) {
            return null;
        }
        if (differing.isEmpty()) {
            initializing = false;
            return sync("FINISH_FUZZY_WATCH_INIT_NOTIFY", differing);
        }
        connection.push(pattern, this::next);
        return sync(initializing ? "FUZZY_WATCH_INIT_NOTIFY" : "FUZZY_WATCH_RESOURCE_CHANGED", differing);
    }

    private Push sync(String type, List<String> differing) {
        ObjectNode body = Json.object().put("groupKeyPattern", pattern.text()).put("syncType", type);
        ArrayNode contexts = body.putArray("contexts");
        for (String key : differing) {
            boolean added = told.add(key);
            if (!added) {
                told.remove(key);
            }
            contexts.addObject().put("groupKey", key).put("changedType", added ? "ADD_CONFIG" : "DELETE_CONFIG");
        }
        return new Push("ConfigFuzzyWatchSyncRequest", body);
    }

    private void fail(RuntimeException failure) {
        if (connection.isOpen()) {
            log.warn("A fuzzy watch of the client of Nacos at {} has failed; it will connect again",
                    connection.peer().address(), failure);
            connection.reset();
        }
    }

    private void hold(long bytes) {
        connection.peer().release(heldBytes);
        heldBytes = bytes;
        connection.peer().hold(bytes);
    }

    private static long bytes(Set<String> keys) {
        return keys.stream().mapToLong(key -> NAME_BYTES + 2L * key.length()).sum();
    }
}
