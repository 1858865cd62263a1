package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.inventory.ProtocolReads;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.Json;
import dev.roster.server.protocol.nacos.Push;
import dev.roster.server.registry.OriginalNames;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The subscriptions of one connection. Belongs to the thread of that connection. */
final class Subscriber {
    /**
     * Delays after which a new subscription is pushed even without a change. A client that resubscribes after a
     * reconnect ignores the response. And a push may overtake the response, which then overwrites it in the client's
     * cache.
     */
    private static final List<Duration> REPEATS = List.of(Duration.ofMillis(500), Duration.ofSeconds(3));

    /** Limit (Nacos): Subscriptions of a connection. */
    private static final int MAX_SUBSCRIPTIONS = 10_000;

    private final ClientConnection connection;
    private final Lookups lookups;
    private final Map<Query, Entry> entries = new HashMap<>();

    private record Entry(Subscription subscription, ProtocolReads.Watch listed, List<Future<?>> repeats) {}

    Subscriber(ClientConnection connection, Lookups lookups) {
        this.connection = connection;
        this.lookups = lookups;
        connection.onEnd(_ -> List.copyOf(entries.keySet()).forEach(this::unsubscribe));
    }

    void subscribe(Caller caller, Query query, RegistrySnapshot seen, ProtocolReads.Recorder reads) {
        unsubscribe(query);
        if (!connection.isOpen()) {
            return;
        }
        if (entries.size() >= MAX_SUBSCRIPTIONS) {
            throw new ProblemException(ProblemReport.of(ProblemKind.TOO_MANY_REQUESTS,
                    "A connection may have " + MAX_SUBSCRIPTIONS + " subscriptions"));
        }
        RegistryIndex index = lookups.index(caller, query.key().namespace());
        ScheduledExecutorService thread = connection.peer().executor();
        Runnable push = () -> push(query, () -> index.recent(caller));
        Subscription subscription = new Subscription(index, caller, query.key(), thread, _ -> push.run());
        entries.put(query,
                new Entry(subscription,
                        reads.watch(query.key().place(), OriginalNames.ofNacos(query.service().toString())),
                        REPEATS.stream()
                                .<Future<?>>map(after -> thread.schedule(push, after.toMillis(), TimeUnit.MILLISECONDS))
                                .toList()));
        connection.peer().hold(query.bytes());
        subscription.followFrom(seen);
    }

    void unsubscribe(Query query) {
        Entry entry = entries.remove(query);
        if (entry != null) {
            entry.subscription.end();
            entry.listed.close();
            entry.repeats.forEach(repeat -> repeat.cancel(false));
            connection.withdraw(query);
            connection.peer().release(query.bytes());
        }
    }

    private void push(Query query, Supplier<RegistrySnapshot> latest) {
        if (entries.containsKey(query)) {
            connection.push(query, () -> new Push("NotifySubscriberRequest",
                    Json.object().set("serviceInfo", lookups.info(query, latest.get()))));
        }
    }
}
