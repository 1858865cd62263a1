package dev.roster.server.subscriber;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Counts the streams and protocol clients of a page of services across all members.
 * Thread-safe; blocks for at most two seconds on other members.
 */
public final class SubscriberCounts {
    private static final String SUBJECT = "followers";
    private static final int VERSION = 1;

    private final Subscribers own;
    private final ProtocolReaders readers;
    private final Peers peers;

    /** Registers the handler for requests from other members. */
    public SubscriberCounts(Subscribers own, ProtocolReaders readers, Peers peers) {
        this.readers = readers;
        this.own = own;
        this.peers = peers;
        peers.answer(SUBJECT, this::answer);
    }

    /**
     * Counts the subscribers of some services of a namespace.
     *
     * @param services a page of them
     */
    public Counts count(Caller caller, NamespaceName namespace, Collection<ServiceName> services) {
        Map<ServiceName, Integer> counts = new TreeMap<>();
        for (ServiceName service : services) {
            ServiceKey key = new ServiceKey(namespace, service);
            caller.require(Role.READER, key.place());
            counts.put(service, own.count(key));
        }
        Set<String> unheard = new TreeSet<>();
        if (counts.isEmpty()) {
            return new Counts(counts, unheard);
        }
        byte[] question = new ValueWriter(VERSION).text(namespace.value())
                .texts(counts.keySet().stream().map(ServiceName::value).collect(Collectors.toCollection(TreeSet::new)))
                .toBytes();
        Map<String, CompletableFuture<byte[]>> asked = new HashMap<>();
        CompletableFuture<ProtocolReaders.Usage> requested = readers.usage(namespace,
                services.stream().map(ServiceName::value).toList());
        peers.others().forEach(member -> asked.put(member, peers.ask(member, SUBJECT, question)));
        asked.forEach((member, answer) -> {
            try {
                ValueReader reader = new ValueReader(Outcome.await(answer), VERSION);
                counts.replaceAll((_, count) -> count + Math.toIntExact(reader.number("count")));
                reader.end();
            } catch (StoreException | CorruptStateException e) {
                unheard.add(member);
            }
        });
        ProtocolReaders.Usage usage = requested.join();
        counts.replaceAll((name, count) -> count + usage.clients().getOrDefault(name.value(), Set.of()).size());
        unheard.addAll(usage.unheard());
        return new Counts(counts, unheard);
    }

    /** Responds with the counts, sorted by service name. */
    private byte[] answer(byte[] question) {
        ValueReader reader = new ValueReader(question, VERSION);
        NamespaceName namespace = new NamespaceName(reader.text("namespace"));
        ValueWriter writer = new ValueWriter(VERSION);
        new TreeSet<>(reader.texts("services"))
                .forEach(name -> writer.number(own.count(new ServiceKey(namespace, new ServiceName(name)))));
        reader.end();
        return writer.toBytes();
    }

    /**
     * Subscriber counts by service.
     *
     * @param streams the number of streams and protocol clients for each requested service
     * @param unheard members that did not respond, whose subscribers are unknown
     */
    public record Counts(Map<ServiceName, Integer> streams, Set<String> unheard) {
        public Counts {
            streams = Map.copyOf(streams);
            unheard = Set.copyOf(unheard);
        }
    }
}
