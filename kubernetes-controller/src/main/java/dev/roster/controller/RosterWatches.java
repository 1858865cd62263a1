package dev.roster.controller;

import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.client.WatchOperations;
import dev.roster.client.Watched;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Watches any number of services. A client's stream has a limit, and starts over with a snapshot for each new
 * name, so the names are spread over several clients.
 */
final class RosterWatches {
    private static final int NAMES_PER_STREAM = 100;

    /** Starts the watch of one name. */
    interface Starter {
        Watched<?> watch(WatchOperations stream, String name);
    }

    private record Shard(RosterClient client, Map<String, Watched<?>> watches) {}

    private final List<Shard> shards = new ArrayList<>();
    private final Supplier<RosterClient> clients;
    private final Starter starter;
    private boolean closed;

    RosterWatches(Supplier<RosterClient> clients, Starter starter) {
        this.clients = clients;
        this.starter = starter;
    }

    synchronized boolean contains(String name) {
        return shards.stream().anyMatch(shard -> shard.watches().containsKey(name));
    }

    synchronized void add(String name) {
        if (closed || contains(name)) {
            return;
        }
        Shard shard = shards.stream().filter(one -> one.watches().size() < NAMES_PER_STREAM).findFirst()
                .orElseGet(() -> {
                    shards.add(new Shard(clients.get(), new HashMap<>()));
                    return shards.getLast();
                });
        shard.watches().put(name, starter.watch(shard.client().watch(), name));
    }

    synchronized void remove(String name) {
        shards.forEach(shard -> Optional.ofNullable(shard.watches().remove(name)).ifPresent(Watched::close));
    }

    /** Drops the names of streams that the server rejects, since one denied name blocks all, and returns them. */
    synchronized List<String> removeRejected() {
        List<String> names = new ArrayList<>();
        for (Shard shard : List.copyOf(shards)) {
            if (shard.client().watch().status().failure() instanceof RosterRejectedException) {
                names.addAll(shard.watches().keySet());
                shards.remove(shard);
                shard.client().close();
            }
        }
        return names;
    }

    /** Throws why a stream is down. A client also counts 30 seconds of silence as that, and reconnects by itself. */
    synchronized void requireConnected() {
        for (Shard shard : shards) {
            RosterException failure = shard.client().watch().status().failure();
            if (failure != null) {
                throw failure;
            }
        }
    }

    synchronized void close() {
        closed = true;
        shards.forEach(shard -> shard.client().close());
    }
}
