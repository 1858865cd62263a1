package dev.roster.system.starter;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A steady write load. Each round registers some instances, and writes its number to the item {@code shelf} and to the
 * instance of the service {@code clock}.
 */
final class Rounds implements AutoCloseable {

    private final RosterCluster cluster;
    private final Map<RosterProcess, RosterClient> clients = new ConcurrentHashMap<>();
    private final Map<Integer, Long> began = new ConcurrentHashMap<>();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private volatile List<RosterProcess> members;
    private volatile int last;

    Rounds(RosterCluster cluster) {
        this.cluster = cluster;
        this.members = cluster.members();
        members.forEach(member -> clients.put(member, cluster.clientOf(List.of(member.address()))));
        clientOf(members.getFirst()).configs().create("shelf", item(0));
        var _ = writer.scheduleWithFixedDelay(this::write, 0, 500, TimeUnit.MILLISECONDS);
    }

    /** Returns a client that never moves to another member. */
    RosterClient clientOf(RosterProcess member) {
        return clients.get(member);
    }

    void writeThrough(List<RosterProcess> these) {
        members = these;
    }

    /** Returns the last round that was begun. */
    int last() {
        return last;
    }

    /** Returns how long ago the round after this one was begun, so failed writes count too. */
    Duration sinceNext(int round) {
        long now = System.nanoTime();
        return Duration.ofNanos(now - began.getOrDefault(round + 1, now));
    }

    void register(RosterProcess member, int instances) {
        for (int i = 0; i < instances; i++) {
            register(clientOf(member), "load", last % 10 + "-" + i);
        }
    }

    private void write() {
        int round = last + 1;
        began.put(round, System.nanoTime());
        last = round;
        RosterProcess member = members.get(round % members.size());
        RosterClient client = clientOf(member);
        try {
            client.configs().publish("shelf", client.configs().get("shelf").version(), item(round));
            register(client, "clock", "clock");
            register(member, 20);
        } catch (RosterException e) {
            System.out.println("round " + round + " at " + cluster.id(member) + ": " + e.getMessage());
        }
    }

    private void register(RosterClient client, String service, String id) {
        client.api().ask(ApiCall.put("/namespaces/default/services/{service}/instances/{id}", service, id).body(Map
                .of("host", "127.0.0.1", "port", 9, "ttl", "PT1H", "metadata", Map.of("round", String.valueOf(last)))),
                Map.class);
    }

    private static PublishRequest item(int round) {
        return new PublishRequest(ConfigFormat.PROPERTIES, "round=" + round, null);
    }

    @Override
    public void close() {
        writer.shutdownNow();
        clients.values().forEach(RosterClient::close);
    }
}
